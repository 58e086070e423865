{{/* A StatefulSet with its headless Service and its disruption budget. Takes the root and "brokers" or "controllers". */}}
{{- define "gofka.nodes" -}}
{{- $root := index . 0 -}}
{{- $isBroker := eq (index . 1) "brokers" -}}
{{- $v := $root.Values -}}
{{- $group := get $v (index . 1) -}}
{{- $suffix := ternary "" "-controller" $isBroker -}}
{{- $name := print (include "gofka.name" $root) $suffix -}}
{{- $service := print (include "gofka.name" $root) (ternary "-nodes" "-controllers" $isBroker) -}}
{{- $listener := ternary "kafka" "controller" $isBroker -}}
{{- $tls := include "gofka.tlsSecret" $root -}}
{{- $scheme := include "gofka.scheme" $root | upper -}}
{{- $prepare := list -}}
{{- if not $v.existingSecret }}{{ $prepare = append $prepare (print "--secret=" (include "gofka.secret" $root)) }}{{ end -}}
{{- if and $isBroker $v.racks.nodeLabel }}{{ $prepare = concat $prepare (list "--node=$(NODE_NAME)" (print "--label=" $v.racks.nodeLabel)) }}{{ end -}}
{{- if and $isBroker (eq $v.external.type "NodePort") }}{{ $prepare = append $prepare "--service=$(POD_NAME)" }}{{ end -}}
# A name for each pod.
apiVersion: v1
kind: Service
metadata:
  name: {{ $service }}
  namespace: {{ quote $root.Release.Namespace }}
  labels:
    {{- include "gofka.labels" (list $root $suffix) | nindent 4 }}
spec:
  clusterIP: None
  # Controllers must find each other before any of them can be ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - {name: {{ $listener }}, port: 9092, targetPort: {{ $listener }}, appProtocol: tcp}
    # A mesh would take it for HTTP/2, and spread the requests of a connection over other connections.
    - {name: nodes, port: 42069, targetPort: nodes, appProtocol: tcp}
    - {name: http, port: 8080, targetPort: http, appProtocol: {{ lower $scheme }}}
---
# When machines are drained, one pod leaves at a time, and only while all others are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "gofka.metadata" (list $root $suffix) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "gofka.metadata" (list $root $suffix) | nindent 2 }}
  annotations:
    gofka.io/layout: {{ include "gofka.layout" $root | quote }}
    gofka.io/retention: {{ include "gofka.retention" $root | quote }}
    # The guard reads it while the StatefulSet is scaled to 0.
    gofka.io/declared-replicas: "{{ int $group.count }}"
spec:
  serviceName: {{ $service }}
  replicas: {{ int $group.count }}
  # New controllers can only become ready together. Updates still replace one pod after the other.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  template:
    metadata:
      labels: {{ merge (include "gofka.labels" (list $root $suffix) | fromYaml) $v.pods.labels | toJson }}
      {{- $annotations := dict "gofka.io/settings" (include "gofka.settingsFile" $root | sha256sum) }}
      {{- if and $isBroker $v.external.firstNodePort }}
        {{- $_ := set $annotations "gofka.io/first-node-port" (int $v.external.firstNodePort | toString) }}
      {{- end }}
      {{- if not $v.monitoring.podMonitor }}
        {{- $_ := merge $annotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "8080" "prometheus.io/scheme" (lower $scheme)) }}
      {{- end }}
      annotations: {{ merge (dict) $v.pods.annotations $annotations | toJson }}
    spec:
      {{- include "gofka.pod" (list $root $group) | nindent 6 }}
      serviceAccountName: {{ include "gofka.name" $root }}
      # Only the init container gets a token.
      automountServiceAccountToken: false
      {{- with $v.pods.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      # 240 s for preStop below, and the rest for the stop itself.
      terminationGracePeriodSeconds: 300
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: {{ $name }}
      topologySpreadConstraints:
        # Evenly over all machines that take pods: one on each, unless there are fewer machines.
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          nodeTaintsPolicy: Honor
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
        - topologyKey: {{ $v.racks.nodeLabel | default "topology.kubernetes.io/zone" | quote }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
      {{- if $prepare }}
      initContainers:
        - name: prepare
          {{- include "gofka.container" $root | nindent 10 }}
          args: {{ concat (list "kubernetes" "prepare" "/run/gofka") $prepare | toJson }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          resources: {{ toJson $group.resources }}
          volumeMounts:
            - {name: prepared, mountPath: /run/gofka}
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      {{- end }}
      containers:
        - name: gofka
          {{- include "gofka.container" $root | nindent 10 }}
          ports:
            - {name: {{ $listener }}, containerPort: 9092}
            - {name: nodes, containerPort: 42069}
            - {name: http, containerPort: 8080}
            {{- if and $isBroker $v.external.type }}
            - {name: external, containerPort: 9094}
            {{- end }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            # No node reads it, but Kubernetes starts no container without the key. See quorum.yaml.
            - {name: QUORUM, valueFrom: {configMapKeyRef: {name: {{ include "gofka.name" $root }}-quorum, key: {{ include "gofka.controllers" $root | replace " " "-" }}}}}
            - {name: GOFKA_CONFIG_PATH, value: /etc/gofka/settings/gofka.yaml}
            {{- range $setting, $value := include "gofka.ownSettings" . | fromYaml }}
            - {name: {{ upper $setting | replace "." "_" }}, value: {{ quote $value }}}
            {{- end }}
            {{- $secrets := list (list "SERVER_CLUSTER_SECRET" (include "gofka.secret" $root) "cluster-secret") }}
            {{- if $v.logins.enabled }}
              {{- $secrets = append $secrets (list "LOGIN_USERS_ADMIN" (include "gofka.secret" $root) "admin-password") }}
            {{- end }}
            {{- if and $isBroker $v.singleSignOn.secret }}
              {{- $secrets = append $secrets (list "LOGIN_OAUTH_PAGE_CLIENT_SECRET" $v.singleSignOn.secret "client-secret") }}
            {{- end }}
            {{- if and $isBroker $v.bucket.secret }}
              {{- $secrets = append $secrets (list "AWS_ACCESS_KEY_ID" $v.bucket.secret "access-key-id") }}
              {{- $secrets = append $secrets (list "AWS_SECRET_ACCESS_KEY" $v.bucket.secret "secret-access-key") }}
            {{- end }}
            {{- range $secrets }}
            - {name: {{ index . 0 }}, valueFrom: {secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ index . 2 }}}}}
            {{- end }}
            {{- if $isBroker }}
            # For commands by kubectl exec.
            - {name: GOFKA_BOOTSTRAP, value: "$(SERVER_ADDRESS):9092"}
            {{- include "gofka.login" $root | indent 12 }}
            {{- end }}
            {{- range $v.pods.env }}
            - {{ toJson . }}
            {{- end }}
          # The node waits here until its absence leaves enough replicas and controllers.
          lifecycle:
            preStop:
              httpGet: {path: "/health/before-stop?seconds=240", port: http, scheme: {{ $scheme }}}
          # Answers from the start on, also while the node waits for other controllers.
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # After a restart, only once all replicas are in sync again. An update waits for that.
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{ toJson $group.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gofka}
            - {name: tmp, mountPath: /tmp}
            - {name: settings, mountPath: /etc/gofka/settings, readOnly: true}
            {{- if $prepare }}
            - {name: prepared, mountPath: /run/gofka, readOnly: true}
            {{- end }}
            {{- if $tls }}
            - {name: tls, mountPath: /etc/gofka/tls, readOnly: true}
            {{- end }}
            {{- range $v.pods.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 256Mi}}
        - {name: settings, configMap: {name: {{ include "gofka.name" $root }}-settings}}
        {{- if $prepare }}
        - {name: prepared, emptyDir: {sizeLimit: 1Mi}}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
        {{- end }}
        {{- if $tls }}
        - {name: tls, secret: {secretName: {{ quote $tls }}}}
        {{- end }}
        {{- range $v.pods.volumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $group.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $group.storage.size }}
{{- end -}}
