apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: &labels
    app.kubernetes.io/name: pravegagen-operator
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      {{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
      {{- with index $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      containers:
      - name: operator
        image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion | toString) | quote }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
        - --leader-election-namespace={{ .Release.Namespace }}
        - --leader-election-id={{ .Release.Name }}
        - --metrics-bind-address=:8080
        - --health-probe-bind-address=:8081
        - --memory-limit={{ .Values.memoryLimit }}
        {{- with .Values.upstreamNamespaces }}
        - {{ join "," . | printf "--upstream-namespaces=%s" | quote }}
        {{- end }}
        env:
        - {name: WATCH_NAMESPACE, value: {{ join "," .Values.watchNamespaces | quote }}}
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
        resources: {{ toJson .Values.resources }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
