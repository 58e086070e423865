{{- $name := include "gofka.name" . -}}
{{- $hasNodePorts := eq .Values.external.type "NodePort" -}}
# What the nodes' init container may do.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gofka.metadata" (list . "") | nindent 2 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- if or $hasNodePorts (not .Values.existingSecret) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "gofka.metadata" (list . "") | nindent 2 }}
rules:
  {{- if not .Values.existingSecret }}
  - {apiGroups: [""], resources: [secrets], resourceNames: [{{ include "gofka.secret" . }}], verbs: [get, patch]}
  {{- end }}
  {{- if $hasNodePorts }}
  - {apiGroups: [""], resources: [services], verbs: [get]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "gofka.metadata" (list . "") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}
{{- if .Values.racks.nodeLabel }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "gofka.clusterWideName" . }}
  labels:
    {{- include "gofka.labels" (list . "") | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "gofka.clusterWideName" . }}
  labels:
    {{- include "gofka.labels" (list . "") | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ include "gofka.clusterWideName" . }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}
