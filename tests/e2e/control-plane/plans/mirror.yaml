# Rewrites the image and the resources of each workload, as Kyverno and GKE Autopilot do, in namespaces with the label mirror=true.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: mirror}
spec:
  reinvocationPolicy: Never
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector: {matchLabels: {mirror: "true"}}
    resourceRules:
    - {apiGroups: [apps, batch], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [statefulsets, deployments, jobs]}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "replace", path: "/spec/template/spec/containers/0/image",
                   value: "mirror.example.com/" + object.spec.template.spec.containers[0].image.replace("mirror.example.com/", "")},
         JSONPatch{op: "add", path: "/spec/template/spec/containers/0/resources/requests/cpu", value: "25m"},
         JSONPatch{op: "add", path: "/spec/template/spec/containers/0/resources/requests/ephemeral-storage", value: "1Gi"}]
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: {name: mirror}
spec: {policyName: mirror}
