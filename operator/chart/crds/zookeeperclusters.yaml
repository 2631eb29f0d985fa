apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperclusters.zookeeper.pravega.io
spec:
  group: zookeeper.pravega.io
  names:
    kind: ZookeeperCluster
    listKind: ZookeeperClusterList
    plural: zookeeperclusters
    singular: zookeepercluster
    shortNames:
    - zk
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
              image:
                type: object
                properties:
                  repository:
                    type: string
                    pattern: ^([^{]*/)?[^/:@{]*$
                    default: pravega/zookeeper
                  tag:
                    type: string
                    pattern: ^([A-Za-z0-9_][-A-Za-z0-9._]{0,127}(@[^@]*)?)?$
                    maxLength: 256
                  pullPolicy:
                    type: string
                    enum:
                    - Always
                    - Never
                    - IfNotPresent
                  distribution:
                    type: string
                    enum:
                    - pravega
                    - official
                  version:
                    type: string
              labels:
                type: object
                additionalProperties:
                  type: string
              replicas:
                type: integer
                format: int32
                minimum: 1
                maximum: 255
                default: 3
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
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                  nodeSelector:
                    type: object
                    additionalProperties:
                      type: string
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
                  topologySpreadConstraints:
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
                        maxSkew:
                          type: integer
                          format: int32
                          minimum: -2147483648
                          maximum: 2147483647
                        minDomains:
                          type: integer
                          format: int32
                          minimum: -2147483648
                          maximum: 2147483647
                        nodeAffinityPolicy:
                          type: string
                          enum:
                          - Honor
                          - Ignore
                        nodeTaintsPolicy:
                          type: string
                          enum:
                          - Honor
                          - Ignore
                        topologyKey:
                          type: string
                        whenUnsatisfiable:
                          type: string
                          enum:
                          - DoNotSchedule
                          - ScheduleAnyway
                      x-kubernetes-preserve-unknown-fields: true
                      required:
                      - maxSkew
                      - topologyKey
                      - whenUnsatisfiable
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
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                  securityContext:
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
                  terminationGracePeriodSeconds:
                    type: integer
                    format: int64
                    minimum: 0
                  serviceAccountName:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  imagePullSecrets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                      x-kubernetes-preserve-unknown-fields: true
                  createServiceAccount:
                    type: boolean
                  serviceAccountAnnotations:
                    type: object
                    additionalProperties:
                      type: string
              adminServerService:
                type: object
                properties:
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                  external:
                    type: boolean
                    default: false
              clientService:
                type: object
                properties:
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                  type:
                    type: string
                    enum:
                    - ClusterIP
                    - NodePort
                    - LoadBalancer
              triggerRollingRestart:
                type: boolean
                default: false
              headlessService:
                type: object
                properties:
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
              storageType:
                type: string
              persistence:
                type: object
                properties:
                  reclaimPolicy:
                    type: string
                    enum:
                    - Delete
                    - Retain
                    default: Retain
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
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                  dataLogVolumeClaimTemplate:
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
              ephemeral:
                type: object
                properties:
                  emptydirvolumesource:
                    type: object
                    properties:
                      medium:
                        type: string
                      sizeLimit:
                        x-kubernetes-int-or-string: true
                        pattern: ^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$
                    x-kubernetes-preserve-unknown-fields: true
              config:
                type: object
                properties:
                  initLimit:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 10
                  tickTime:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 107374182
                    default: 2000
                  syncLimit:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 2
                  globalOutstandingLimit:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 1000
                  preAllocSize:
                    type: integer
                    format: int64
                    minimum: 0
                    default: 65536
                  snapCount:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 10000
                  commitLogCount:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 500
                  snapSizeLimitInKb:
                    type: integer
                    format: int64
                    minimum: 0
                    default: 4194304
                  maxCnxns:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 0
                  maxClientCnxns:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 60
                  minSessionTimeout:
                    type: integer
                    format: int64
                    minimum: -1
                    maximum: 2147483647
                  maxSessionTimeout:
                    type: integer
                    format: int64
                    minimum: -1
                    maximum: 2147483647
                  autoPurgeSnapRetainCount:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 3
                  autoPurgePurgeInterval:
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 2147483647
                    default: 1
                  quorumListenOnAllIPs:
                    type: boolean
                    default: false
                  additionalConfig:
                    type: object
                    additionalProperties:
                      type: string
                    x-kubernetes-validations:
                    - rule: "['connection_throttle_tokens' in self ? self['connection_throttle_tokens'] : '0'].all(v0, ['connection_throttle_global_session_weight' in self ? self['connection_throttle_global_session_weight'] : '3'].all(v1, ['connection_throttle_weight_enabled' in self ? self['connection_throttle_weight_enabled'] : 'false'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !((v2.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1'])) || (double(v0) * double(v1) <= 2147483647.0))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy connection_throttle_tokens * connection_throttle_global_session_weight <= 2147483647
                    - rule: "['connection_throttle_tokens' in self ? self['connection_throttle_tokens'] : '0'].all(v0, ['connection_throttle_local_session_weight' in self ? self['connection_throttle_local_session_weight'] : '1'].all(v1, ['connection_throttle_weight_enabled' in self ? self['connection_throttle_weight_enabled'] : 'false'].all(v2, !v0.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !v1.matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || !((v2.lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1'])) || (double(v0) * double(v1) <= 2147483647.0))))"
                      message: the server would not start, because the options (or their defaults) do not satisfy connection_throttle_tokens * connection_throttle_local_session_weight <= 2147483647
                  fourLetterWords:
                    type: array
                    items:
                      type: string
                x-kubernetes-validations:
                - rule: "!has(self.initLimit) || self.initLimit != 0"
                  message: "initLimit must not be 0: remove it to use the default"
                - rule: "!has(self.tickTime) || self.tickTime != 0"
                  message: "tickTime must not be 0: remove it to use the default"
                - rule: "!has(self.syncLimit) || self.syncLimit != 0"
                  message: "syncLimit must not be 0: remove it to use the default"
              domainName:
                type: string
                pattern: ^\s*([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*\.?)?\s*$
              kubernetesClusterDomain:
                type: string
                pattern: ^\s*([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*\.?)?\s*$
              containers:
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
              volumes:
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
              maxUnavailableReplicas:
                type: integer
                format: int32
                minimum: 0
                maximum: 2147483647
                default: 1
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
                  quorum:
                    type: string
                    enum:
                    - plain
                    - accept
                    - prefer
                    - require
                required:
                - secretName
              externalAccess:
                type: string
                enum:
                - NodePort
                - LoadBalancer
              networkPolicyPeers:
                type: array
                items:
                  type: object
                  properties:
                    podSelector:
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
                    ipBlock:
                      type: object
                      properties:
                        cidr:
                          type: string
                        except:
                          type: array
                          items:
                            type: string
                      required:
                      - cidr
              podTemplate:
                type: object
                x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - rule: "!has(self.tls) || !has(self.config) || !has(self.config.additionalConfig) || ['client.portUnification', 'portUnification', 'serverCnxnFactory', 'ssl.clientAuth', 'ssl.keyStore.location', 'ssl.keyStore.password', 'ssl.quorum.hostnameVerification', 'ssl.quorum.keyStore.location', 'ssl.quorum.keyStore.password', 'ssl.quorum.trustStore.location', 'ssl.quorum.trustStore.password', 'ssl.trustStore.location', 'ssl.trustStore.password', 'sslQuorum', 'sslQuorumReloadCertFiles'].all(k, !(k in self.config.additionalConfig))"
              message: "the TLS settings are generated from spec.tls: remove them from additionalConfig"
            - rule: "(has(self.replicas) ? self.replicas : 3) < 2 || !has(self.persistence) || !has(self.persistence.spec) || !has(self.persistence.spec.volumeName)"
              message: "only one pod can bind to a named volume: remove volumeName from spec"
            - rule: "(has(self.replicas) ? self.replicas : 3) < 2 || !has(self.persistence) || !has(self.persistence.dataLogVolumeClaimTemplate) || !has(self.persistence.dataLogVolumeClaimTemplate.volumeName)"
              message: "only one pod can bind to a named volume: remove volumeName from dataLogVolumeClaimTemplate"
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
              internalClientEndpoint:
                type: string
              externalClientEndpoint:
                type: string
              metaRootCreated:
                type: boolean
        x-kubernetes-validations:
        - rule: "!has(self.spec) || !has(oldSelf.spec) || !has(self.spec.image) || !has(oldSelf.spec.image) || !has(self.spec.image.tag) || !has(oldSelf.spec.image.tag) || has(oldSelf.status) && has(oldSelf.status.currentVersion) && self.spec.image.tag == oldSelf.status.currentVersion || !self.spec.image.tag.matches('^v?[0-9]+\\\\.[0-9]+\\\\.[0-9]+') || !oldSelf.spec.image.tag.matches('^v?[0-9]+\\\\.[0-9]+\\\\.[0-9]+') || [self.spec.image.tag.find('[0-9]+\\\\.[0-9]+\\\\.[0-9]+').split('.').map(n, int(n))].all(new, [oldSelf.spec.image.tag.find('[0-9]+\\\\.[0-9]+\\\\.[0-9]+').split('.').map(n, int(n))].all(old, new[0] > old[0] || new[0] == old[0] && (new[1] > old[1] || new[1] == old[1] && new[2] >= old[2]))) || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: downgrades are not supported, because an older version might not read data written by a newer one
          fieldPath: .spec.image.tag
        - rule: "[[self, oldSelf].map(s, has(s.spec) && has(s.spec.replicas) ? s.spec.replicas : 3)].all(n, n[0] >= n[1] || (n[0] >= 3 || n[1] < 3) && 2 * n[0] > n[1]) || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: to preserve the quorum, each scale-down must keep at least 3 ZooKeeper servers and more than half of the current number
          fieldPath: .spec.replicas
        - rule: "[[self, oldSelf].map(s, !has(s.spec) || !has(s.spec.tls) ? 0 : !has(s.spec.tls.quorum) ? 3 : s.spec.tls.quorum == 'plain' ? 0 : s.spec.tls.quorum == 'accept' ? 1 : s.spec.tls.quorum == 'prefer' ? 2 : 3)].all(n, n[0] - n[1] <= 1 && n[1] - n[0] <= 1) || has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
          message: tls.quorum must change one step at a time (plain, accept, prefer, require); otherwise the ZooKeeper servers cannot communicate during the rolling restart
          fieldPath: .spec.tls.quorum
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
    additionalPrinterColumns:
    - name: Replicas
      type: integer
      jsonPath: .spec.replicas
    - name: Ready Replicas
      type: integer
      jsonPath: .status.readyReplicas
    - name: Version
      type: string
      jsonPath: .status.currentVersion
    - name: Desired Version
      type: string
      jsonPath: .spec.image.tag
    - name: Internal Endpoint
      type: string
      jsonPath: .status.internalClientEndpoint
    - name: External Endpoint
      type: string
      jsonPath: .status.externalClientEndpoint
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
