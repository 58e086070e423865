{{- $name := include "gofka.name" . }}
{{- $count := int .Values.brokers.count }}
{{- $file := include "gofka.clusterFile" (list . (list "topics" "groups" "users" "user-groups" "acls" "quotas" "schemas")) }}
{{- /* --delete also removes settings of listed topics and newer versions of listed subjects, so its file has neither. */}}
{{- $owned := include "gofka.clusterFile" (list . (append (keys .Values.owns) "owns")) }}
{{- $before := "pre-install,pre-upgrade,pre-rollback" }}
{{- $after := "post-install,post-upgrade,post-rollback" }}
{{- /* The hooks bring their own account, because the first Job runs also before the install. */}}
{{- $account := dict "helm.sh/hook" (print $before "," $after) "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $revision := print "revision-" .Release.Revision }}
{{- $isUpgrade := dict "name" "HELM_UPGRADE" "valueFrom" (dict "configMapKeyRef" (dict "name" (print $name "-hooks") "key" $revision "optional" true)) }}
{{- $retention := dict "name" "CHART_RETENTION" "value" (include "gofka.retention" .) }}
# A rollback runs the Jobs of the former revision as they were rendered, and creates no such ConfigMap.
# The key names the revision, because a failed upgrade can leave its ConfigMap behind.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gofka.metadata" (list . "-hooks") | nindent 2 }}
  annotations: {{ merge (dict "helm.sh/hook" "pre-install,pre-upgrade,post-install,post-upgrade") $account | toJson }}
data:
  {{ $revision }}: "true"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gofka.metadata" (list . "-hooks") | nindent 2 }}
  annotations: {{ toJson $account }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "gofka.metadata" (list . "-hooks") | nindent 2 }}
  annotations: {{ toJson $account }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get, patch]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-quorum], verbs: [get, patch]}
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, delete]
    resourceNames:
      {{- range until $count }}
      - {{ $name }}-{{ . }}
      {{- end }}
  {{- if .Values.controllers.separate }}
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
    resourceNames:
      {{- range until (int .Values.controllers.count) }}
      - {{ $name }}-controller-{{ . }}
      {{- end }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "gofka.metadata" (list . "-hooks") | nindent 2 }}
  annotations: {{ toJson $account }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-hooks}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-hooks, namespace: {{ quote .Release.Namespace }}}
---
# Removes the brokers whose pods are about to go, and refuses a reinstall with fewer brokers.
# Its name is fixed, so the next change ends a removal that still runs.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "gofka.metadata" (list . "-before-change") | nindent 2 }}
  annotations:
    helm.sh/hook: {{ $before }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  # A refusal ends the upgrade at once.
  backoffLimit: 0
  template:
    metadata:
      {{- include "gofka.commandMetadata" (list . ".hooks" dict) | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}-hooks
      containers:
        - name: before-change
          args: [kubernetes, before-change, {{ $name }}, "{{ $count }}", {{ include "gofka.layout" . | quote }}]
          {{- include "gofka.commandContainer" (list . $isUpgrade $retention) | nindent 10 }}
      {{- include "gofka.commandPod" . | nindent 6 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "gofka.metadata" (list . "-after-change") | nindent 2 }}
  annotations:
    helm.sh/hook: {{ $after }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 2
  template:
    metadata:
      {{- include "gofka.commandMetadata" (list . ".hooks" dict) | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}-hooks
      # The next container starts when the cluster runs, and so gets the generated password and the CA.
      initContainers:
        - name: wait
          args: [kubernetes, wait, {{ $name }}, "{{ $count }}"]
          {{- include "gofka.commandContainer" (list .) | nindent 10 }}
      containers:
        - name: after-change
          args:
            - bash
            - -ec
            - |
              gofka kubernetes after-change {{ $name }} {{ $count }}
              {{- if $file }}
              [ "$HELM_UPGRADE" ] || keep=--keep-records
              gofka apply /etc/gofka/declared/cluster.yaml --yes --set-passwords $keep
              {{- end }}
              {{- if $owned }}
              gofka apply /etc/gofka/declared/owned.yaml --yes --delete
              {{- end }}
          {{- include "gofka.commandContainer" (list . $isUpgrade) | nindent 10 }}
            {{- if or $file $owned }}
            - {name: declared, mountPath: /etc/gofka/declared, readOnly: true}
            {{- end }}
            {{- range $i, $_ := keys .Values.users }}
            - {name: user-{{ $i }}, mountPath: /etc/gofka/users/{{ $i }}, readOnly: true}
            {{- end }}
      {{- include "gofka.commandPod" . | nindent 6 }}
        {{- if or $file $owned }}
        - {name: declared, configMap: {name: {{ $name }}-cluster-file}}
        {{- end }}
        {{- range $i, $user := keys .Values.users | sortAlpha }}
        {{- with get $.Values.users $user }}
        - {name: user-{{ $i }}, secret: {secretName: {{ quote .secret }}, items: [{key: {{ .key | default "password" | quote }}, path: password}]}}
        {{- end }}
        {{- end }}
{{- if or $file $owned }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gofka.metadata" (list . "-cluster-file") | nindent 2 }}
data:
  {{- with $file }}
  cluster.yaml: |
    {{- . | nindent 4 }}
  {{- end }}
  {{- with $owned }}
  owned.yaml: |
    {{- . | nindent 4 }}
  {{- end }}
{{- end }}
