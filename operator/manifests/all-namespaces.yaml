# Generated from the Helm chart. Create the namespace and apply operator/chart/crds first.
---
# Source: pravegagen-operator/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pravegagen-operator
  namespace: "pravegagen-operator"
---
# Source: pravegagen-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pravegagen-operator.pravegagen-operator
rules:
- {"apiGroups":[""],"resources":["configmaps","persistentvolumeclaims","secrets","serviceaccounts","services"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":[""],"resources":["pods/exec"],"verbs":["create","get"]}
- {"apiGroups":[""],"resources":["events"],"verbs":["create","patch"]}
- {"apiGroups":[""],"resources":["pods"],"verbs":["delete","get","list","patch","watch"]}
- {"apiGroups":[""],"resources":["namespaces","pods/log"],"verbs":["get"]}
- {"apiGroups":["apps"],"resources":["deployments","statefulsets"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["autoscaling"],"resources":["horizontalpodautoscalers"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["batch"],"resources":["jobs"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["bookkeeper.pravega.io"],"resources":["bookkeeperclusters"],"verbs":["get","list","patch","watch"]}
- {"apiGroups":["bookkeeper.pravega.io"],"resources":["bookkeeperclusters/status"],"verbs":["patch"]}
- {"apiGroups":["bookkeeper.pravega.io"],"resources":["bookkeeperclusters/finalizers"],"verbs":["update"]}
- {"apiGroups":["cert-manager.io"],"resources":["certificates","issuers"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["monitoring.coreos.com"],"resources":["podmonitors","prometheusrules"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["networking.k8s.io"],"resources":["networkpolicies"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["policy"],"resources":["poddisruptionbudgets"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["pravega.pravega.io"],"resources":["pravegaclusters"],"verbs":["get","list","patch","watch"]}
- {"apiGroups":["pravega.pravega.io"],"resources":["pravegaclusters/status"],"verbs":["patch"]}
- {"apiGroups":["pravega.pravega.io"],"resources":["pravegaclusters/finalizers"],"verbs":["update"]}
- {"apiGroups":["pravegagen.io"],"resources":["renderconfigs"],"verbs":["get","list","watch"]}
- {"apiGroups":["rbac.authorization.k8s.io"],"resources":["rolebindings","roles"],"verbs":["create","delete","get","list","patch","watch"]}
- {"apiGroups":["zookeeper.pravega.io"],"resources":["zookeeperclusters"],"verbs":["get","list","patch","watch"]}
- {"apiGroups":["zookeeper.pravega.io"],"resources":["zookeeperclusters/status"],"verbs":["patch"]}
- {"apiGroups":["zookeeper.pravega.io"],"resources":["zookeeperclusters/finalizers"],"verbs":["update"]}
- {"apiGroups":[""],"resources":["persistentvolumes"],"verbs":["create","delete","get","patch"]}
- {"apiGroups":[""],"resources":["nodes"],"verbs":["get"]}
- {"apiGroups":["apps"],"resources":["deployments"],"verbs":["list"]}
- {"apiGroups":["rbac.authorization.k8s.io"],"resources":["clusterrolebindings","clusterroles"],"verbs":["create","delete","get","patch"]}
---
# Source: pravegagen-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pravegagen-operator.pravegagen-operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pravegagen-operator.pravegagen-operator}
subjects:
- {kind: ServiceAccount, name: pravegagen-operator, namespace: "pravegagen-operator"}

---
# Source: pravegagen-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pravegagen-operator-leader-election
  namespace: "pravegagen-operator"
rules:
- {"apiGroups":["coordination.k8s.io"],"resources":["leases"],"verbs":["get","create","update"]}
- {"apiGroups":[""],"resources":["events"],"verbs":["create","patch"]}
---
# Source: pravegagen-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pravegagen-operator-leader-election
  namespace: "pravegagen-operator"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pravegagen-operator-leader-election}
subjects:
- {kind: ServiceAccount, name: pravegagen-operator, namespace: "pravegagen-operator"}
---
# Source: pravegagen-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pravegagen-operator
  namespace: "pravegagen-operator"
  labels: &labels
    app.kubernetes.io/name: pravegagen-operator
    app.kubernetes.io/instance: "pravegagen-operator"
spec:
  replicas: 1
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: pravegagen-operator
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: operator
        image: "pravegagen-operator:0.4.0"
        imagePullPolicy: IfNotPresent
        args:
        - --leader-election-namespace=pravegagen-operator
        - --leader-election-id=pravegagen-operator
        - --metrics-bind-address=:8080
        - --health-probe-bind-address=:8081
        - --memory-limit=128
        env:
        - {name: WATCH_NAMESPACE, value: ""}
        ports:
        - {name: metrics, containerPort: 8080}
        - {name: health, containerPort: 8081}
        # The operator compiles its WebAssembly module before it answers.
        startupProbe:
          httpGet: {path: /healthz, port: health}
          periodSeconds: 2
          failureThreshold: 150
        livenessProbe:
          httpGet: {path: /healthz, port: health}
          timeoutSeconds: 10
        readinessProbe:
          httpGet: {path: /readyz, port: health}
          timeoutSeconds: 10
        resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"192Mi"}}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
