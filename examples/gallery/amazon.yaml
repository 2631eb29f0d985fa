# Amazon EKS with S3 long-term storage, gp3 volumes, and one Network Load Balancer for the controllers and for each segment
# store. Requires the AWS Load Balancer Controller, ExternalDNS, a StorageClass named `gp3`, the bucket, and a Secret `s3` with
# ACCESS_KEY_ID and SECRET_KEY. The load balancers are internal, and accept only the VPC. Without those source ranges, they
# would require authentication and TLS.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen, namespace: streams}
spec:
  networkPolicy:
    clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]   # This namespace and the VPC.
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper, namespace: streams}
spec:
  image: {repository: zookeeper, tag: 3.9.6}
  replicas: 3
  persistence: {spec: {storageClassName: gp3, resources: {requests: {storage: 20Gi}}}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper, namespace: streams}
spec:
  image: {imageSpec: {repository: apache/bookkeeper, pullPolicy: IfNotPresent}}
  version: 4.17.3
  replicas: 4
  storage:
    journalVolumeClaimTemplate: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
    ledgerVolumeClaimTemplate: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}}
    indexVolumeClaimTemplate: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  externalAccess: {enabled: true, type: LoadBalancer, domainName: streams.example.com, loadBalancerSourceRanges: [10.0.0.0/8]}   # The range of the VPC.
  pravega:
    segmentStoreReplicas: 4
    controllerSvcAnnotations: &balancer
      service.beta.kubernetes.io/aws-load-balancer-type: external
      service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
      service.beta.kubernetes.io/aws-load-balancer-scheme: internal
    segmentStoreSvcAnnotations: *balancer
    longtermStorage: {s3: {bucket: my-streams, region: eu-central-1, credentialsSecret: s3}}
    options:
      pravegaservice.container.count: "8"
      controller.container.count: "8"
      controller.retention.bucket.count: "8"
      bookkeeper.ensemble.size: "3"
      bookkeeper.write.quorum.size: "3"
      bookkeeper.ack.quorum.size: "3"
