{{/*
The settings that follow from the values, by their full names. Takes the root and "brokers" or "controllers".
They become variables, which can use $(POD_NAME). None depends on the number of brokers, so a new count restarts no pod.
*/}}
{{- define "gofka.ownSettings" -}}
{{- $root := index . 0 -}}
{{- $isBroker := eq (index . 1) "brokers" -}}
{{- $v := $root.Values -}}
{{- $name := include "gofka.name" $root -}}
{{- $protocol := include "gofka.protocol" $root -}}
{{- $domain := printf "%s.svc" $root.Release.Namespace -}}
{{- $host := printf "$(POD_NAME).%s-%s.%s" $name (ternary "nodes" "controllers" $isBroker) $domain -}}
{{- $peers := list -}}
{{- range until (int $v.controllers.count) -}}
  {{- $pod := printf "%s%s-%d" $name (ternary "-controller" "" $v.controllers.separate) . -}}
  {{- $service := printf "%s-%s" $name (ternary "controllers" "nodes" $v.controllers.separate) -}}
  {{- $peers = append $peers (printf "%s=%s.%s.%s:42069" $pod $pod $service $domain) -}}
{{- end -}}
server.node_id: $(POD_NAME)
server.address: {{ $host }}
server.data_dir: /var/lib/gofka
server.cluster.peers: {{ join "," $peers }}
http.address: 0.0.0.0
http.port: "8080"
{{- with $v.ingress.host }}
http.hosts: {{ quote . }}
{{- if not (hasKey $v.settings "http.metrics_by_proxy") }}
http.metrics_by_proxy: "false"
{{- end }}
{{- end }}

{{- if not $isBroker }}
server.roles: controller
server.id: 900$(POD_INDEX)
kafka.controller.listener.names: CONTROLLER
kafka.listener.security.protocol.map: CONTROLLER:{{ $protocol }},{{ $protocol }}:{{ $protocol }}
kafka.listeners: CONTROLLER://0.0.0.0:9092
kafka.advertised.listeners: CONTROLLER://{{ $host }}:9092
{{- else }}
server.id: $(POD_INDEX)
{{- if $v.controllers.separate }}
server.roles: broker
{{- end }}
{{- if $v.external.type }}
{{- $port := ternary "${directory:/run/gofka:node-port}" "9094" (eq $v.external.type "NodePort") }}
kafka.listener.security.protocol.map: {{ $protocol }}:{{ $protocol }},EXTERNAL:{{ $protocol }}
kafka.listeners: {{ $protocol }}://0.0.0.0:9092,EXTERNAL://0.0.0.0:9094
kafka.advertised.listeners: {{ $protocol }}://{{ $host }}:9092,EXTERNAL://$(POD_NAME).{{ $v.external.domain }}:{{ $port }}
{{- else }}
kafka.listeners: {{ $protocol }}://0.0.0.0:9092
kafka.advertised.listeners: {{ $protocol }}://{{ $host }}:9092
{{- end }}
{{- if $v.racks.nodeLabel }}
kafka.broker.rack: ${directory:/run/gofka:rack}
{{- end }}
{{- if $v.bucket.name }}
kafka.remote.log.storage.system.enable: "true"
kafka.gofka.remote.bucket: {{ include "gofka.literal" $v.bucket.name }}
kafka.gofka.remote.credentials: {{ ternary "aws" "environment" (empty $v.bucket.secret) }}
{{- range $key, $value := pick $v.bucket "region" "endpoint" "prefix" }}
{{- if $value }}
kafka.gofka.remote.{{ $key }}: {{ include "gofka.literal" $value }}
{{- end }}
{{- end }}
{{- end }}
{{- with $v.singleSignOn.clientId }}
login.oauth.page.client_id: {{ include "gofka.literal" . }}
{{- end }}
{{- end }}

{{- if include "gofka.tlsSecret" $root }}
server.cluster.tls.keystore: /etc/gofka/tls/tls.key,/etc/gofka/tls/tls.crt
server.cluster.tls.truststore: /etc/gofka/tls/ca.crt
{{- end }}
{{- if eq (include "gofka.nodeTls" $root) "optional" }}
server.cluster.tls.required: "false"
{{- end }}
{{- if include "gofka.clientTlsSecret" $root }}
kafka.ssl.keystore.location: /etc/gofka/tls/tls.key,/etc/gofka/tls/tls.crt
http.tls: "true"
{{- end }}

{{- if $v.logins.enabled }}
kafka.authorizer.class.name: StandardAuthorizer
{{- $superUsers := list "User:admin" }}
{{- range $v.logins.superUsers }}
  {{- $superUsers = append $superUsers (ternary . (print "User:" .) (regexMatch "^(User|Group):" .)) }}
{{- end }}
kafka.super.users: {{ join ";" $superUsers | include "gofka.literal" }}
{{- range $key, $value := $v.logins.oauth }}
{{- if $value }}
login.oauth.{{ $key }}: {{ include "gofka.literal" $value }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{/* The settings that decide which records a broker deletes. The hook compares them before a rollback. */}}
{{- define "gofka.retention" -}}
{{- $found := dict -}}
{{- range $name, $value := .Values.settings -}}
  {{- if regexMatch "^kafka[.]log[.](retention|cleanup|cleaner)[.]" $name }}{{ $_ := set $found $name $value }}{{ end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}

{{/* The nodes' file. JSON is YAML, and keeps large numbers whole. */}}
{{- define "gofka.settingsFile" -}}
{{- $replicas := get .Values.settings "kafka.default.replication.factor" | default (min 3 .Values.brokers.count) | int -}}
{{- $file := dict "kafka.default.replication.factor" $replicas -}}
{{- range $name, $value := .Values.settings -}}
  {{- if not (kindIs "invalid" $value) }}{{ $_ := set $file $name $value }}{{ end -}}
{{- end -}}
{{- toPrettyJson $file -}}
{{- end -}}

{{/*
Takes the root and a list of sections. Empty if the values declare nothing in these sections.
Each user's Secret is mounted in a folder with the user's position as its name.
*/}}
{{- define "gofka.clusterFile" -}}
{{- $v := (index . 0).Values -}}
{{- $users := dict -}}
{{- range $i, $user := keys $v.users | sortAlpha -}}
  {{- $_ := set $users $user (dict "password" (printf "${directory:/etc/gofka/users/%d:password}" $i)) -}}
{{- end -}}
{{- $file := dict -}}
{{- range $section := index . 1 -}}
  {{- with ternary $users (get $v $section) (eq $section "users") }}{{ $_ := set $file $section . }}{{ end -}}
{{- end -}}
{{- if $file }}{{ toPrettyJson $file }}{{ end -}}
{{- end -}}

{{/* A user's text for a variable, in which Kubernetes would replace $(NAME) and $$. */}}
{{- define "gofka.literal" -}}
{{ replace "$" "$$" . | quote }}
{{- end -}}
