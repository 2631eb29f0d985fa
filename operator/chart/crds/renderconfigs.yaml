apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: renderconfigs.pravegagen.io
spec:
  group: pravegagen.io
  names:
    kind: RenderConfig
    listKind: RenderConfigList
    plural: renderconfigs
    singular: renderconfig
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
          spec:
            type: object
            properties:
              mode:
                type: string
                enum:
                - hardened
                - operator
              kubernetesVersion:
                type: string
              kubernetesCluster:
                type: string
              clusterDomain:
                type: string
                pattern: ^\s*([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*\.?)?\s*$
              namespace:
                type: string
                pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              commonLabels:
                type: object
                nullable: true
                additionalProperties:
                  type: string
              commonAnnotations:
                type: object
                nullable: true
                additionalProperties:
                  type: string
              ownerReferences:
                type: boolean
              owner:
                type: object
                properties:
                  apiVersion:
                    type: string
                  kind:
                    type: string
                  name:
                    type: string
                  uid:
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - uid
              nodes:
                type: integer
                format: int32
                minimum: 1
                maximum: 2147483647
              zones:
                type: array
                items:
                  type: string
              minDomains:
                type: integer
                format: int32
                minimum: 1
                maximum: 2147483647
              ipFamilies:
                type: array
                items:
                  type: string
              images:
                type: object
                properties:
                  registry:
                    type: string
                  pullSecrets:
                    type: array
                    items:
                      type: string
                  digests:
                    type: object
                    nullable: true
                    additionalProperties:
                      type: string
              podSecurity:
                type: string
                enum:
                - restricted
                - baseline
                - privileged
              fixedUsers:
                type: boolean
              readOnlyRootFilesystem:
                type: boolean
              jobs:
                type: object
                properties:
                  podLabels:
                    type: object
                    nullable: true
                    additionalProperties:
                      type: string
                  podAnnotations:
                    type: object
                    nullable: true
                    additionalProperties:
                      type: string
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
              networkPolicy:
                type: object
                properties:
                  enabled:
                    type: boolean
                  apiServer:
                    type: array
                    items:
                      type: string
                  clients:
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
                  metrics:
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
                  mesh:
                    type: string
                    enum:
                    - istio
                    - linkerd
                  nodes:
                    type: array
                    items:
                      type: string
              monitoring:
                type: object
                properties:
                  podMonitor:
                    type: boolean
                  rules:
                    type: boolean
                  dashboard:
                    type: boolean
                  labels:
                    type: object
                    nullable: true
                    additionalProperties:
                      type: string
              autoscaling:
                type: object
                properties:
                  controller:
                    type: object
                    properties:
                      min:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      max:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      cpu:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                    required:
                    - min
                    - max
                  segmentStore:
                    type: object
                    properties:
                      min:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      max:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      cpu:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 100
                    required:
                    - min
                    - max
                  bookie:
                    type: object
                    properties:
                      min:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      max:
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                      writeRate:
                        type: string
                        pattern: (^\s*[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?\s*$)|^$|\$\{|\{\{
                      scaleDown:
                        type: boolean
                    required:
                    - min
                    - max
                    - writeRate
              certManager:
                type: object
                properties:
                  issuerRef:
                    type: object
                    properties:
                      name:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      kind:
                        type: string
                      group:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                    required:
                    - name
                  keyStorePassword:
                    type: object
                    properties:
                      secretName:
                        type: string
                        pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                      key:
                        type: string
                        pattern: ^([-_a-zA-Z0-9]|\.[-_a-zA-Z0-9])[-._a-zA-Z0-9]{0,251}$
                    required:
                    - secretName
                required:
                - keyStorePassword
              priorityClasses:
                type: object
                properties:
                  controller:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  segmentStore:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  bookie:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
                  zookeeper:
                    type: string
                    pattern: ^\s*([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?\s*$
              for:
                type: string
                enum:
                - kubectl
                - server-side
                - argocd
                - flux
                - kpt
                - helm
                - applyset
                - terraform
                - pulumi
              compat:
                type: string
                enum:
                - "0.1"
              overlays:
                type: array
                items:
                  type: string
              assert:
                type: object
                properties:
                  survives:
                    type: object
                    properties:
                      bookies:
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 2147483647
                      nodes:
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 2147483647
                      zones:
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 2147483647
                      zookeeperMembers:
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 2147483647
                      writes:
                        type: boolean
              lint:
                type: object
                properties:
                  waivers:
                    type: array
                    items:
                      type: object
                      properties:
                        check:
                          type: string
                        object:
                          type: string
                        reason:
                          type: string
                      required:
                      - check
                      - reason
