apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gofka.metadata" (list . "-settings") | nindent 2 }}
data:
  gofka.yaml: |
    {{- include "gofka.settingsFile" . | nindent 4 }}
---
{{ include "gofka.nodes" (list . "brokers") }}
{{- if .Values.controllers.separate }}
---
{{ include "gofka.nodes" (list . "controllers") }}
{{- end }}
