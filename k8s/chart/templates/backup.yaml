{{- /* With --reuse-values, the defaults of a newer chart are missing, so dig supplies them. */}}
{{- $backup := .Values.backup | default dict }}
{{- $bucket := $backup.bucket | default dict }}
{{- if or $bucket.name $backup.claim }}
{{- $name := include "gofka.name" . }}
{{- $location := print "/backup/" $name }}
{{- $options := list (print "--keep=" (dig "keep" "7d" $backup)) }}
{{- if $bucket.name }}
  {{- $location = printf "s3://%s/%s" $bucket.name (dig "prefix" "" $bucket) }}
  {{- range $key, $value := pick $bucket "region" "endpoint" | merge (dict "credentials" (ternary "aws" "environment" (empty $bucket.secret))) }}
    {{- if $value }}{{ $options = append $options (printf "--bucket-setting=gofka.remote.%s=%s" $key $value) }}{{ end }}
  {{- end }}
{{- end }}
# Each Job is one round, and succeeds only if its point is complete and not archived.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "gofka.metadata" (list . "-backup") | nindent 2 }}
spec:
  schedule: {{ dig "schedule" "*/15 * * * *" $backup | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        metadata:
          {{- include "gofka.commandMetadata" (list . ".backup" dict) | nindent 10 }}
        spec:
          # The nodes' account may have a role for the bucket.
          serviceAccountName: {{ $name }}
          automountServiceAccountToken: false
          containers:
            - name: backup
              {{- include "gofka.container" . | nindent 14 }}
              args:
                {{- range concat (list "backup" "run" $location) $options ($backup.options | default list) }}
                - {{ include "gofka.literal" . }}
                {{- end }}
              env:
                - {name: GOFKA_BOOTSTRAP, value: "{{ include "gofka.host" . }}:9092"}
                # The default resources leave room for this heap.
                - {name: GOFKA_OPTS, value: "-Xmx256m -XX:TieredStopAtLevel=4"}
                {{- include "gofka.login" . | indent 16 }}
                {{- with $bucket.secret }}
                - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: access-key-id}}}
                - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: secret-access-key}}}
                {{- end }}
              resources: {{ $backup.resources | default (dict "requests" (dict "cpu" "100m" "memory" "640Mi") "limits" (dict "memory" "640Mi")) | toJson }}
              {{- include "gofka.commandMounts" . | nindent 14 }}
                {{- if $backup.claim }}
                - {name: backup, mountPath: /backup}
                {{- end }}
          {{- include "gofka.commandPod" . | nindent 10 }}
            {{- with $backup.claim }}
            - {name: backup, persistentVolumeClaim: {claimName: {{ quote . }}}}
            {{- end }}
{{- if or .Values.monitoring.podMonitor .Values.monitoring.rules }}
{{- $hours := dig "maxAgeHours" 2 $backup | int }}
{{- $job := printf "{namespace=%q, cronjob=%q}" .Release.Namespace (print $name "-backup") }}
---
# Kubernetes keeps the time of the last success, and kube-state-metrics tells it to Prometheus.
# Until the first success, the CronJob's age counts. Without both metrics, the alert fires.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}-backup
  namespace: {{ quote .Release.Namespace }}
  labels: {{ merge (dict) .Values.monitoring.labels (include "gofka.labels" (list . "") | fromYaml) | toJson }}
spec:
  groups:
    - name: gofka-backup-job
      rules:
        - alert: GofkaBackupOld
          expr: >-
            time() - (max(kube_cronjob_status_last_successful_time{{ $job }})
            or max(kube_cronjob_created{{ $job }}) or vector(0)) > {{ $hours }} * 3600
          for: 10m
          labels: {severity: warning, namespace: {{ quote .Release.Namespace }}, cronjob: {{ $name }}-backup}
          annotations:
            summary: No complete backup of {{ .Release.Namespace }}/{{ $name }} is known from the last {{ $hours }} h.
            description: The logs of the Jobs of {{ $name }}-backup say why. Jobs also fail while the bucket has archived the packs. If they succeed, Prometheus lacks kube-state-metrics.
{{- end }}
{{- end }}
