apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: streamingplatforms.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: StreamingPlatform, plural: streamingplatforms}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Phase, type: string, jsonPath: .status.phase}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [team]
              properties:
                team: {type: string, description: The team that operates the deployment.}
                bookies: {type: integer, minimum: 4, default: 4}
            status:
              type: object
              properties:
                phase: {type: string}
                message: {type: string}
