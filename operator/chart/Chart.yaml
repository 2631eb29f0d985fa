apiVersion: v2
name: pravegagen-operator
description: An operator for PravegaCluster, BookkeeperCluster and ZookeeperCluster resources
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.28.0-0"
