apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bookkeeperclusters.bookkeeper.pravega.io
spec:
  group: bookkeeper.pravega.io
  names:
    kind: BookkeeperCluster
    listKind: BookkeeperClusterList
    plural: bookkeeperclusters
    singular: bookkeepercluster
    shortNames:
    - bk
    categories:
    - pravega
  scope: Namespaced
  versions:
  - name: v1alpha1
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
              image:
                type: object
                properties:
                  imageSpec:
                    type: object
                    properties:
                      repository:
                        type: string
                        pattern: ^([^{]*/)?[^/:@{]*$
                        default: pravega/bookkeeper
                      tag:
                        type: string
                      pullPolicy:
                        type: string
                        enum:
                        - Always
                        - Never
                        - IfNotPresent
                    required:
                    - repository
              replicas:
                type: integer
                format: int32
                minimum: 1
                maximum: 10000
              maxUnavailableBookkeeperReplicas:
                type: integer
                format: int32
                minimum: 0
                maximum: 2147483647
                default: 1
              storage:
                type: object
                properties:
                  ledgerVolumeClaimTemplate:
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
                    x-kubernetes-validations:
                    - rule: "!has(self.accessModes) || self.accessModes.size() > 0"
                      message: "a PersistentVolumeClaim requires at least one access mode: set accessModes to [ReadWriteOnce]"
                  journalVolumeClaimTemplate:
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
                    x-kubernetes-validations:
                    - rule: "!has(self.accessModes) || self.accessModes.size() > 0"
                      message: "a PersistentVolumeClaim requires at least one access mode: set accessModes to [ReadWriteOnce]"
                  indexVolumeClaimTemplate:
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
                    x-kubernetes-validations:
                    - rule: "!has(self.accessModes) || self.accessModes.size() > 0"
                      message: "a PersistentVolumeClaim requires at least one access mode: set accessModes to [ReadWriteOnce]"
                  layout:
                    type: string
                    enum:
                    - perDirectory
                    - shared
              autoRecovery:
                type: boolean
                default: true
              serviceAccountName:
                type: string
                pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              serviceAccountAnnotations:
                type: object
                additionalProperties:
                  type: string
              probes:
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
              options:
                type: object
                additionalProperties:
                  type: string
                x-kubernetes-validations:
                - rule: "['journalDirectories', 'ledgerDirectories', 'indexDirectories'].all(k, !(k in self) || self[k].matches('^/[^,]*(,/[^,]*)*$'))"
                  message: each path in journalDirectories, ledgerDirectories and indexDirectories must start with /, with no space after a comma
                - rule: "!('indexDirectories' in self) || self['indexDirectories'] == '/bk/index'"
                  message: "the bookie index cannot be moved from /bk/index: remove indexDirectories"
                - rule: (!('httpServerEnabled' in self) || (self['httpServerEnabled']).lowerAscii() in ['true', 'yes', '1']) && (!('httpServerPort' in self) || self['httpServerPort'].trim() == '8080')
                  message: "the probes need the HTTP server on port 8080: remove httpServerEnabled and httpServerPort"
                - rule: "['byteBufAllocatorSizeMin' in self ? self['byteBufAllocatorSizeMin'] : '65536'].all(v0, ['byteBufAllocatorSizeInitial' in self ? self['byteBufAllocatorSizeInitial'] : '65536'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy byteBufAllocatorSizeMin <= byteBufAllocatorSizeInitial
                - rule: "['byteBufAllocatorSizeInitial' in self ? self['byteBufAllocatorSizeInitial'] : '65536'].all(v0, ['byteBufAllocatorSizeMax' in self ? self['byteBufAllocatorSizeMax'] : '1048576'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy byteBufAllocatorSizeInitial <= byteBufAllocatorSizeMax
                - rule: "['diskUsageWarnThreshold' in self ? self['diskUsageWarnThreshold'] : '0.9'].all(v0, ['diskUsageThreshold' in self ? self['diskUsageThreshold'] : '0.95'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy diskUsageWarnThreshold <= diskUsageThreshold
                - rule: "['entryLogPerLedgerCounterLimitsMultFactor' in self ? self['entryLogPerLedgerCounterLimitsMultFactor'] : '10'].all(v0, ['entrylogMapAccessExpiryTimeInSeconds' in self ? self['entrylogMapAccessExpiryTimeInSeconds'] : '300'].all(v1, ['entryLogPerLedgerEnabled' in self ? self['entryLogPerLedgerEnabled'] : 'false'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !((v2.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1'])) || (double(v0) * double(v1) <= 2147483647.0))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy entryLogPerLedgerCounterLimitsMultFactor * entrylogMapAccessExpiryTimeInSeconds <= 2147483647
                - rule: "['entryLogPerLedgerCounterLimitsMultFactor' in self ? self['entryLogPerLedgerCounterLimitsMultFactor'] : '10'].all(v0, ['maximumNumberOfActiveEntryLogs' in self ? self['maximumNumberOfActiveEntryLogs'] : '500'].all(v1, ['entryLogPerLedgerEnabled' in self ? self['entryLogPerLedgerEnabled'] : 'false'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !((v2.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1'])) || (double(v0) * double(v1) <= 2147483647.0))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy entryLogPerLedgerCounterLimitsMultFactor * maximumNumberOfActiveEntryLogs <= 2147483647
                - rule: "['entryLogPerLedgerEnabled' in self ? self['entryLogPerLedgerEnabled'] : 'false'].all(v0, ['useTransactionalCompaction' in self ? self['useTransactionalCompaction'] : 'false'].all(v1, (! ( (v0.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1']) && (v1.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1']) ))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy not (entryLogPerLedgerEnabled and useTransactionalCompaction)
                - rule: "['fileInfoFormatVersionToWrite' in self ? self['fileInfoFormatVersionToWrite'] : '1'].all(v0, ['journalFormatVersionToWrite' in self ? self['journalFormatVersionToWrite'] : '6'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (( double(v0) >= 1.0 ) == ( double(v1) >= 6.0 ))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy (fileInfoFormatVersionToWrite >= 1) == (journalFormatVersionToWrite >= 6)
                - rule: "['readOnlyModeEnabled' in self ? self['readOnlyModeEnabled'] : 'true'].all(v0, ['forceReadOnlyBookie' in self ? self['forceReadOnlyBookie'] : 'false'].all(v1, ((v0.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1']) || ! (v1.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1']))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy readOnlyModeEnabled or not forceReadOnlyBookie
                - rule: "['journalAlignmentSize' in self ? self['journalAlignmentSize'] : '512'].all(v0, ['journalPreAllocSizeMB' in self ? self['journalPreAllocSizeMB'] : '16'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) <= double(v1) * 1048576.0)))"
                  message: the server would not start, because the options (or their defaults) do not satisfy journalAlignmentSize <= journalPreAllocSizeMB * 1048576
                - rule: "['majorCompactionInterval' in self ? self['majorCompactionInterval'] : ''].all(v0, ['gcWaitTime' in self ? self['gcWaitTime'] : ''].all(v1, ['majorCompactionThreshold' in self ? self['majorCompactionThreshold'] : '0.8'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v2.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !(double(v0) > 0.0 && double(v2) > 0.0) || (double(v0) * 1000.0 >= double(v1)))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy majorCompactionInterval * 1000 >= gcWaitTime
                - rule: "['minorCompactionInterval' in self ? self['minorCompactionInterval'] : ''].all(v0, ['gcWaitTime' in self ? self['gcWaitTime'] : ''].all(v1, ['minorCompactionThreshold' in self ? self['minorCompactionThreshold'] : '0.2'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v2.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !(double(v0) > 0.0 && double(v2) > 0.0) || (double(v0) * 1000.0 >= double(v1)))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy minorCompactionInterval * 1000 >= gcWaitTime
                - rule: "['minorCompactionInterval' in self ? self['minorCompactionInterval'] : ''].all(v0, ['majorCompactionInterval' in self ? self['majorCompactionInterval'] : ''].all(v1, ['minorCompactionThreshold' in self ? self['minorCompactionThreshold'] : '0.2'].all(v2, ['majorCompactionThreshold' in self ? self['majorCompactionThreshold'] : '0.8'].all(v3, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v2.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v3.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !(double(v0) > 0.0 && double(v2) > 0.0 && double(v1) > 0.0 && double(v3) > 0.0 && double(v0) + double(v1) <= 9223372036854775.0) || (double(v0) < double(v1))))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy minorCompactionInterval < majorCompactionInterval
                - rule: "['minorCompactionThreshold' in self ? self['minorCompactionThreshold'] : '0.2'].all(v0, ['majorCompactionThreshold' in self ? self['majorCompactionThreshold'] : '0.8'].all(v1, ['minorCompactionInterval' in self ? self['minorCompactionInterval'] : '3600'].all(v2, ['majorCompactionInterval' in self ? self['majorCompactionInterval'] : '86400'].all(v3, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v2.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v3.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !(double(v2) > 0.0 && double(v0) > 0.0 && double(v3) > 0.0 && double(v1) > 0.0 && double(v2) + double(v3) <= 9223372036854775.0) || (double(v0) < double(v1))))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy minorCompactionThreshold < majorCompactionThreshold
                - rule: "['requestTimerTickDurationMs' in self ? self['requestTimerTickDurationMs'] : '10'].all(v0, ['requestTimerNumTicks' in self ? self['requestTimerNumTicks'] : '1024'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) * double(v1) < 9000000000000.0)))"
                  message: the server would not start, because the options (or their defaults) do not satisfy requestTimerTickDurationMs * requestTimerNumTicks < 9000000000000
                - rule: "['skipListArenaChunkSize' in self ? self['skipListArenaChunkSize'] : '4194304'].all(v0, ['skipListArenaMaxAllocSize' in self ? self['skipListArenaMaxAllocSize'] : '131072'].all(v1, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || (double(v0) >= double(v1))))"
                  message: the server would not start, because the options (or their defaults) do not satisfy skipListArenaChunkSize >= skipListArenaMaxAllocSize
              jvmOptions:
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
              envVars:
                type: string
                pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              version:
                type: string
                pattern: ^(v?[0-9]+\.[0-9]+\.[0-9]+[^{]*)?$
                maxLength: 256
              blockOwnerDeletion:
                type: boolean
                default: true
              affinity:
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
              labels:
                type: object
                additionalProperties:
                  type: string
              annotations:
                type: object
                additionalProperties:
                  type: string
              initContainers:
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
              headlessSvcNameSuffix:
                type: string
                pattern: ^\s*([-a-z0-9]*[a-z0-9](\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                default: bookie-headless
              runAsPrivilegedUser:
                type: boolean
              tolerations:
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
              upgradeTimeout:
                type: integer
                format: int32
                minimum: 0
                maximum: 2147483647
                default: 10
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
                - rule: "!has(self.provider) || !(self.provider in ['statsd', 'influxdb'])"
                  message: "this component cannot send metrics to this provider: set provider to prometheus"
                - rule: "!has(self.provider) || !(self.provider in ['graphite']) || has(self.host) && self.host != ''"
                  message: host is required with this provider
              tls:
                type: object
                properties:
                  secretName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  keyStoreKey:
                    type: string
                    pattern: ^([-_a-zA-Z0-9]|\.[-_a-zA-Z0-9])[-._a-zA-Z0-9]{0,251}$
                  trustStoreKey:
                    type: string
                    pattern: ^([-_a-zA-Z0-9]|\.[-_a-zA-Z0-9])[-._a-zA-Z0-9]{0,251}$
                  passwordKey:
                    type: string
                    pattern: ^([-_a-zA-Z0-9]|\.[-_a-zA-Z0-9])[-._a-zA-Z0-9]{0,251}$
                required:
                - secretName
              rackAwareness:
                type: object
                properties:
                  zones:
                    type: array
                    items:
                      type: string
                    x-kubernetes-list-type: set
                required:
                - zones
                x-kubernetes-validations:
                - rule: self.zones.size() >= 2
                  message: "rack awareness requires at least two zones: list more zones, or remove rackAwareness"
              podTemplate:
                type: object
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - rule: "!has(self.version) || !self.version.matches('^v?0+\\\\.0*[0-6]\\\\.[0-9]')"
              message: "pravegagen's hardened mode requires pravega/bookkeeper 0.7.0 or later: upgrade the bookies first"
            - rule: "!has(self.image) || !has(self.image.imageSpec) || !has(self.image.imageSpec.repository) || !self.image.imageSpec.repository.endsWith('apache/bookkeeper') || (has(self.version) && self.version.matches('^(4\\\\.(1[7-9]|[2-9][0-9])|[5-9])\\\\.'))"
              message: "pravegagen's hardened mode requires apache/bookkeeper 4.17.0 or later: set version to the BookKeeper version"
            - rule: "!has(self.tls) || !has(self.options) || !('tlsProviderFactoryClass' in self.options)"
              message: "tlsProviderFactoryClass is generated from spec.tls: remove it from options"
            - rule: "!has(self.tls) || !has(self.options) || !('tlsClientAuthentication' in self.options) || !((self.options['tlsClientAuthentication']).lowerAscii() in ['true', 'yes', '1'])"
              message: "segment stores present no client certificate, so every bookie would reject them: remove tlsClientAuthentication"
            - rule: "(has(self.replicas) ? self.replicas : 4) < 2 || !has(self.storage) || !has(self.storage.ledgerVolumeClaimTemplate) || !has(self.storage.ledgerVolumeClaimTemplate.volumeName)"
              message: "only one pod can bind to a named volume: remove volumeName from ledgerVolumeClaimTemplate"
            - rule: "(has(self.replicas) ? self.replicas : 4) < 2 || !has(self.storage) || !has(self.storage.journalVolumeClaimTemplate) || !has(self.storage.journalVolumeClaimTemplate.volumeName)"
              message: "only one pod can bind to a named volume: remove volumeName from journalVolumeClaimTemplate"
            - rule: "(has(self.replicas) ? self.replicas : 4) < 2 || !has(self.storage) || !has(self.storage.indexVolumeClaimTemplate) || !has(self.storage.indexVolumeClaimTemplate.volumeName)"
              message: "only one pod can bind to a named volume: remove volumeName from indexVolumeClaimTemplate"
            - rule: "!has(self.rackAwareness) || (has(self.replicas) ? self.replicas : 4) >= self.rackAwareness.zones.size()"
              message: "each zone needs at least one bookie: increase replicas, or list fewer zones"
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
        - rule: "(!(has(self.spec) && has(self.spec.options)) ? '/bk/index' : 'indexDirectories' in self.spec.options ? self.spec.options['indexDirectories'] : '/bk/index') == (!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? '/bk/index' : 'indexDirectories' in oldSelf.spec.options ? oldSelf.spec.options['indexDirectories'] : '/bk/index') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option indexDirectories cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.options
        - rule: "(!(has(self.spec) && has(self.spec.options)) ? '/bk/journal' : 'journalDirectories' in self.spec.options ? self.spec.options['journalDirectories'] : '/bk/journal') == (!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? '/bk/journal' : 'journalDirectories' in oldSelf.spec.options ? oldSelf.spec.options['journalDirectories'] : '/bk/journal') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option journalDirectories cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.options
        - rule: "(!(has(self.spec) && has(self.spec.options)) ? '/bk/ledgers' : 'ledgerDirectories' in self.spec.options ? self.spec.options['ledgerDirectories'] : '/bk/ledgers') == (!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? '/bk/ledgers' : 'ledgerDirectories' in oldSelf.spec.options ? oldSelf.spec.options['ledgerDirectories'] : '/bk/ledgers') || (!(has(self.spec) && has(self.spec.options)) ? '/bk/ledgers' : 'ledgerDirectories' in self.spec.options ? self.spec.options['ledgerDirectories'] : '/bk/ledgers').startsWith((!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? '/bk/ledgers' : 'ledgerDirectories' in oldSelf.spec.options ? oldSelf.spec.options['ledgerDirectories'] : '/bk/ledgers') + ',') && !((!(has(self.spec) && has(self.spec.options)) ? 'org.apache.bookkeeper.bookie.SortedLedgerStorage' : 'ledgerStorageClass' in self.spec.options ? self.spec.options['ledgerStorageClass'] : 'org.apache.bookkeeper.bookie.SortedLedgerStorage') == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option ledgerDirectories can only be changed by appending directories (and not at all with DbLedgerStorage), because existing data depends on it
          fieldPath: .spec.options
        - rule: "(!(has(self.spec) && has(self.spec.options)) ? 'org.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory' : 'ledgerManagerFactoryClass' in self.spec.options ? self.spec.options['ledgerManagerFactoryClass'] : 'org.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory') == (!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? 'org.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory' : 'ledgerManagerFactoryClass' in oldSelf.spec.options ? oldSelf.spec.options['ledgerManagerFactoryClass'] : 'org.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option ledgerManagerFactoryClass cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.options
        - rule: "((!(has(self.spec) && has(self.spec.options)) ? 'org.apache.bookkeeper.bookie.SortedLedgerStorage' : 'ledgerStorageClass' in self.spec.options ? self.spec.options['ledgerStorageClass'] : 'org.apache.bookkeeper.bookie.SortedLedgerStorage') == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage') == ((!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? 'org.apache.bookkeeper.bookie.SortedLedgerStorage' : 'ledgerStorageClass' in oldSelf.spec.options ? oldSelf.spec.options['ledgerStorageClass'] : 'org.apache.bookkeeper.bookie.SortedLedgerStorage') == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option ledgerStorageClass cannot be changed to or from DbLedgerStorage, because existing data depends on it
          fieldPath: .spec.options
        - rule: "(!(has(self.spec) && has(self.spec.options)) ? 'true' : 'useHostNameAsBookieID' in self.spec.options ? self.spec.options['useHostNameAsBookieID'] : 'true') == (!(has(oldSelf.spec) && has(oldSelf.spec.options)) ? 'true' : 'useHostNameAsBookieID' in oldSelf.spec.options ? oldSelf.spec.options['useHostNameAsBookieID'] : 'true') || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: the option useHostNameAsBookieID cannot be changed after the cluster is created, because existing data depends on it
          fieldPath: .spec.options
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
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
