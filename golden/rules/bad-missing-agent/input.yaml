# Pod templates that remove the Java agent.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    controllerPodTemplate:
      spec:
        containers:
        - name: pravega-controller
          command: [/opt/tools/start]
    segmentStorePodTemplate:
      spec:
        containers:
        - name: pravega-segmentstore
          env: [{$patch: replace}, {name: TZ, value: UTC}]
