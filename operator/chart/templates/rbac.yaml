{{- $rules := .Files.Get "rules.yaml" | fromYaml }}
{{- $election := list (dict "apiGroups" (list "coordination.k8s.io") "resources" (list "leases") "verbs" (list "get" "create" "update")) (dict "apiGroups" (list "") "resources" (list "events") "verbs" (list "create" "patch")) }}
{{- $roles := list (dict "kind" "Role" "name" (printf "%s-leader-election" .Release.Name) "namespace" .Release.Namespace "rules" $election) }}
{{- $clusterRole := dict "kind" "ClusterRole" "name" (printf "%s.%s" .Release.Name .Release.Namespace) }}
{{- range .Values.watchNamespaces }}
{{- $roles = append $roles (dict "kind" "Role" "name" $clusterRole.name "namespace" . "rules" $rules.namespaced) }}
{{- end }}
{{- if not .Values.watchNamespaces }}
{{- $roles = append $roles (set $clusterRole "rules" (concat $rules.namespaced $rules.clusterWide)) }}
{{- else if .Values.clusterWideAccess }}
{{- $roles = append $roles (set $clusterRole "rules" $rules.clusterWide) }}
{{- end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace | quote }}
{{- range $roles }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ .kind }}
metadata:
  name: {{ .name }}
  {{- with .namespace }}
  namespace: {{ quote . }}
  {{- end }}
rules:
{{- range .rules }}
- {{ toJson . }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ .kind }}Binding
metadata:
  name: {{ .name }}
  {{- with .namespace }}
  namespace: {{ quote . }}
  {{- end }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ .kind }}, name: {{ .name }}}
subjects:
- {kind: ServiceAccount, name: {{ $.Release.Name }}, namespace: {{ $.Release.Namespace | quote }}}
{{- end }}
