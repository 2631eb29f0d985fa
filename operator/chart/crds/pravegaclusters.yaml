apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pravegaclusters.pravega.pravega.io
spec:
  group: pravega.pravega.io
  names:
    kind: PravegaCluster
    listKind: PravegaClusterList
    plural: pravegaclusters
    singular: pravegacluster
    shortNames:
    - pk
    categories:
    - pravega
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              zookeeperUri:
                type: string
              externalAccess:
                type: object
                properties:
                  enabled:
                    type: boolean
                    default: false
                  type:
                    type: string
                  domainName:
                    type: string
                    pattern: ^\s*([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*\.?)?\s*$
              tls:
                type: object
                properties:
                  static:
                    type: object
                    properties:
                      controllerSecret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      segmentStoreSecret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      caBundle:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              authentication:
                type: object
                properties:
                  enabled:
                    type: boolean
                    default: false
                  passwordAuthSecret:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  controllerTokenSecret:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  segmentStoreTokenSecret:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              version:
                type: string
                pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                maxLength: 256
              bookkeeperUri:
                type: string
              pravega:
                type: object
                properties:
                  controllerReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 10000
                  segmentStoreReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 10000
                  maxUnavailableSegmentStoreReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 2147483647
                    default: 1
                  maxUnavailableControllerReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 2147483647
                    default: 1
                  debugLogging:
                    type: boolean
                    default: false
                  image:
                    type: object
                    properties:
                      repository:
                        type: string
                        pattern: ^([^{]*/)?[^/:@{]*$
                        default: pravega/pravega
                      pullPolicy:
                        type: string
                        enum:
                        - Always
                        - IfNotPresent
                        - Never
                        - ""
                  options:
                    type: object
                    additionalProperties:
                      type: string
                    x-kubernetes-validations:
                    - rule: "['bookkeeper.ensemble.size', 'bookkeeper.write.quorum.size', 'bookkeeper.ack.quorum.size'].all(k, !(k in self) || self[k] == '' || self[k].matches('^[+-]?[0-9]{1,18}$'))"
                      message: bookkeeper.ensemble.size, bookkeeper.write.quorum.size and bookkeeper.ack.quorum.size must be integers
                    - rule: "[('bookkeeper.ensemble.size' in self && self['bookkeeper.ensemble.size'] != '' ? self['bookkeeper.ensemble.size'] : '3')].all(large, [('bookkeeper.write.quorum.size' in self && self['bookkeeper.write.quorum.size'] != '' ? self['bookkeeper.write.quorum.size'] : '3')].all(small, !large.matches('^[+-]?[0-9]{1,18}$') || !small.matches('^[+-]?[0-9]{1,18}$') || int(large) >= int(small)))"
                      message: bookkeeper.ensemble.size must be at least bookkeeper.write.quorum.size (3 each by default)
                    - rule: "[('bookkeeper.write.quorum.size' in self && self['bookkeeper.write.quorum.size'] != '' ? self['bookkeeper.write.quorum.size'] : '3')].all(large, [('bookkeeper.ack.quorum.size' in self && self['bookkeeper.ack.quorum.size'] != '' ? self['bookkeeper.ack.quorum.size'] : '3')].all(small, !large.matches('^[+-]?[0-9]{1,18}$') || !small.matches('^[+-]?[0-9]{1,18}$') || int(large) >= int(small)))"
                      message: bookkeeper.write.quorum.size must be at least bookkeeper.ack.quorum.size (3 each by default)
                    - rule: "!('bookkeeper.write.quorum.racks.minimumCount.enable' in self) || self['bookkeeper.write.quorum.racks.minimumCount.enable'] in ['true', 'false', '']"
                      message: bookkeeper.write.quorum.racks.minimumCount.enable must be "true", "false" or ""
                    - rule: "!('bookkeeper.write.quorum.racks.minimumCount.enable' in self) || self['bookkeeper.write.quorum.racks.minimumCount.enable'] != 'true' || [('bookkeeper.ensemble.size' in self && self['bookkeeper.ensemble.size'] != '' ? self['bookkeeper.ensemble.size'] : '3')].all(size, !size.matches('^[+-]?[0-9]{1,18}$') || int(size) != 1)"
                      message: bookkeeper.write.quorum.racks.minimumCount.enable must be "false" when bookkeeper.ensemble.size is 1
                    - rule: "[('controller.containerCount' in self ? self['controller.containerCount'] : 'controller.container.count' in self ? self['controller.container.count'] : '4')].all(a, [('pravegaservice.containerCount' in self ? self['pravegaservice.containerCount'] : 'pravegaservice.container.count' in self ? self['pravegaservice.container.count'] : '4')].all(b, !a.matches('^[+-]?[0-9]{1,18}$') || !b.matches('^[+-]?[0-9]{1,18}$') || int(a) == int(b)))"
                      message: controller.container.count and pravegaservice.container.count must be the same number (4 by default)
                    - rule: "!('pravegaservice.service.listener.port' in self) || self['pravegaservice.service.listener.port'].matches('^[+]?0*([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$')"
                      message: pravegaservice.service.listener.port must be an integer from 1 to 65535
                    - rule: (!('pravegaservice.rest.listener.enable' in self) || (self['pravegaservice.rest.listener.enable']).lowerAscii() in ['true', 'yes', '1']) && (!('pravegaservice.rest.listener.port' in self) || self['pravegaservice.rest.listener.port'].trim() == '6061')
                      message: "the probes need the HTTP server on port 6061: remove pravegaservice.rest.listener.enable and pravegaservice.rest.listener.port"
                    - rule: "['bookkeeper.bkWriteTimeoutMillis' in self ? self['bookkeeper.bkWriteTimeoutMillis'] : 'bookkeeper.write.timeout.milliseconds' in self ? self['bookkeeper.write.timeout.milliseconds'] : '60000'].all(v0, ['bookkeeper.maxWriteAttempts' in self ? self['bookkeeper.maxWriteAttempts'] : 'bookkeeper.write.attempts.count.max' in self ? self['bookkeeper.write.attempts.count.max'] : '5'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) >= double(v1))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy bookkeeper.write.timeout.milliseconds >= bookkeeper.write.attempts.count.max
                    - rule: "['bookkeeper.bkWriteTimeoutMillis' in self ? self['bookkeeper.bkWriteTimeoutMillis'] : 'bookkeeper.write.timeout.milliseconds' in self ? self['bookkeeper.write.timeout.milliseconds'] : '60000'].all(v0, ['bookkeeper.maxWriteAttempts' in self ? self['bookkeeper.maxWriteAttempts'] : 'bookkeeper.write.attempts.count.max' in self ? self['bookkeeper.write.attempts.count.max'] : '5'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) * double(v1) <= 2147483647.0)))"
                      message: the server would not start, because the options (or their defaults) do not satisfy bookkeeper.write.timeout.milliseconds * bookkeeper.write.attempts.count.max <= 2147483647
                    - rule: "['durablelog.checkpointMinCommitCount' in self ? self['durablelog.checkpointMinCommitCount'] : 'durablelog.checkpoint.commit.count.min' in self ? self['durablelog.checkpoint.commit.count.min'] : '300'].all(v0, ['durablelog.checkpointCommitCountThreshold' in self ? self['durablelog.checkpointCommitCountThreshold'] : 'durablelog.checkpoint.commit.threshold.count' in self ? self['durablelog.checkpoint.commit.threshold.count'] : '300'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy durablelog.checkpoint.commit.count.min <= durablelog.checkpoint.commit.threshold.count
                    - rule: "['durablelog.throttler.operation.log.size.target' in self ? self['durablelog.throttler.operation.log.size.target'] : '950000'].all(v0, ['durablelog.throttler.operation.log.size.max' in self ? self['durablelog.throttler.operation.log.size.max'] : '1000000'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) < double(v1))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy durablelog.throttler.operation.log.size.target < durablelog.throttler.operation.log.size.max
                    - rule: "['pravegaservice.cacheTargetUtilizationPercent' in self ? self['pravegaservice.cacheTargetUtilizationPercent'] : 'pravegaservice.cache.utilization.percent.target' in self ? self['pravegaservice.cache.utilization.percent.target'] : '75'].all(v0, ['pravegaservice.cacheMaxUtilizationPercent' in self ? self['pravegaservice.cacheMaxUtilizationPercent'] : 'pravegaservice.cache.utilization.percent.max' in self ? self['pravegaservice.cache.utilization.percent.max'] : '90'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy pravegaservice.cache.utilization.percent.target <= pravegaservice.cache.utilization.percent.max
                    - rule: "['writer.minReadTimeoutMillis' in self ? self['writer.minReadTimeoutMillis'] : 'writer.read.timeout.milliseconds.min' in self ? self['writer.read.timeout.milliseconds.min'] : '2000'].all(v0, ['writer.maxReadTimeoutMillis' in self ? self['writer.maxReadTimeoutMillis'] : 'writer.read.timeout.milliseconds.max' in self ? self['writer.read.timeout.milliseconds.max'] : '1800000'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy writer.read.timeout.milliseconds.min <= writer.read.timeout.milliseconds.max
                  controllerjvmOptions:
                    type: array
                    items:
                      type: string
                      pattern: ^(-XX:([-+]|[^=]*=)|[^-]|-[^X]|-X[^X]|-XX[^:])|^(-|-X|-XX)?$
                  segmentStoreJVMOptions:
                    type: array
                    items:
                      type: string
                      pattern: ^(-XX:([-+]|[^=]*=)|[^-]|-[^X]|-X[^X]|-XX[^:])|^(-|-X|-XX)?$
                  cacheVolumeClaimTemplate:
                    type: object
                    properties:
                      accessModes:
                        type: array
                        items:
                          type: string
                          enum:
                          - ReadOnlyMany
                          - ReadWriteMany
                          - ReadWriteOnce
                          - ReadWriteOncePod
                          - ""
                      dataSource:
                        type: object
                        properties:
                          apiGroup:
                            type: string
                          kind:
                            type: string
                          name:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - kind
                        - name
                      dataSourceRef:
                        type: object
                        properties:
                          apiGroup:
                            type: string
                          kind:
                            type: string
                          name:
                            type: string
                          namespace:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - kind
                        - name
                      resources:
                        type: object
                        properties:
                          limits:
                            type: object
                            additionalProperties:
                              x-kubernetes-int-or-string: true
                              pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                              nullable: true
                          requests:
                            type: object
                            additionalProperties:
                              x-kubernetes-int-or-string: true
                              pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                              nullable: true
                        x-kubernetes-preserve-unknown-fields: true
                      selector:
                        type: object
                        properties:
                          matchExpressions:
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                operator:
                                  type: string
                                  enum:
                                  - DoesNotExist
                                  - Exists
                                  - In
                                  - NotIn
                                values:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                              - operator
                          matchLabels:
                            type: object
                            additionalProperties:
                              type: string
                              nullable: true
                        x-kubernetes-preserve-unknown-fields: true
                      storageClassName:
                        type: string
                      volumeAttributesClassName:
                        type: string
                      volumeMode:
                        type: string
                        enum:
                        - Block
                        - Filesystem
                      volumeName:
                        type: string
                    x-kubernetes-preserve-unknown-fields: true
                  longtermStorage:
                    type: object
                    properties:
                      filesystem:
                        type: object
                        properties:
                          persistentVolumeClaim:
                            type: object
                            properties:
                              claimName:
                                type: string
                              readOnly:
                                type: boolean
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - claimName
                            x-kubernetes-validations:
                            - rule: has(self.claimName) == has(oldSelf.claimName) && (!has(self.claimName) || self.claimName == oldSelf.claimName)
                              message: "data loss: claimName cannot be changed, because existing data is not moved to the new storage location"
                          persistentVolumeClaimTemplate:
                            type: object
                            properties:
                              accessModes:
                                type: array
                                items:
                                  type: string
                                  enum:
                                  - ReadOnlyMany
                                  - ReadWriteMany
                                  - ReadWriteOnce
                                  - ReadWriteOncePod
                                  - ""
                              dataSource:
                                type: object
                                properties:
                                  apiGroup:
                                    type: string
                                  kind:
                                    type: string
                                  name:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - kind
                                - name
                              dataSourceRef:
                                type: object
                                properties:
                                  apiGroup:
                                    type: string
                                  kind:
                                    type: string
                                  name:
                                    type: string
                                  namespace:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - kind
                                - name
                              resources:
                                type: object
                                properties:
                                  limits:
                                    type: object
                                    additionalProperties:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      nullable: true
                                  requests:
                                    type: object
                                    additionalProperties:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      nullable: true
                                x-kubernetes-preserve-unknown-fields: true
                              selector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                          enum:
                                          - DoesNotExist
                                          - Exists
                                          - In
                                          - NotIn
                                        values:
                                          type: array
                                          items:
                                            type: string
                                      x-kubernetes-preserve-unknown-fields: true
                                      required:
                                      - key
                                      - operator
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                      nullable: true
                                x-kubernetes-preserve-unknown-fields: true
                              storageClassName:
                                type: string
                              volumeAttributesClassName:
                                type: string
                              volumeMode:
                                type: string
                                enum:
                                - Block
                                - Filesystem
                              volumeName:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                          nfs:
                            type: object
                            properties:
                              server:
                                type: string
                              path:
                                type: string
                              size:
                                type: string
                                pattern: (^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$)|^$|\$\{|\{\{
                            required:
                            - server
                            - path
                            x-kubernetes-validations:
                            - rule: "!has(self.path) || self.path == '' || self.path.startsWith('/')"
                              message: the NFS export path must start with "/"
                            - rule: has(self.server) == has(oldSelf.server) && (!has(self.server) || self.server == oldSelf.server)
                              message: "data loss: server cannot be changed, because existing data is not moved to the new storage location"
                            - rule: has(self.path) == has(oldSelf.path) && (!has(self.path) || self.path == oldSelf.path)
                              message: "data loss: path cannot be changed, because existing data is not moved to the new storage location"
                        x-kubernetes-validations:
                        - rule: "[has(self.persistentVolumeClaim), has(self.persistentVolumeClaimTemplate), has(self.nfs)].filter(given, given).size() <= 1"
                          message: "more than one volume source is set: keep only one of persistentVolumeClaim, persistentVolumeClaimTemplate and nfs"
                      ecs:
                        type: object
                        properties:
                          configUri:
                            type: string
                          bucket:
                            type: string
                          prefix:
                            type: string
                          credentials:
                            type: string
                            pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                        x-kubernetes-validations:
                        - rule: has(self.configUri) && self.configUri != '' && has(self.bucket) && self.bucket != ''
                          message: ECS storage requires both configUri and bucket
                        - rule: has(self.configUri) == has(oldSelf.configUri) && (!has(self.configUri) || self.configUri == oldSelf.configUri)
                          message: "data loss: configUri cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.bucket) == has(oldSelf.bucket) && (!has(self.bucket) || self.bucket == oldSelf.bucket)
                          message: "data loss: bucket cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                          message: "data loss: prefix cannot be changed, because existing data is not moved to the new storage location"
                      hdfs:
                        type: object
                        properties:
                          uri:
                            type: string
                          root:
                            type: string
                          replicationFactor:
                            type: integer
                            format: int32
                            minimum: -2147483648
                            maximum: 2147483647
                        x-kubernetes-validations:
                        - rule: has(self.uri) == has(oldSelf.uri) && (!has(self.uri) || self.uri == oldSelf.uri)
                          message: "data loss: uri cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.root) == has(oldSelf.root) && (!has(self.root) || self.root == oldSelf.root)
                          message: "data loss: root cannot be changed, because existing data is not moved to the new storage location"
                      custom:
                        type: object
                        properties:
                          options:
                            type: object
                            additionalProperties:
                              type: string
                          env:
                            type: object
                            additionalProperties:
                              type: string
                        required:
                        - env
                      s3:
                        type: object
                        properties:
                          bucket:
                            type: string
                          prefix:
                            type: string
                          endpoint:
                            type: string
                          region:
                            type: string
                          credentialsSecret:
                            type: string
                            pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                          role:
                            type: string
                        required:
                        - bucket
                        x-kubernetes-validations:
                        - rule: has(self.bucket) == has(oldSelf.bucket) && (!has(self.bucket) || self.bucket == oldSelf.bucket)
                          message: "data loss: bucket cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                          message: "data loss: prefix cannot be changed, because existing data is not moved to the new storage location"
                      azure:
                        type: object
                        properties:
                          container:
                            type: string
                          prefix:
                            type: string
                          endpoint:
                            type: string
                          credentialsSecret:
                            type: string
                            pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                        required:
                        - container
                        - endpoint
                        - credentialsSecret
                        x-kubernetes-validations:
                        - rule: has(self.container) == has(oldSelf.container) && (!has(self.container) || self.container == oldSelf.container)
                          message: "data loss: container cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                          message: "data loss: prefix cannot be changed, because existing data is not moved to the new storage location"
                      gcp:
                        type: object
                        properties:
                          bucket:
                            type: string
                          prefix:
                            type: string
                          credentialsSecret:
                            type: string
                            pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                        required:
                        - bucket
                        - credentialsSecret
                        x-kubernetes-validations:
                        - rule: has(self.bucket) == has(oldSelf.bucket) && (!has(self.bucket) || self.bucket == oldSelf.bucket)
                          message: "data loss: bucket cannot be changed, because existing data is not moved to the new storage location"
                        - rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                          message: "data loss: prefix cannot be changed, because existing data is not moved to the new storage location"
                    x-kubernetes-validations:
                    - rule: "[has(self.filesystem), has(self.ecs), has(self.hdfs), has(self.custom), has(self.s3), has(self.azure), has(self.gcp)].filter(given, given).size() <= 1"
                      message: "more than one storage type is set: keep one and remove the others"
                    - rule: has(self.filesystem) == has(oldSelf.filesystem)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.ecs) == has(oldSelf.ecs)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.hdfs) == has(oldSelf.hdfs)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.custom) == has(oldSelf.custom)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.s3) == has(oldSelf.s3)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.azure) == has(oldSelf.azure)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                    - rule: has(self.gcp) == has(oldSelf.gcp)
                      message: "data loss: the type of long-term storage cannot be changed, because existing data is not moved"
                  controllerServiceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  segmentStoreServiceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  controllerResources:
                    type: object
                    properties:
                      claims:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                      limits:
                        type: object
                        additionalProperties:
                          x-kubernetes-int-or-string: true
                          pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                          nullable: true
                      requests:
                        type: object
                        additionalProperties:
                          x-kubernetes-int-or-string: true
                          pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                          nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                  segmentStoreResources:
                    type: object
                    properties:
                      claims:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                      limits:
                        type: object
                        additionalProperties:
                          x-kubernetes-int-or-string: true
                          pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                          nullable: true
                      requests:
                        type: object
                        additionalProperties:
                          x-kubernetes-int-or-string: true
                          pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                          nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                  segmentStoreEnvVars:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  segmentStoreContainerEnv:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                        valueFrom:
                          type: object
                          properties:
                            configMapKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                            fieldRef:
                              type: object
                              properties:
                                apiVersion:
                                  type: string
                                fieldPath:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - fieldPath
                            fileKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                optional:
                                  type: boolean
                                path:
                                  type: string
                                volumeName:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                              - path
                              - volumeName
                            resourceFieldRef:
                              type: object
                              properties:
                                containerName:
                                  type: string
                                divisor:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                resource:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - resource
                            secretKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                          x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  controllerEnvVars:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                        valueFrom:
                          type: object
                          properties:
                            configMapKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                            fieldRef:
                              type: object
                              properties:
                                apiVersion:
                                  type: string
                                fieldPath:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - fieldPath
                            fileKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                optional:
                                  type: boolean
                                path:
                                  type: string
                                volumeName:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                              - path
                              - volumeName
                            resourceFieldRef:
                              type: object
                              properties:
                                containerName:
                                  type: string
                                divisor:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                resource:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - resource
                            secretKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - key
                          x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  segmentStoreSecret:
                    type: object
                    properties:
                      secret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      mountPath:
                        type: string
                  controllerExtServiceType:
                    type: string
                  controllerSvcAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  controllerPodLabels:
                    type: object
                    additionalProperties:
                      type: string
                  controllerPodAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStoreExtServiceType:
                    type: string
                  segmentStoreSvcAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStorePodLabels:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStorePodAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStoreLoadBalancerIP:
                    type: string
                  segmentStoreExternalTrafficPolicy:
                    type: string
                  segmentStoreSecurityContext:
                    type: object
                    properties:
                      appArmorProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                            enum:
                            - Localhost
                            - RuntimeDefault
                            - Unconfined
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - type
                      fsGroup:
                        type: integer
                        format: int64
                      fsGroupChangePolicy:
                        type: string
                        enum:
                        - Always
                        - OnRootMismatch
                      runAsGroup:
                        type: integer
                        format: int64
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                        format: int64
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        type: object
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                      seccompProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                            enum:
                            - Localhost
                            - RuntimeDefault
                            - Unconfined
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - type
                      supplementalGroups:
                        type: array
                        items:
                          type: integer
                          format: int64
                      supplementalGroupsPolicy:
                        type: string
                        enum:
                        - Merge
                        - Strict
                      sysctls:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                          - value
                      windowsOptions:
                        type: object
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-preserve-unknown-fields: true
                  controllerSecurityContext:
                    type: object
                    properties:
                      appArmorProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                            enum:
                            - Localhost
                            - RuntimeDefault
                            - Unconfined
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - type
                      fsGroup:
                        type: integer
                        format: int64
                      fsGroupChangePolicy:
                        type: string
                        enum:
                        - Always
                        - OnRootMismatch
                      runAsGroup:
                        type: integer
                        format: int64
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                        format: int64
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        type: object
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                      seccompProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                            enum:
                            - Localhost
                            - RuntimeDefault
                            - Unconfined
                        x-kubernetes-preserve-unknown-fields: true
                        required:
                        - type
                      supplementalGroups:
                        type: array
                        items:
                          type: integer
                          format: int64
                      supplementalGroupsPolicy:
                        type: string
                        enum:
                        - Merge
                        - Strict
                      sysctls:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - name
                          - value
                      windowsOptions:
                        type: object
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-preserve-unknown-fields: true
                  controllerPodAffinity:
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                preference:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                  x-kubernetes-preserve-unknown-fields: true
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - preference
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            properties:
                              nodeSelectorTerms:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                  x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - nodeSelectorTerms
                        x-kubernetes-preserve-unknown-fields: true
                      podAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - topologyKey
                        x-kubernetes-preserve-unknown-fields: true
                      podAntiAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - topologyKey
                        x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-preserve-unknown-fields: true
                  segmentStorePodAffinity:
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                preference:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                  x-kubernetes-preserve-unknown-fields: true
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - preference
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            properties:
                              nodeSelectorTerms:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - Gt
                                            - In
                                            - Lt
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                  x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - nodeSelectorTerms
                        x-kubernetes-preserve-unknown-fields: true
                      podAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - topologyKey
                        x-kubernetes-preserve-unknown-fields: true
                      podAntiAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - DoesNotExist
                                            - Exists
                                            - In
                                            - NotIn
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                  x-kubernetes-preserve-unknown-fields: true
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - topologyKey
                        x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-preserve-unknown-fields: true
                  rollbacktimeout:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 2147483647
                    default: 10
                  controllerSvcNameSuffix:
                    type: string
                    pattern: ^\s*([-a-z0-9]*[a-z0-9](\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                    default: pravega-controller
                  segmentStoreStsNameSuffix:
                    type: string
                    pattern: ^\s*([-a-z0-9]*[a-z0-9](\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                    default: pravega-segment-store
                  segmentStoreHeadlessSvcNameSuffix:
                    type: string
                    pattern: ^\s*([-a-z0-9]*[a-z0-9](\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                    default: pravega-segmentstore-headless
                  controllerInitContainers:
                    type: array
                    items:
                      type: object
                      properties:
                        args:
                          type: array
                          items:
                            type: string
                        command:
                          type: array
                          items:
                            type: string
                        env:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              valueFrom:
                                type: object
                                properties:
                                  configMapKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                  fieldRef:
                                    type: object
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - fieldPath
                                  fileKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      optional:
                                        type: boolean
                                      path:
                                        type: string
                                      volumeName:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                    - path
                                    - volumeName
                                  resourceFieldRef:
                                    type: object
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      resource:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - resource
                                  secretKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                        envFrom:
                          type: array
                          items:
                            type: object
                            properties:
                              configMapRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                              prefix:
                                type: string
                              secretRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                        image:
                          type: string
                        imagePullPolicy:
                          type: string
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          - ""
                        lifecycle:
                          type: object
                          properties:
                            postStart:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            preStop:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            stopSignal:
                              type: string
                              enum:
                              - SIGABRT
                              - SIGALRM
                              - SIGBUS
                              - SIGCHLD
                              - SIGCLD
                              - SIGCONT
                              - SIGFPE
                              - SIGHUP
                              - SIGILL
                              - SIGINT
                              - SIGIO
                              - SIGIOT
                              - SIGKILL
                              - SIGPIPE
                              - SIGPOLL
                              - SIGPROF
                              - SIGPWR
                              - SIGQUIT
                              - SIGRTMAX
                              - SIGRTMAX-1
                              - SIGRTMAX-10
                              - SIGRTMAX-11
                              - SIGRTMAX-12
                              - SIGRTMAX-13
                              - SIGRTMAX-14
                              - SIGRTMAX-2
                              - SIGRTMAX-3
                              - SIGRTMAX-4
                              - SIGRTMAX-5
                              - SIGRTMAX-6
                              - SIGRTMAX-7
                              - SIGRTMAX-8
                              - SIGRTMAX-9
                              - SIGRTMIN
                              - SIGRTMIN+1
                              - SIGRTMIN+10
                              - SIGRTMIN+11
                              - SIGRTMIN+12
                              - SIGRTMIN+13
                              - SIGRTMIN+14
                              - SIGRTMIN+15
                              - SIGRTMIN+2
                              - SIGRTMIN+3
                              - SIGRTMIN+4
                              - SIGRTMIN+5
                              - SIGRTMIN+6
                              - SIGRTMIN+7
                              - SIGRTMIN+8
                              - SIGRTMIN+9
                              - SIGSEGV
                              - SIGSTKFLT
                              - SIGSTOP
                              - SIGSYS
                              - SIGTERM
                              - SIGTRAP
                              - SIGTSTP
                              - SIGTTIN
                              - SIGTTOU
                              - SIGURG
                              - SIGUSR1
                              - SIGUSR2
                              - SIGVTALRM
                              - SIGWINCH
                              - SIGXCPU
                              - SIGXFSZ
                          x-kubernetes-preserve-unknown-fields: true
                        livenessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        name:
                          type: string
                        ports:
                          type: array
                          items:
                            type: object
                            properties:
                              containerPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              hostIP:
                                type: string
                              hostPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              name:
                                type: string
                              protocol:
                                type: string
                                enum:
                                - SCTP
                                - TCP
                                - UDP
                                - ""
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - containerPort
                        readinessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        resizePolicy:
                          type: array
                          items:
                            type: object
                            properties:
                              resourceName:
                                type: string
                              restartPolicy:
                                type: string
                                enum:
                                - NotRequired
                                - RestartContainer
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - resourceName
                            - restartPolicy
                        resources:
                          type: object
                          properties:
                            claims:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - name
                            limits:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                            requests:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                        restartPolicy:
                          type: string
                        restartPolicyRules:
                          type: array
                          items:
                            type: object
                            properties:
                              action:
                                type: string
                              exitCodes:
                                type: object
                                properties:
                                  operator:
                                    type: string
                                  values:
                                    type: array
                                    items:
                                      type: integer
                                      format: int32
                                      minimum: -2147483648
                                      maximum: 2147483647
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - operator
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - action
                        securityContext:
                          type: object
                          properties:
                            allowPrivilegeEscalation:
                              type: boolean
                            appArmorProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            capabilities:
                              type: object
                              properties:
                                add:
                                  type: array
                                  items:
                                    type: string
                                drop:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            privileged:
                              type: boolean
                            procMount:
                              type: string
                              enum:
                              - Default
                              - Unmasked
                            readOnlyRootFilesystem:
                              type: boolean
                            runAsGroup:
                              type: integer
                              format: int64
                            runAsNonRoot:
                              type: boolean
                            runAsUser:
                              type: integer
                              format: int64
                            seLinuxOptions:
                              type: object
                              properties:
                                level:
                                  type: string
                                role:
                                  type: string
                                type:
                                  type: string
                                user:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            seccompProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            windowsOptions:
                              type: object
                              properties:
                                gmsaCredentialSpec:
                                  type: string
                                gmsaCredentialSpecName:
                                  type: string
                                hostProcess:
                                  type: boolean
                                runAsUserName:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-preserve-unknown-fields: true
                        startupProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        stdin:
                          type: boolean
                        stdinOnce:
                          type: boolean
                        terminationMessagePath:
                          type: string
                        terminationMessagePolicy:
                          type: string
                          enum:
                          - FallbackToLogsOnError
                          - File
                          - ""
                        tty:
                          type: boolean
                        volumeDevices:
                          type: array
                          items:
                            type: object
                            properties:
                              devicePath:
                                type: string
                              name:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - devicePath
                            - name
                        volumeMounts:
                          type: array
                          items:
                            type: object
                            properties:
                              mountPath:
                                type: string
                              mountPropagation:
                                type: string
                                enum:
                                - Bidirectional
                                - HostToContainer
                                - None
                              name:
                                type: string
                              readOnly:
                                type: boolean
                              recursiveReadOnly:
                                type: string
                              subPath:
                                type: string
                              subPathExpr:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - mountPath
                            - name
                        workingDir:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  segmentStoreInitContainers:
                    type: array
                    items:
                      type: object
                      properties:
                        args:
                          type: array
                          items:
                            type: string
                        command:
                          type: array
                          items:
                            type: string
                        env:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              valueFrom:
                                type: object
                                properties:
                                  configMapKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                  fieldRef:
                                    type: object
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - fieldPath
                                  fileKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      optional:
                                        type: boolean
                                      path:
                                        type: string
                                      volumeName:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                    - path
                                    - volumeName
                                  resourceFieldRef:
                                    type: object
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      resource:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - resource
                                  secretKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                        envFrom:
                          type: array
                          items:
                            type: object
                            properties:
                              configMapRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                              prefix:
                                type: string
                              secretRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                        image:
                          type: string
                        imagePullPolicy:
                          type: string
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          - ""
                        lifecycle:
                          type: object
                          properties:
                            postStart:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            preStop:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            stopSignal:
                              type: string
                              enum:
                              - SIGABRT
                              - SIGALRM
                              - SIGBUS
                              - SIGCHLD
                              - SIGCLD
                              - SIGCONT
                              - SIGFPE
                              - SIGHUP
                              - SIGILL
                              - SIGINT
                              - SIGIO
                              - SIGIOT
                              - SIGKILL
                              - SIGPIPE
                              - SIGPOLL
                              - SIGPROF
                              - SIGPWR
                              - SIGQUIT
                              - SIGRTMAX
                              - SIGRTMAX-1
                              - SIGRTMAX-10
                              - SIGRTMAX-11
                              - SIGRTMAX-12
                              - SIGRTMAX-13
                              - SIGRTMAX-14
                              - SIGRTMAX-2
                              - SIGRTMAX-3
                              - SIGRTMAX-4
                              - SIGRTMAX-5
                              - SIGRTMAX-6
                              - SIGRTMAX-7
                              - SIGRTMAX-8
                              - SIGRTMAX-9
                              - SIGRTMIN
                              - SIGRTMIN+1
                              - SIGRTMIN+10
                              - SIGRTMIN+11
                              - SIGRTMIN+12
                              - SIGRTMIN+13
                              - SIGRTMIN+14
                              - SIGRTMIN+15
                              - SIGRTMIN+2
                              - SIGRTMIN+3
                              - SIGRTMIN+4
                              - SIGRTMIN+5
                              - SIGRTMIN+6
                              - SIGRTMIN+7
                              - SIGRTMIN+8
                              - SIGRTMIN+9
                              - SIGSEGV
                              - SIGSTKFLT
                              - SIGSTOP
                              - SIGSYS
                              - SIGTERM
                              - SIGTRAP
                              - SIGTSTP
                              - SIGTTIN
                              - SIGTTOU
                              - SIGURG
                              - SIGUSR1
                              - SIGUSR2
                              - SIGVTALRM
                              - SIGWINCH
                              - SIGXCPU
                              - SIGXFSZ
                          x-kubernetes-preserve-unknown-fields: true
                        livenessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        name:
                          type: string
                        ports:
                          type: array
                          items:
                            type: object
                            properties:
                              containerPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              hostIP:
                                type: string
                              hostPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              name:
                                type: string
                              protocol:
                                type: string
                                enum:
                                - SCTP
                                - TCP
                                - UDP
                                - ""
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - containerPort
                        readinessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        resizePolicy:
                          type: array
                          items:
                            type: object
                            properties:
                              resourceName:
                                type: string
                              restartPolicy:
                                type: string
                                enum:
                                - NotRequired
                                - RestartContainer
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - resourceName
                            - restartPolicy
                        resources:
                          type: object
                          properties:
                            claims:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - name
                            limits:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                            requests:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                        restartPolicy:
                          type: string
                        restartPolicyRules:
                          type: array
                          items:
                            type: object
                            properties:
                              action:
                                type: string
                              exitCodes:
                                type: object
                                properties:
                                  operator:
                                    type: string
                                  values:
                                    type: array
                                    items:
                                      type: integer
                                      format: int32
                                      minimum: -2147483648
                                      maximum: 2147483647
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - operator
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - action
                        securityContext:
                          type: object
                          properties:
                            allowPrivilegeEscalation:
                              type: boolean
                            appArmorProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            capabilities:
                              type: object
                              properties:
                                add:
                                  type: array
                                  items:
                                    type: string
                                drop:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            privileged:
                              type: boolean
                            procMount:
                              type: string
                              enum:
                              - Default
                              - Unmasked
                            readOnlyRootFilesystem:
                              type: boolean
                            runAsGroup:
                              type: integer
                              format: int64
                            runAsNonRoot:
                              type: boolean
                            runAsUser:
                              type: integer
                              format: int64
                            seLinuxOptions:
                              type: object
                              properties:
                                level:
                                  type: string
                                role:
                                  type: string
                                type:
                                  type: string
                                user:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            seccompProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            windowsOptions:
                              type: object
                              properties:
                                gmsaCredentialSpec:
                                  type: string
                                gmsaCredentialSpecName:
                                  type: string
                                hostProcess:
                                  type: boolean
                                runAsUserName:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-preserve-unknown-fields: true
                        startupProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        stdin:
                          type: boolean
                        stdinOnce:
                          type: boolean
                        terminationMessagePath:
                          type: string
                        terminationMessagePolicy:
                          type: string
                          enum:
                          - FallbackToLogsOnError
                          - File
                          - ""
                        tty:
                          type: boolean
                        volumeDevices:
                          type: array
                          items:
                            type: object
                            properties:
                              devicePath:
                                type: string
                              name:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - devicePath
                            - name
                        volumeMounts:
                          type: array
                          items:
                            type: object
                            properties:
                              mountPath:
                                type: string
                              mountPropagation:
                                type: string
                                enum:
                                - Bidirectional
                                - HostToContainer
                                - None
                              name:
                                type: string
                              readOnly:
                                type: boolean
                              recursiveReadOnly:
                                type: string
                              subPath:
                                type: string
                              subPathExpr:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - mountPath
                            - name
                        workingDir:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  authImplementations:
                    type: object
                    properties:
                      mountPath:
                        type: string
                      authHandlers:
                        type: array
                        items:
                          type: object
                          properties:
                            image:
                              type: string
                              pattern: ^[^{]*$
                            source:
                              type: string
                          required:
                          - image
                          - source
                    required:
                    - authHandlers
                    x-kubernetes-validations:
                    - rule: "!has(self.authHandlers) || self.authHandlers.size() > 0"
                      message: "authHandlers must contain at least one handler: add one, or remove authImplementations"
                  influxDBSecret:
                    type: object
                    properties:
                      secret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      mountPath:
                        type: string
                    required:
                    - secret
                  controllerProbes:
                    type: object
                    properties:
                      readinessProbe:
                        type: object
                        properties:
                          initialDelaySeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          periodSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          failureThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          successThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          timeoutSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                      livenessProbe:
                        type: object
                        properties:
                          initialDelaySeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          periodSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          failureThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          successThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          timeoutSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                        x-kubernetes-validations:
                        - rule: "!has(self.successThreshold) || self.successThreshold <= 1"
                          message: successThreshold must be 1 for a liveness probe
                  segmentStoreProbes:
                    type: object
                    properties:
                      readinessProbe:
                        type: object
                        properties:
                          initialDelaySeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          periodSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          failureThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          successThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          timeoutSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                      livenessProbe:
                        type: object
                        properties:
                          initialDelaySeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          periodSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          failureThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          successThreshold:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                          timeoutSeconds:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 2147483647
                        x-kubernetes-validations:
                        - rule: "!has(self.successThreshold) || self.successThreshold <= 1"
                          message: successThreshold must be 1 for a liveness probe
                  controllerPodTolerations:
                    type: array
                    items:
                      type: object
                      properties:
                        effect:
                          type: string
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          - ""
                        key:
                          type: string
                        operator:
                          type: string
                          enum:
                          - Equal
                          - Exists
                          - Gt
                          - Lt
                          - ""
                        tolerationSeconds:
                          type: integer
                          format: int64
                        value:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                  segmentStorePodTolerations:
                    type: array
                    items:
                      type: object
                      properties:
                        effect:
                          type: string
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          - ""
                        key:
                          type: string
                        operator:
                          type: string
                          enum:
                          - Equal
                          - Exists
                          - Gt
                          - Lt
                          - ""
                        tolerationSeconds:
                          type: integer
                          format: int64
                        value:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                  segmentStoreContainers:
                    type: array
                    items:
                      type: object
                      properties:
                        args:
                          type: array
                          items:
                            type: string
                        command:
                          type: array
                          items:
                            type: string
                        env:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              valueFrom:
                                type: object
                                properties:
                                  configMapKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                  fieldRef:
                                    type: object
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - fieldPath
                                  fileKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      optional:
                                        type: boolean
                                      path:
                                        type: string
                                      volumeName:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                    - path
                                    - volumeName
                                  resourceFieldRef:
                                    type: object
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      resource:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - resource
                                  secretKeyRef:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - key
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                        envFrom:
                          type: array
                          items:
                            type: object
                            properties:
                              configMapRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                              prefix:
                                type: string
                              secretRef:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-preserve-unknown-fields: true
                        image:
                          type: string
                        imagePullPolicy:
                          type: string
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          - ""
                        lifecycle:
                          type: object
                          properties:
                            postStart:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            preStop:
                              type: object
                              properties:
                                exec:
                                  type: object
                                  properties:
                                    command:
                                      type: array
                                      items:
                                        type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                httpGet:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - name
                                        - value
                                    path:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      - ""
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                                sleep:
                                  type: object
                                  properties:
                                    seconds:
                                      type: integer
                                      format: int64
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - seconds
                                tcpSocket:
                                  type: object
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      x-kubernetes-int-or-string: true
                                  x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - port
                              x-kubernetes-preserve-unknown-fields: true
                            stopSignal:
                              type: string
                              enum:
                              - SIGABRT
                              - SIGALRM
                              - SIGBUS
                              - SIGCHLD
                              - SIGCLD
                              - SIGCONT
                              - SIGFPE
                              - SIGHUP
                              - SIGILL
                              - SIGINT
                              - SIGIO
                              - SIGIOT
                              - SIGKILL
                              - SIGPIPE
                              - SIGPOLL
                              - SIGPROF
                              - SIGPWR
                              - SIGQUIT
                              - SIGRTMAX
                              - SIGRTMAX-1
                              - SIGRTMAX-10
                              - SIGRTMAX-11
                              - SIGRTMAX-12
                              - SIGRTMAX-13
                              - SIGRTMAX-14
                              - SIGRTMAX-2
                              - SIGRTMAX-3
                              - SIGRTMAX-4
                              - SIGRTMAX-5
                              - SIGRTMAX-6
                              - SIGRTMAX-7
                              - SIGRTMAX-8
                              - SIGRTMAX-9
                              - SIGRTMIN
                              - SIGRTMIN+1
                              - SIGRTMIN+10
                              - SIGRTMIN+11
                              - SIGRTMIN+12
                              - SIGRTMIN+13
                              - SIGRTMIN+14
                              - SIGRTMIN+15
                              - SIGRTMIN+2
                              - SIGRTMIN+3
                              - SIGRTMIN+4
                              - SIGRTMIN+5
                              - SIGRTMIN+6
                              - SIGRTMIN+7
                              - SIGRTMIN+8
                              - SIGRTMIN+9
                              - SIGSEGV
                              - SIGSTKFLT
                              - SIGSTOP
                              - SIGSYS
                              - SIGTERM
                              - SIGTRAP
                              - SIGTSTP
                              - SIGTTIN
                              - SIGTTOU
                              - SIGURG
                              - SIGUSR1
                              - SIGUSR2
                              - SIGVTALRM
                              - SIGWINCH
                              - SIGXCPU
                              - SIGXFSZ
                          x-kubernetes-preserve-unknown-fields: true
                        livenessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        name:
                          type: string
                        ports:
                          type: array
                          items:
                            type: object
                            properties:
                              containerPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              hostIP:
                                type: string
                              hostPort:
                                type: integer
                                format: int32
                                minimum: -2147483648
                                maximum: 2147483647
                              name:
                                type: string
                              protocol:
                                type: string
                                enum:
                                - SCTP
                                - TCP
                                - UDP
                                - ""
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - containerPort
                        readinessProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        resizePolicy:
                          type: array
                          items:
                            type: object
                            properties:
                              resourceName:
                                type: string
                              restartPolicy:
                                type: string
                                enum:
                                - NotRequired
                                - RestartContainer
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - resourceName
                            - restartPolicy
                        resources:
                          type: object
                          properties:
                            claims:
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - name
                            limits:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                            requests:
                              type: object
                              additionalProperties:
                                x-kubernetes-int-or-string: true
                                pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                        restartPolicy:
                          type: string
                        restartPolicyRules:
                          type: array
                          items:
                            type: object
                            properties:
                              action:
                                type: string
                              exitCodes:
                                type: object
                                properties:
                                  operator:
                                    type: string
                                  values:
                                    type: array
                                    items:
                                      type: integer
                                      format: int32
                                      minimum: -2147483648
                                      maximum: 2147483647
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - operator
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - action
                        securityContext:
                          type: object
                          properties:
                            allowPrivilegeEscalation:
                              type: boolean
                            appArmorProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            capabilities:
                              type: object
                              properties:
                                add:
                                  type: array
                                  items:
                                    type: string
                                drop:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            privileged:
                              type: boolean
                            procMount:
                              type: string
                              enum:
                              - Default
                              - Unmasked
                            readOnlyRootFilesystem:
                              type: boolean
                            runAsGroup:
                              type: integer
                              format: int64
                            runAsNonRoot:
                              type: boolean
                            runAsUser:
                              type: integer
                              format: int64
                            seLinuxOptions:
                              type: object
                              properties:
                                level:
                                  type: string
                                role:
                                  type: string
                                type:
                                  type: string
                                user:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            seccompProfile:
                              type: object
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                                  enum:
                                  - Localhost
                                  - RuntimeDefault
                                  - Unconfined
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                            windowsOptions:
                              type: object
                              properties:
                                gmsaCredentialSpec:
                                  type: string
                                gmsaCredentialSpecName:
                                  type: string
                                hostProcess:
                                  type: boolean
                                runAsUserName:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-preserve-unknown-fields: true
                        startupProbe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                              x-kubernetes-preserve-unknown-fields: true
                            failureThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            grpc:
                              type: object
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                                service:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            httpGet:
                              type: object
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    - value
                                path:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  - ""
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            periodSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            successThreshold:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            tcpSocket:
                              type: object
                              properties:
                                host:
                                  type: string
                                port:
                                  x-kubernetes-int-or-string: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - port
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                            timeoutSeconds:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                          x-kubernetes-preserve-unknown-fields: true
                        stdin:
                          type: boolean
                        stdinOnce:
                          type: boolean
                        terminationMessagePath:
                          type: string
                        terminationMessagePolicy:
                          type: string
                          enum:
                          - FallbackToLogsOnError
                          - File
                          - ""
                        tty:
                          type: boolean
                        volumeDevices:
                          type: array
                          items:
                            type: object
                            properties:
                              devicePath:
                                type: string
                              name:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - devicePath
                            - name
                        volumeMounts:
                          type: array
                          items:
                            type: object
                            properties:
                              mountPath:
                                type: string
                              mountPropagation:
                                type: string
                                enum:
                                - Bidirectional
                                - HostToContainer
                                - None
                              name:
                                type: string
                              readOnly:
                                type: boolean
                              recursiveReadOnly:
                                type: string
                              subPath:
                                type: string
                              subPathExpr:
                                type: string
                            x-kubernetes-preserve-unknown-fields: true
                            required:
                            - mountPath
                            - name
                        workingDir:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  segmentStoreAdditionalVolumes:
                    type: array
                    items:
                      type: object
                      properties:
                        awsElasticBlockStore:
                          type: object
                          properties:
                            fsType:
                              type: string
                            partition:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            readOnly:
                              type: boolean
                            volumeID:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - volumeID
                        azureDisk:
                          type: object
                          properties:
                            cachingMode:
                              type: string
                              enum:
                              - None
                              - ReadOnly
                              - ReadWrite
                            diskName:
                              type: string
                            diskURI:
                              type: string
                            fsType:
                              type: string
                            kind:
                              type: string
                              enum:
                              - Dedicated
                              - Managed
                              - Shared
                            readOnly:
                              type: boolean
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - diskName
                          - diskURI
                        azureFile:
                          type: object
                          properties:
                            readOnly:
                              type: boolean
                            secretName:
                              type: string
                            shareName:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - secretName
                          - shareName
                        cephfs:
                          type: object
                          properties:
                            monitors:
                              type: array
                              items:
                                type: string
                            path:
                              type: string
                            readOnly:
                              type: boolean
                            secretFile:
                              type: string
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            user:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - monitors
                        cinder:
                          type: object
                          properties:
                            fsType:
                              type: string
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            volumeID:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - volumeID
                        configMap:
                          type: object
                          properties:
                            defaultMode:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            items:
                              type: array
                              items:
                                type: object
                                properties:
                                  key:
                                    type: string
                                  mode:
                                    type: integer
                                    format: int32
                                    minimum: -2147483648
                                    maximum: 2147483647
                                  path:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - key
                                - path
                            name:
                              type: string
                            optional:
                              type: boolean
                          x-kubernetes-preserve-unknown-fields: true
                        csi:
                          type: object
                          properties:
                            driver:
                              type: string
                            fsType:
                              type: string
                            nodePublishSecretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            readOnly:
                              type: boolean
                            volumeAttributes:
                              type: object
                              additionalProperties:
                                type: string
                                nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - driver
                        downwardAPI:
                          type: object
                          properties:
                            defaultMode:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            items:
                              type: array
                              items:
                                type: object
                                properties:
                                  fieldRef:
                                    type: object
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - fieldPath
                                  mode:
                                    type: integer
                                    format: int32
                                    minimum: -2147483648
                                    maximum: 2147483647
                                  path:
                                    type: string
                                  resourceFieldRef:
                                    type: object
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                      resource:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - resource
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - path
                          x-kubernetes-preserve-unknown-fields: true
                        emptyDir:
                          type: object
                          properties:
                            medium:
                              type: string
                            sizeLimit:
                              x-kubernetes-int-or-string: true
                              pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                          x-kubernetes-preserve-unknown-fields: true
                        ephemeral:
                          type: object
                          properties:
                            volumeClaimTemplate:
                              type: object
                              properties:
                                metadata:
                                  type: object
                                  properties:
                                    annotations:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                    creationTimestamp:
                                      type: string
                                      format: date-time
                                    deletionGracePeriodSeconds:
                                      type: integer
                                      format: int64
                                    deletionTimestamp:
                                      type: string
                                      format: date-time
                                    finalizers:
                                      type: array
                                      items:
                                        type: string
                                    generateName:
                                      type: string
                                    generation:
                                      type: integer
                                      format: int64
                                    labels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                        nullable: true
                                    managedFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldsType:
                                            type: string
                                          fieldsV1:
                                            x-kubernetes-preserve-unknown-fields: true
                                          manager:
                                            type: string
                                          operation:
                                            type: string
                                          subresource:
                                            type: string
                                          time:
                                            type: string
                                            format: date-time
                                        x-kubernetes-preserve-unknown-fields: true
                                    name:
                                      type: string
                                    namespace:
                                      type: string
                                    ownerReferences:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          apiVersion:
                                            type: string
                                          blockOwnerDeletion:
                                            type: boolean
                                          controller:
                                            type: boolean
                                          kind:
                                            type: string
                                          name:
                                            type: string
                                          uid:
                                            type: string
                                        x-kubernetes-preserve-unknown-fields: true
                                        required:
                                        - apiVersion
                                        - kind
                                        - name
                                        - uid
                                    resourceVersion:
                                      type: string
                                    selfLink:
                                      type: string
                                    uid:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                spec:
                                  type: object
                                  properties:
                                    accessModes:
                                      type: array
                                      items:
                                        type: string
                                        enum:
                                        - ReadOnlyMany
                                        - ReadWriteMany
                                        - ReadWriteOnce
                                        - ReadWriteOncePod
                                        - ""
                                    dataSource:
                                      type: object
                                      properties:
                                        apiGroup:
                                          type: string
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                      x-kubernetes-preserve-unknown-fields: true
                                      required:
                                      - kind
                                      - name
                                    dataSourceRef:
                                      type: object
                                      properties:
                                        apiGroup:
                                          type: string
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                        namespace:
                                          type: string
                                      x-kubernetes-preserve-unknown-fields: true
                                      required:
                                      - kind
                                      - name
                                    resources:
                                      type: object
                                      properties:
                                        limits:
                                          type: object
                                          additionalProperties:
                                            x-kubernetes-int-or-string: true
                                            pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                            nullable: true
                                        requests:
                                          type: object
                                          additionalProperties:
                                            x-kubernetes-int-or-string: true
                                            pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    selector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - DoesNotExist
                                                - Exists
                                                - In
                                                - NotIn
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            x-kubernetes-preserve-unknown-fields: true
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                            nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    storageClassName:
                                      type: string
                                    volumeAttributesClassName:
                                      type: string
                                    volumeMode:
                                      type: string
                                      enum:
                                      - Block
                                      - Filesystem
                                    volumeName:
                                      type: string
                                  x-kubernetes-preserve-unknown-fields: true
                              x-kubernetes-preserve-unknown-fields: true
                              required:
                              - spec
                          x-kubernetes-preserve-unknown-fields: true
                        fc:
                          type: object
                          properties:
                            fsType:
                              type: string
                            lun:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            readOnly:
                              type: boolean
                            targetWWNs:
                              type: array
                              items:
                                type: string
                            wwids:
                              type: array
                              items:
                                type: string
                          x-kubernetes-preserve-unknown-fields: true
                        flexVolume:
                          type: object
                          properties:
                            driver:
                              type: string
                            fsType:
                              type: string
                            options:
                              type: object
                              additionalProperties:
                                type: string
                                nullable: true
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - driver
                        flocker:
                          type: object
                          properties:
                            datasetName:
                              type: string
                            datasetUUID:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                        gcePersistentDisk:
                          type: object
                          properties:
                            fsType:
                              type: string
                            partition:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            pdName:
                              type: string
                            readOnly:
                              type: boolean
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - pdName
                        gitRepo:
                          type: object
                          properties:
                            directory:
                              type: string
                            repository:
                              type: string
                            revision:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - repository
                        glusterfs:
                          type: object
                          properties:
                            endpoints:
                              type: string
                            path:
                              type: string
                            readOnly:
                              type: boolean
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - endpoints
                          - path
                        hostPath:
                          type: object
                          properties:
                            path:
                              type: string
                            type:
                              type: string
                              enum:
                              - BlockDevice
                              - CharDevice
                              - Directory
                              - DirectoryOrCreate
                              - File
                              - FileOrCreate
                              - Socket
                              - ""
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - path
                        image:
                          type: object
                          properties:
                            pullPolicy:
                              type: string
                              enum:
                              - Always
                              - IfNotPresent
                              - Never
                              - ""
                            reference:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                        iscsi:
                          type: object
                          properties:
                            chapAuthDiscovery:
                              type: boolean
                            chapAuthSession:
                              type: boolean
                            fsType:
                              type: string
                            initiatorName:
                              type: string
                            iqn:
                              type: string
                            iscsiInterface:
                              type: string
                            lun:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            portals:
                              type: array
                              items:
                                type: string
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            targetPortal:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - iqn
                          - lun
                          - targetPortal
                        name:
                          type: string
                        nfs:
                          type: object
                          properties:
                            path:
                              type: string
                            readOnly:
                              type: boolean
                            server:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - path
                          - server
                        persistentVolumeClaim:
                          type: object
                          properties:
                            claimName:
                              type: string
                            readOnly:
                              type: boolean
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - claimName
                        photonPersistentDisk:
                          type: object
                          properties:
                            fsType:
                              type: string
                            pdID:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - pdID
                        portworxVolume:
                          type: object
                          properties:
                            fsType:
                              type: string
                            readOnly:
                              type: boolean
                            volumeID:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - volumeID
                        projected:
                          type: object
                          properties:
                            defaultMode:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            sources:
                              type: array
                              items:
                                type: object
                                properties:
                                  clusterTrustBundle:
                                    type: object
                                    properties:
                                      labelSelector:
                                        type: object
                                        properties:
                                          matchExpressions:
                                            type: array
                                            items:
                                              type: object
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                  enum:
                                                  - DoesNotExist
                                                  - Exists
                                                  - In
                                                  - NotIn
                                                values:
                                                  type: array
                                                  items:
                                                    type: string
                                              x-kubernetes-preserve-unknown-fields: true
                                              required:
                                              - key
                                              - operator
                                          matchLabels:
                                            type: object
                                            additionalProperties:
                                              type: string
                                              nullable: true
                                        x-kubernetes-preserve-unknown-fields: true
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                      path:
                                        type: string
                                      signerName:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - path
                                  configMap:
                                    type: object
                                    properties:
                                      items:
                                        type: array
                                        items:
                                          type: object
                                          properties:
                                            key:
                                              type: string
                                            mode:
                                              type: integer
                                              format: int32
                                              minimum: -2147483648
                                              maximum: 2147483647
                                            path:
                                              type: string
                                          x-kubernetes-preserve-unknown-fields: true
                                          required:
                                          - key
                                          - path
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                  downwardAPI:
                                    type: object
                                    properties:
                                      items:
                                        type: array
                                        items:
                                          type: object
                                          properties:
                                            fieldRef:
                                              type: object
                                              properties:
                                                apiVersion:
                                                  type: string
                                                fieldPath:
                                                  type: string
                                              x-kubernetes-preserve-unknown-fields: true
                                              required:
                                              - fieldPath
                                            mode:
                                              type: integer
                                              format: int32
                                              minimum: -2147483648
                                              maximum: 2147483647
                                            path:
                                              type: string
                                            resourceFieldRef:
                                              type: object
                                              properties:
                                                containerName:
                                                  type: string
                                                divisor:
                                                  x-kubernetes-int-or-string: true
                                                  pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                                                resource:
                                                  type: string
                                              x-kubernetes-preserve-unknown-fields: true
                                              required:
                                              - resource
                                          x-kubernetes-preserve-unknown-fields: true
                                          required:
                                          - path
                                    x-kubernetes-preserve-unknown-fields: true
                                  podCertificate:
                                    type: object
                                    properties:
                                      certificateChainPath:
                                        type: string
                                      credentialBundlePath:
                                        type: string
                                      keyPath:
                                        type: string
                                      keyType:
                                        type: string
                                      maxExpirationSeconds:
                                        type: integer
                                        format: int32
                                        minimum: -2147483648
                                        maximum: 2147483647
                                      signerName:
                                        type: string
                                      userAnnotations:
                                        type: object
                                        additionalProperties:
                                          type: string
                                          nullable: true
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - keyType
                                    - signerName
                                  secret:
                                    type: object
                                    properties:
                                      items:
                                        type: array
                                        items:
                                          type: object
                                          properties:
                                            key:
                                              type: string
                                            mode:
                                              type: integer
                                              format: int32
                                              minimum: -2147483648
                                              maximum: 2147483647
                                            path:
                                              type: string
                                          x-kubernetes-preserve-unknown-fields: true
                                          required:
                                          - key
                                          - path
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    x-kubernetes-preserve-unknown-fields: true
                                  serviceAccountToken:
                                    type: object
                                    properties:
                                      audience:
                                        type: string
                                      expirationSeconds:
                                        type: integer
                                        format: int64
                                      path:
                                        type: string
                                    x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - path
                                x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-preserve-unknown-fields: true
                        quobyte:
                          type: object
                          properties:
                            group:
                              type: string
                            readOnly:
                              type: boolean
                            registry:
                              type: string
                            tenant:
                              type: string
                            user:
                              type: string
                            volume:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - registry
                          - volume
                        rbd:
                          type: object
                          properties:
                            fsType:
                              type: string
                            image:
                              type: string
                            keyring:
                              type: string
                            monitors:
                              type: array
                              items:
                                type: string
                            pool:
                              type: string
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            user:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - image
                          - monitors
                        scaleIO:
                          type: object
                          properties:
                            fsType:
                              type: string
                            gateway:
                              type: string
                            protectionDomain:
                              type: string
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            sslEnabled:
                              type: boolean
                            storageMode:
                              type: string
                            storagePool:
                              type: string
                            system:
                              type: string
                            volumeName:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - gateway
                          - secretRef
                          - system
                        secret:
                          type: object
                          properties:
                            defaultMode:
                              type: integer
                              format: int32
                              minimum: -2147483648
                              maximum: 2147483647
                            items:
                              type: array
                              items:
                                type: object
                                properties:
                                  key:
                                    type: string
                                  mode:
                                    type: integer
                                    format: int32
                                    minimum: -2147483648
                                    maximum: 2147483647
                                  path:
                                    type: string
                                x-kubernetes-preserve-unknown-fields: true
                                required:
                                - key
                                - path
                            optional:
                              type: boolean
                            secretName:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                        storageos:
                          type: object
                          properties:
                            fsType:
                              type: string
                            readOnly:
                              type: boolean
                            secretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                              x-kubernetes-preserve-unknown-fields: true
                            volumeName:
                              type: string
                            volumeNamespace:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                        vsphereVolume:
                          type: object
                          properties:
                            fsType:
                              type: string
                            storagePolicyID:
                              type: string
                            storagePolicyName:
                              type: string
                            volumePath:
                              type: string
                          x-kubernetes-preserve-unknown-fields: true
                          required:
                          - volumePath
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                  plugins:
                    type: object
                    properties:
                      images:
                        type: array
                        items:
                          type: string
                  metrics:
                    type: object
                    properties:
                      provider:
                        type: string
                        enum:
                        - prometheus
                        - graphite
                        - statsd
                        - influxdb
                      host:
                        type: string
                      port:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65535
                      prefix:
                        type: string
                    x-kubernetes-validations:
                    - rule: "!has(self.provider) || !(self.provider in ['graphite'])"
                      message: "this component cannot send metrics to this provider: set provider to prometheus"
                    - rule: "!has(self.provider) || !(self.provider in ['statsd', 'influxdb']) || has(self.host) && self.host != ''"
                      message: host is required with this provider
                  controllerPodTemplate:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  segmentStorePodTemplate:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  controllerServiceAccountAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStoreServiceAccountAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                x-kubernetes-validations:
                - rule: "!has(self.longtermStorage) || !has(self.longtermStorage.s3) || (has(self.longtermStorage.s3.credentialsSecret) && self.longtermStorage.s3.credentialsSecret != '') || (has(self.longtermStorage.s3.role) && self.longtermStorage.s3.role != '') || (has(self.options) && 's3.connect.config.access.key' in self.options)"
                  message: "S3 storage requires credentials: set credentialsSecret or role"
                - rule: "has(self.metrics) || !has(self.options) || ['metrics.', 'controller.metrics.'].all(p, [p + 'enableStatistics' in self.options ? self.options[p + 'enableStatistics'] : p + 'statistics.enable' in self.options ? self.options[p + 'statistics.enable'] : 'false'].all(counts, !((counts).lowerAscii() in ['true', 'yes', '1'])) || ['prometheus.enable', 'influxDB.reporter.enable', 'enableInfluxDBReporter', 'statsD.reporter.enable', 'enableStatsDReporter'].exists(r, p + r in self.options && (self.options[p + r]).lowerAscii() in ['true', 'yes', '1']))"
                  message: "metrics are enabled (metrics.statistics.enable or controller.metrics.statistics.enable) but no reporter is: also set metrics.prometheus.enable or controller.metrics.prometheus.enable to \"true\""
              reservedPortList:
                type: array
                items:
                  type: string
                  pattern: ^0*([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$
            x-kubernetes-validations:
            - rule: "!has(self.version) || !self.version.matches('^v?0+\\\\.0*[0-9]\\\\.[0-9]')"
              message: "pravegagen's hardened mode requires Pravega 0.10.0 or later: upgrade the cluster first"
            - rule: "!(has(self.version) && self.version.matches('^v?0+\\\\.0*([0-9]|10)\\\\.[0-9]')) || !(has(self.pravega) && has(self.pravega.longtermStorage) && has(self.pravega.longtermStorage.s3))"
              message: "pravega.longtermStorage.s3 requires Pravega 0.11 or later: upgrade first, or choose another storage type"
            - rule: "!(has(self.version) && self.version.matches('^v?0+\\\\.0*([0-9]|1[0-2])\\\\.[0-9]')) || !(has(self.pravega) && has(self.pravega.longtermStorage) && has(self.pravega.longtermStorage.azure)) && !(has(self.pravega) && has(self.pravega.longtermStorage) && has(self.pravega.longtermStorage.gcp))"
              message: "pravega.longtermStorage.azure and gcp require Pravega 0.13 or later: upgrade first, or choose another storage type"
            - rule: "!(has(self.version) && self.version.matches('^v?0+\\\\.0*([0-9]|10)\\\\.[0-9]')) || !has(self.pravega) || !has(self.pravega.metrics) || has(self.pravega.metrics.provider) && !(self.pravega.metrics.provider in ['', 'prometheus'])"
              message: "Prometheus metrics require Pravega 0.11 or later: upgrade first, or choose another pravega.metrics.provider"
            - rule: "!(has(self.pravega) && has(self.pravega.options)) || !((('controller.auth.tlsEnabled' in self.pravega.options ? self.pravega.options['controller.auth.tlsEnabled'] : 'controller.security.tls.enable' in self.pravega.options ? self.pravega.options['controller.security.tls.enable'] : 'false')).lowerAscii() in ['true', 'yes', '1']) || 'controller.security.tls.server.certificate.location' in self.pravega.options || 'controller.auth.tlsCertFile' in self.pravega.options || (has(self.tls) && has(self.tls.static) && has(self.tls.static) && has(self.tls.static.controllerSecret) && self.tls.static.controllerSecret != '')"
              message: "TLS is enabled without a certificate, so the controllers would not start: set tls.static.controllerSecret"
            - rule: "!(has(self.pravega) && has(self.pravega.options)) || !((('pravegaservice.enableTls' in self.pravega.options ? self.pravega.options['pravegaservice.enableTls'] : 'pravegaservice.security.tls.enable' in self.pravega.options ? self.pravega.options['pravegaservice.security.tls.enable'] : 'false')).lowerAscii() in ['true', 'yes', '1']) || 'pravegaservice.security.tls.server.certificate.location' in self.pravega.options || 'pravegaservice.certFile' in self.pravega.options || (has(self.tls) && has(self.tls.static) && has(self.tls.static) && has(self.tls.static.segmentStoreSecret) && self.tls.static.segmentStoreSecret != '')"
              message: "TLS is enabled without a certificate, so the segment stores would not start: set tls.static.segmentStoreSecret"
            - rule: "!(has(self.tls) && has(self.tls.static) && has(self.tls.static.controllerSecret) && self.tls.static.controllerSecret != '') || !(has(self.pravega) && has(self.pravega.options)) || (('controller.auth.tlsEnabled' in self.pravega.options ? self.pravega.options['controller.auth.tlsEnabled'] : 'controller.security.tls.enable' in self.pravega.options ? self.pravega.options['controller.security.tls.enable'] : 'true')).lowerAscii() in ['true', 'yes', '1']"
              message: "tls.static.controllerSecret is set, but the option controller.security.tls.enable disables TLS: remove one of them"
            - rule: "!(has(self.tls) && has(self.tls.static) && has(self.tls.static.segmentStoreSecret) && self.tls.static.segmentStoreSecret != '') || !(has(self.pravega) && has(self.pravega.options)) || (('pravegaservice.enableTls' in self.pravega.options ? self.pravega.options['pravegaservice.enableTls'] : 'pravegaservice.security.tls.enable' in self.pravega.options ? self.pravega.options['pravegaservice.security.tls.enable'] : 'true')).lowerAscii() in ['true', 'yes', '1']"
              message: "tls.static.segmentStoreSecret is set, but the option pravegaservice.security.tls.enable disables TLS: remove one of them"
            - rule: "!(has(self.tls) && has(self.tls.static) && has(self.tls.static) && has(self.tls.static.controllerSecret) && self.tls.static.controllerSecret != '') || has(self.tls.static) && has(self.tls.static.segmentStoreSecret) && self.tls.static.segmentStoreSecret != '' || has(self.pravega) && has(self.pravega.options) && 'controller.segmentstore.connect.channel.tls' in self.pravega.options"
              message: "clients that use TLS for the controllers also use it for the segment stores: also set tls.static.segmentStoreSecret"
            - rule: "!(has(self.authentication) && has(self.authentication.enabled) && self.authentication.enabled) || !(has(self.pravega) && has(self.pravega.options)) || ['controller.security.auth.delegationToken.signingKey.basis', 'controller.security.auth.token.signingKey.basis', 'controller.auth.tokenSigningKey', 'autoScale.security.auth.token.signingKey.basis', 'autoScale.tokenSigningKey'].all(k, !(k in self.pravega.options) || self.pravega.options[k] != 'secret')"
              message: "the signing key \"secret\" is publicly known: remove the options that set it, and set authentication.controllerTokenSecret and segmentStoreTokenSecret to a Secret with a random key"
            - rule: "!(has(self.authentication) && has(self.authentication.enabled) && self.authentication.enabled) || has(self.authentication) && has(self.authentication.controllerTokenSecret) && self.authentication.controllerTokenSecret != '' || has(self.pravega) && has(self.pravega.options) && 'controller.security.auth.delegationToken.signingKey.basis' in self.pravega.options"
              message: "authentication requires a Secret with the token signing key: set authentication.controllerTokenSecret"
            - rule: "!(has(self.authentication) && has(self.authentication.enabled) && self.authentication.enabled) || has(self.authentication) && has(self.authentication.segmentStoreTokenSecret) && self.authentication.segmentStoreTokenSecret != '' || has(self.pravega) && has(self.pravega.options) && 'autoScale.security.auth.token.signingKey.basis' in self.pravega.options"
              message: "authentication requires a Secret with the token signing key: set authentication.segmentStoreTokenSecret"
            - rule: "!(has(self.externalAccess) && has(self.externalAccess.enabled) && self.externalAccess.enabled) || (has(self.pravega) && has(self.pravega.segmentStoreExtServiceType) && self.pravega.segmentStoreExtServiceType != '' ? self.pravega.segmentStoreExtServiceType : has(self.externalAccess) && has(self.externalAccess.type) && self.externalAccess.type != '' ? self.externalAccess.type : 'LoadBalancer') in ['LoadBalancer', 'NodePort']"
              message: the segment store Service type must be LoadBalancer or NodePort
            - rule: "!(has(self.externalAccess) && has(self.externalAccess.enabled) && self.externalAccess.enabled) || (has(self.pravega) && has(self.pravega.controllerExtServiceType) && self.pravega.controllerExtServiceType != '' ? self.pravega.controllerExtServiceType : has(self.externalAccess) && has(self.externalAccess.type) && self.externalAccess.type != '' ? self.externalAccess.type : 'LoadBalancer') in ['LoadBalancer', 'NodePort', 'ClusterIP']"
              message: the controller Service type must be LoadBalancer, NodePort or ClusterIP
            - rule: "!(has(self.externalAccess) && has(self.externalAccess.enabled) && self.externalAccess.enabled) || (has(self.pravega) && has(self.pravega.segmentStoreExtServiceType) && self.pravega.segmentStoreExtServiceType != '' ? self.pravega.segmentStoreExtServiceType : has(self.externalAccess) && has(self.externalAccess.type) && self.externalAccess.type != '' ? self.externalAccess.type : '') != 'NodePort' || !(has(self.externalAccess) && has(self.externalAccess.domainName) && self.externalAccess.domainName != '')"
              message: "a DNS name cannot be used with NodePort: remove externalAccess.domainName, or use LoadBalancer"
            - rule: "!(has(self.externalAccess) && has(self.externalAccess.enabled) && self.externalAccess.enabled) || (has(self.pravega) && has(self.pravega.segmentStoreExtServiceType) && self.pravega.segmentStoreExtServiceType != '' ? self.pravega.segmentStoreExtServiceType : has(self.externalAccess) && has(self.externalAccess.type) && self.externalAccess.type != '' ? self.externalAccess.type : '') != 'NodePort' || !has(self.pravega) || !has(self.pravega.segmentStoreSvcAnnotations) || !('external-dns.alpha.kubernetes.io/hostname' in self.pravega.segmentStoreSvcAnnotations)"
              message: "a DNS name cannot be used with NodePort: remove the external-dns hostname annotation from segmentStoreSvcAnnotations, or use LoadBalancer"
            - rule: "!(has(self.pravega) && has(self.pravega.options) && 'pravegaservice.storage.layout' in self.pravega.options) || self.pravega.options['pravegaservice.storage.layout'] != 'ROLLING_STORAGE' || has(self.version) && self.version.matches('^v?0+\\\\.0*([0-9]|1[0-2])\\\\.[0-9]') && !(has(self.pravega) && has(self.pravega.longtermStorage) && has(self.pravega.longtermStorage.s3))"
              message: "this Pravega version does not support ROLLING_STORAGE with this storage type: remove pravegaservice.storage.layout for a new cluster; a cluster that already has data in this layout cannot be upgraded beyond 0.12"
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
              pravegagen:
                type: object
                x-kubernetes-preserve-unknown-fields: true
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
                    lastUpdateTime:
                      type: string
                    lastTransitionTime:
                      type: string
                maxItems: 32
              currentVersion:
                type: string
              targetVersion:
                type: string
              replicas:
                type: integer
                format: int32
              readyReplicas:
                type: integer
                format: int32
              members:
                type: object
                properties:
                  ready:
                    type: array
                    items:
                      type: string
                  unready:
                    type: array
                    items:
                      type: string
              currentReplicas:
                type: integer
                format: int32
              versionHistory:
                type: array
                items:
                  type: string
        x-kubernetes-validations:
        - rule: "!has(self.spec) || !has(oldSelf.spec) || !has(self.spec.version) || !has(oldSelf.spec.version) || has(oldSelf.status) && has(oldSelf.status.currentVersion) && self.spec.version == oldSelf.status.currentVersion || !self.spec.version.matches('^v?[0-9]+\\\\.[0-9]+\\\\.[0-9]+') || !oldSelf.spec.version.matches('^v?[0-9]+\\\\.[0-9]+\\\\.[0-9]+') || [self.spec.version.find('[0-9]+\\\\.[0-9]+\\\\.[0-9]+').split('.').map(n, int(n))].all(new, [oldSelf.spec.version.find('[0-9]+\\\\.[0-9]+\\\\.[0-9]+').split('.').map(n, int(n))].all(old, new[0] > old[0] || new[0] == old[0] && (new[1] > old[1] || new[1] == old[1] && new[2] >= old[2]))) || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: downgrades are not supported, because an older version might not read data written by a newer one
          fieldPath: .spec.version
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'azure.container' in self.spec.pravega.options ? self.spec.pravega.options['azure.container'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'azure.container' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['azure.container'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option azure.container cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/' : 'azure.prefix' in self.spec.pravega.options ? self.spec.pravega.options['azure.prefix'] : '/') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/' : 'azure.prefix' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['azure.prefix'] : '/') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option azure.prefix cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'bookkeeper.bkPass' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.bkPass'] : 'bookkeeper.connect.security.auth.pwd' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.connect.security.auth.pwd'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'bookkeeper.bkPass' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.bkPass'] : 'bookkeeper.connect.security.auth.pwd' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.connect.security.auth.pwd'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option bookkeeper.connect.security.auth.pwd cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'bookkeeper.bkLedgerPath' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.bkLedgerPath'] : 'bookkeeper.ledger.path' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.ledger.path'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'bookkeeper.bkLedgerPath' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.bkLedgerPath'] : 'bookkeeper.ledger.path' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.ledger.path'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option bookkeeper.ledger.path cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '2' : 'bookkeeper.zkHierarchyDepth' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.zkHierarchyDepth'] : 'bookkeeper.zk.metadata.hierarchy.depth' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.zk.metadata.hierarchy.depth'] : '2') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '2' : 'bookkeeper.zkHierarchyDepth' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.zkHierarchyDepth'] : 'bookkeeper.zk.metadata.hierarchy.depth' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.zk.metadata.hierarchy.depth'] : '2') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option bookkeeper.zk.metadata.hierarchy.depth cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/segmentstore/containers' : 'bookkeeper.zkMetadataPath' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.zkMetadataPath'] : 'bookkeeper.zk.metadata.path' in self.spec.pravega.options ? self.spec.pravega.options['bookkeeper.zk.metadata.path'] : '/segmentstore/containers') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/segmentstore/containers' : 'bookkeeper.zkMetadataPath' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.zkMetadataPath'] : 'bookkeeper.zk.metadata.path' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['bookkeeper.zk.metadata.path'] : '/segmentstore/containers') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option bookkeeper.zk.metadata.path cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? 'pravega-cluster' : 'controller.service.cluster' in self.spec.pravega.options ? self.spec.pravega.options['controller.service.cluster'] : 'controller.cluster.name' in self.spec.pravega.options ? self.spec.pravega.options['controller.cluster.name'] : 'pravega-cluster') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? 'pravega-cluster' : 'controller.service.cluster' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.service.cluster'] : 'controller.cluster.name' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.cluster.name'] : 'pravega-cluster') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option controller.cluster.name cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '4' : 'controller.containerCount' in self.spec.pravega.options ? self.spec.pravega.options['controller.containerCount'] : 'controller.container.count' in self.spec.pravega.options ? self.spec.pravega.options['controller.container.count'] : '4') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '4' : 'controller.containerCount' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.containerCount'] : 'controller.container.count' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.container.count'] : '4') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option controller.container.count cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? 'true' : 'controller.usePravegaTables' in self.spec.pravega.options ? self.spec.pravega.options['controller.usePravegaTables'] : 'controller.pravegaTables.enable' in self.spec.pravega.options ? self.spec.pravega.options['controller.pravegaTables.enable'] : 'true') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? 'true' : 'controller.usePravegaTables' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.usePravegaTables'] : 'controller.pravegaTables.enable' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.pravegaTables.enable'] : 'true') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option controller.pravegaTables.enable cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '1' : 'controller.retention.bucketCount' in self.spec.pravega.options ? self.spec.pravega.options['controller.retention.bucketCount'] : 'controller.retention.bucket.count' in self.spec.pravega.options ? self.spec.pravega.options['controller.retention.bucket.count'] : '1') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '1' : 'controller.retention.bucketCount' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.retention.bucketCount'] : 'controller.retention.bucket.count' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.retention.bucket.count'] : '1') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option controller.retention.bucket.count cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '100' : 'controller.watermarking.bucketCount' in self.spec.pravega.options ? self.spec.pravega.options['controller.watermarking.bucketCount'] : 'controller.watermarking.bucket.count' in self.spec.pravega.options ? self.spec.pravega.options['controller.watermarking.bucket.count'] : '100') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '100' : 'controller.watermarking.bucketCount' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.watermarking.bucketCount'] : 'controller.watermarking.bucket.count' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['controller.watermarking.bucket.count'] : '100') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option controller.watermarking.bucket.count cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'extendeds3.bucket' in self.spec.pravega.options ? self.spec.pravega.options['extendeds3.bucket'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'extendeds3.bucket' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['extendeds3.bucket'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option extendeds3.bucket cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/' : 'extendeds3.prefix' in self.spec.pravega.options ? self.spec.pravega.options['extendeds3.prefix'] : '/') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/' : 'extendeds3.prefix' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['extendeds3.prefix'] : '/') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option extendeds3.prefix cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/fs/' : 'filesystem.root' in self.spec.pravega.options ? self.spec.pravega.options['filesystem.root'] : '/fs/') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/fs/' : 'filesystem.root' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['filesystem.root'] : '/fs/') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option filesystem.root cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'gcp.bucket' in self.spec.pravega.options ? self.spec.pravega.options['gcp.bucket'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'gcp.bucket' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['gcp.bucket'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option gcp.bucket cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/' : 'gcp.prefix' in self.spec.pravega.options ? self.spec.pravega.options['gcp.prefix'] : '/') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/' : 'gcp.prefix' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['gcp.prefix'] : '/') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option gcp.prefix cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 'hdfs.hdfsRoot' in self.spec.pravega.options ? self.spec.pravega.options['hdfs.hdfsRoot'] : 'hdfs.root' in self.spec.pravega.options ? self.spec.pravega.options['hdfs.root'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 'hdfs.hdfsRoot' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['hdfs.hdfsRoot'] : 'hdfs.root' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['hdfs.root'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option hdfs.root cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '4' : 'pravegaservice.containerCount' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.containerCount'] : 'pravegaservice.container.count' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.container.count'] : '4') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '4' : 'pravegaservice.containerCount' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.containerCount'] : 'pravegaservice.container.count' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.container.count'] : '4') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option pravegaservice.container.count cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? 'BOOKKEEPER' : 'pravegaservice.dataLogImplementation' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.dataLogImplementation'] : 'pravegaservice.dataLog.impl.name' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.dataLog.impl.name'] : 'BOOKKEEPER') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? 'BOOKKEEPER' : 'pravegaservice.dataLogImplementation' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.dataLogImplementation'] : 'pravegaservice.dataLog.impl.name' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.dataLog.impl.name'] : 'BOOKKEEPER') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option pravegaservice.dataLog.impl.name cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? 'HDFS' : 'pravegaservice.storageImplementation' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.storageImplementation'] : 'pravegaservice.storage.impl.name' in self.spec.pravega.options ? self.spec.pravega.options['pravegaservice.storage.impl.name'] : 'HDFS') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? 'HDFS' : 'pravegaservice.storageImplementation' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.storageImplementation'] : 'pravegaservice.storage.impl.name' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['pravegaservice.storage.impl.name'] : 'HDFS') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option pravegaservice.storage.impl.name cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '' : 's3.bucket' in self.spec.pravega.options ? self.spec.pravega.options['s3.bucket'] : '') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '' : 's3.bucket' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['s3.bucket'] : '') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option s3.bucket cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? '/' : 's3.prefix' in self.spec.pravega.options ? self.spec.pravega.options['s3.prefix'] : '/') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? '/' : 's3.prefix' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['s3.prefix'] : '/') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option s3.prefix cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
        - rule: "(!(has(self.spec) && has(self.spec.pravega) && has(self.spec.pravega.options)) ? 'false' : 'storageextra.storageNoOpMode' in self.spec.pravega.options ? self.spec.pravega.options['storageextra.storageNoOpMode'] : 'storageextra.noOp.mode.enable' in self.spec.pravega.options ? self.spec.pravega.options['storageextra.noOp.mode.enable'] : 'false') == (!(has(oldSelf.spec) && has(oldSelf.spec.pravega) && has(oldSelf.spec.pravega.options)) ? 'false' : 'storageextra.storageNoOpMode' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['storageextra.storageNoOpMode'] : 'storageextra.noOp.mode.enable' in oldSelf.spec.pravega.options ? oldSelf.spec.pravega.options['storageextra.noOp.mode.enable'] : 'false') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option storageextra.noOp.mode.enable cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.pravega.options
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Version
      type: string
      jsonPath: .status.currentVersion
    - name: Desired Version
      type: string
      jsonPath: .spec.version
    - name: Desired Members
      type: integer
      jsonPath: .status.replicas
    - name: Ready Members
      type: integer
      jsonPath: .status.readyReplicas
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
  - name: v1alpha1
    served: false
    storage: false
    deprecated: true
    deprecationWarning: this API version is deprecated; convert the resource with pravegagen convert
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              zookeeperUri:
                type: string
              externalAccess:
                type: object
                properties:
                  enabled:
                    type: boolean
                    default: false
                  type:
                    type: string
                  domainName:
                    type: string
                    pattern: ^\s*([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*\.?)?\s*$
              tls:
                type: object
                properties:
                  static:
                    type: object
                    properties:
                      controllerSecret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      segmentStoreSecret:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      caBundle:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              authentication:
                type: object
                properties:
                  enabled:
                    type: boolean
                    default: false
                  passwordAuthSecret:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              version:
                type: string
                pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                maxLength: 256
                default: 0.4.0
              bookkeeper:
                type: object
                properties:
                  image:
                    type: object
                    properties:
                      repository:
                        type: string
                        pattern: ^([^{]*/)?[^/:@{]*$
                      tag:
                        type: string
                        pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                        maxLength: 256
                      pullPolicy:
                        type: string
                        enum:
                        - Always
                        - IfNotPresent
                        - Never
                        - ""
                        default: Always
                      imageSpec:
                        type: object
                        properties:
                          repository:
                            type: string
                            pattern: ^([^{]*/)?[^/:@{]*$
                          tag:
                            type: string
                            pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                            maxLength: 256
                          pullPolicy:
                            type: string
                            enum:
                            - Always
                            - IfNotPresent
                            - Never
                            - ""
                            default: Always
                  replicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 10000
                    default: 3
                  storage:
                    type: object
                    properties:
                      ledgerVolumeClaimTemplate:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      journalVolumeClaimTemplate:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      indexVolumeClaimTemplate:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                  autoRecovery:
                    type: boolean
                    default: true
                  serviceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  resources:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  options:
                    type: object
                    additionalProperties:
                      type: string
                  bookkeeperJVMOptions:
                    type: object
                    properties:
                      memoryOpts:
                        type: array
                        items:
                          type: string
                      gcOpts:
                        type: array
                        items:
                          type: string
                      gcLoggingOpts:
                        type: array
                        items:
                          type: string
                      extraOpts:
                        type: array
                        items:
                          type: string
              pravega:
                type: object
                properties:
                  controllerReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 10000
                    default: 1
                  segmentStoreReplicas:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 10000
                    default: 1
                  debugLogging:
                    type: boolean
                    default: false
                  image:
                    type: object
                    properties:
                      repository:
                        type: string
                        pattern: ^([^{]*/)?[^/:@{]*$
                      tag:
                        type: string
                        pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                        maxLength: 256
                      pullPolicy:
                        type: string
                        enum:
                        - Always
                        - IfNotPresent
                        - Never
                        - ""
                        default: Always
                      imageSpec:
                        type: object
                        properties:
                          repository:
                            type: string
                            pattern: ^([^{]*/)?[^/:@{]*$
                          tag:
                            type: string
                            pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                            maxLength: 256
                          pullPolicy:
                            type: string
                            enum:
                            - Always
                            - IfNotPresent
                            - Never
                            - ""
                            default: Always
                  options:
                    type: object
                    additionalProperties:
                      type: string
                  controllerjvmOptions:
                    type: array
                    items:
                      type: string
                      pattern: ^(-XX:([-+]|[^=]*=)|[^-]|-[^X]|-X[^X]|-XX[^:])|^(-|-X|-XX)?$
                  segmentStoreJVMOptions:
                    type: array
                    items:
                      type: string
                      pattern: ^(-XX:([-+]|[^=]*=)|[^-]|-[^X]|-X[^X]|-XX[^:])|^(-|-X|-XX)?$
                  cacheVolumeClaimTemplate:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  tier2:
                    type: object
                    properties:
                      filesystem:
                        type: object
                        properties:
                          persistentVolumeClaim:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      ecs:
                        type: object
                        properties:
                          configUri:
                            type: string
                          bucket:
                            type: string
                          prefix:
                            type: string
                          credentials:
                            type: string
                            pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      hdfs:
                        type: object
                        properties:
                          uri:
                            type: string
                          root:
                            type: string
                          replicationFactor:
                            type: integer
                            format: int32
                            minimum: -2147483648
                            maximum: 2147483647
                  controllerServiceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  segmentStoreServiceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  controllerResources:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  segmentStoreResources:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  controllerExtServiceType:
                    type: string
                  controllerSvcAnnotations:
                    type: object
                    additionalProperties:
                      type: string
                  segmentStoreExtServiceType:
                    type: string
                  segmentStoreSvcAnnotations:
                    type: object
                    additionalProperties:
                      type: string
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
              pravegagen:
                type: object
                x-kubernetes-preserve-unknown-fields: true
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
                    lastUpdateTime:
                      type: string
                    lastTransitionTime:
                      type: string
                maxItems: 32
              currentVersion:
                type: string
              targetVersion:
                type: string
              replicas:
                type: integer
                format: int32
              readyReplicas:
                type: integer
                format: int32
              members:
                type: object
                properties:
                  ready:
                    type: array
                    items:
                      type: string
                  unready:
                    type: array
                    items:
                      type: string
              currentReplicas:
                type: integer
                format: int32
              versionHistory:
                type: array
                items:
                  type: string
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Version
      type: string
      jsonPath: .status.currentVersion
    - name: Desired Version
      type: string
      jsonPath: .spec.version
    - name: Desired Members
      type: integer
      jsonPath: .status.replicas
    - name: Ready Members
      type: integer
      jsonPath: .status.readyReplicas
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
