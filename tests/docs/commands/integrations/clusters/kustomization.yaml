resources: [zookeeper.yaml]
