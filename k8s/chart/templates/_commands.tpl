{{/*
Variables with which the command line logs in as admin.
The password is optional, because the first hook runs also before the install.
*/}}
{{- define "gofka.login" -}}
{{ if include "gofka.clientTlsSecret" . }}
- {name: GOFKA_TLS_CA, value: /etc/gofka/tls/ca.crt}
{{- end }}
{{- if .Values.logins.enabled }}
- {name: GOFKA_USER, value: admin}
- {name: GOFKA_PASSWORD, valueFrom: {secretKeyRef: {name: {{ include "gofka.secret" . | quote }}, key: admin-password, optional: true}}}
- {name: GOFKA_REGISTRY_LOGIN, value: "true"}
{{- end }}
{{- end -}}

{{/* A container that runs the command line, up to its list of mounts. Takes the root, and further variables. */}}
{{- define "gofka.commandContainer" -}}
{{- $variables := rest . -}}
{{- with first . -}}
{{ include "gofka.container" . }}
env:
  - {name: GOFKA_BOOTSTRAP, value: "{{ include "gofka.host" . }}:9092"}
  {{- include "gofka.login" . | indent 2 }}
  {{- range $variables }}
  - {{ toJson . }}
  {{- end }}
resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 384Mi}
{{ include "gofka.commandMounts" . }}
{{- end -}}
{{- end -}}

{{- define "gofka.commandMounts" -}}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- if include "gofka.clientTlsSecret" . }}
  - {name: ca, mountPath: /etc/gofka/tls, readOnly: true}
  {{- end }}
{{- end -}}

{{/* The labels and annotations of such a container's pod. Takes the root, a suffix of the name, and the chart's annotations. */}}
{{- define "gofka.commandMetadata" -}}
{{- $hooks := (index . 0).Values.hooks | default dict -}}
labels: {{ merge (include "gofka.labels" . | fromYaml) ($hooks.labels | default dict) | toJson }}
{{- with merge (index . 2) ($hooks.annotations | default dict) }}
annotations: {{ toJson . }}
{{- end }}
{{- end -}}

{{/* The pod of such a container, up to its list of volumes. It gets the CA, but not the nodes' key. */}}
{{- define "gofka.commandPod" -}}
{{ include "gofka.pod" (list . .Values.brokers) }}
restartPolicy: Never
volumes:
  - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
  {{- with include "gofka.clientTlsSecret" . }}
  - {name: ca, secret: {secretName: {{ quote . }}, optional: true, items: [{key: ca.crt, path: ca.crt}]}}
  {{- end }}
{{- end -}}
