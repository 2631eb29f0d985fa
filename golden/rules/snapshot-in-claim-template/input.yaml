# A data source in a volumeClaimTemplate gives every server a copy of the same volume.
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  envVars: bookie-variables
  storage:
    ledgerVolumeClaimTemplate:
      resources: {requests: {storage: 10Gi}}
      dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: ledger-0}
    journalVolumeClaimTemplate:
      resources: {requests: {storage: 10Gi}}
      dataSourceRef: {kind: PersistentVolumeClaim, name: journal-0}
