{{- /* What the schema can't say: rules between values. This file makes no object. */ -}}
{{- $v := .Values -}}
{{- $name := include "gofka.name" . -}}
{{- $brokers := int $v.brokers.count -}}

{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) -}}
  {{- fail (printf "The name %s doesn't fit into the names of pods and Services. Choose a release name without dots that begins with a letter, so that this name has at most 40 characters." $name) -}}
{{- end -}}
{{- if hasSuffix "-controller" $name -}}
  {{- fail (printf "The name %s is that of another release's controllers. Choose a release name with another end." $name) -}}
{{- end -}}
{{- if and (not $v.controllers.separate) (lt $brokers (int $v.controllers.count)) -}}
  {{- fail (printf "brokers.count is %d, but the first %d brokers are the controllers. Keep that many brokers. For a new cluster, lower controllers.count." $brokers (int $v.controllers.count)) -}}
{{- end -}}
{{- $replicas := get $v.settings "kafka.default.replication.factor" | int -}}
{{- if gt $replicas $brokers -}}
  {{- fail (printf "kafka.default.replication.factor is %d, but brokers.count is only %d." $replicas $brokers) -}}
{{- end -}}

{{- $own := concat
    (include "gofka.ownSettings" (list . "brokers") | fromYaml | keys)
    (list "server.roles" "server.port" "server.cluster.secret" "server.cluster.tls.required" "server.cluster.discovery" "login.users.admin" "http.metrics_login" "http.tls")
    (list "kafka.log.dirs" "kafka.log.dir" "kafka.metadata.log.dir" "kafka.node.id" "kafka.broker.id" "kafka.process.roles") -}}
{{- $passwords := list -}}
{{- range $setting, $value := $v.settings -}}
  {{- if not (regexMatch `^(server|kraft|broker|login|http|visualizer|chaos|kafka)\..+` $setting) -}}
    {{- fail (printf "settings has %s, which is no full name with dots. For a setting of Kafka, write kafka.%s. See docs/settings.md." $setting $setting) -}}
  {{- end -}}
  {{- if or (has $setting $own) (hasPrefix "server.cluster.peers." $setting) -}}
    {{- fail (printf "settings has %s, which the chart decides. Remove it, and see values.yaml for the value that sets it." $setting) -}}
  {{- end -}}
  {{- $isPassword := regexMatch `^login\.users\.|(password|secret|secret\.key|keystore\.key|jaas\.config|(registry|connect)\.token)$` $setting -}}
  {{- $isInUrl := regexMatch `://[^/]*:[^/]*@` (toString $value) -}}
  {{- if and $value (or $isPassword $isInUrl) (not (contains "${" (toString $value))) -}}
    {{- $passwords = append $passwords $setting -}}
  {{- end -}}
{{- end -}}
{{- with $passwords -}}
  {{- fail (printf "settings goes into a ConfigMap, and so can't have the passwords of %s. Write ${env:NAME}, and fill that variable from a Secret in pods.env." (join ", " .)) -}}
{{- end -}}
{{- range $variable := $v.pods.env -}}
  {{- range $own -}}
    {{- if eq (upper . | replace "." "_") (toString $variable.name) -}}
      {{- fail (printf "pods.env has %s, which the chart decides. Remove it, and see values.yaml for the value that sets it." $variable.name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- /* Helm reads numbers as floats, which keep 15 digits. */ -}}
{{- with pick $v "settings" "topics" "groups" "quotas" "schemas" | toJson | regexFind `"[^"\\]+":-?[0-9]{16}` -}}
  {{- fail (printf "Helm rounds numbers with more than 15 digits. Write the value of %s in quotes." (index (splitList `"` .) 1)) -}}
{{- end -}}

{{- if and $v.tls.secret $v.tls.certManager.issuer -}}
  {{- fail "Set either tls.secret or tls.certManager.issuer." -}}
{{- end -}}
{{- if and $v.logins.enabled (not (include "gofka.tlsSecret" .)) -}}
  {{- fail "logins.enabled needs TLS, which protects the passwords. Set tls.secret or tls.certManager.issuer." -}}
{{- end -}}
{{- range $value, $given := dict "users" $v.users "user-groups" (get $v "user-groups") "acls" $v.acls "ingress.host" $v.ingress.host "external.type" $v.external.type "logins.superUsers" $v.logins.superUsers "logins.oauth.issuer" $v.logins.oauth.issuer -}}
  {{- if and $given (not $v.logins.enabled) -}}
    {{- fail (printf "%s needs logins.enabled: true. Without logins, everybody who can connect may do everything." $value) -}}
  {{- end -}}
{{- end -}}
{{- if hasKey $v.users "admin" -}}
  {{- fail "users has admin, which is the chart's own user. Its password is admin-password in existingSecret." -}}
{{- end -}}

{{- $backup := $v.backup | default dict -}}
{{- $backupBucket := $backup.bucket | default dict -}}
{{- if and $backup.claim $backupBucket.name -}}
  {{- fail "Set either backup.bucket.name or backup.claim." -}}
{{- end -}}
{{- range $backup.options -}}
  {{- if regexMatch "^--(every|keep)(=|$)" . -}}
    {{- fail (printf "backup.options has %s, which the chart decides. Set backup.schedule or backup.keep." .) -}}
  {{- end -}}
{{- end -}}
{{- $hasOwnRounds := or $backup.options (ne (dig "schedule" "*/15 * * * *" $backup) "*/15 * * * *") (ne (dig "keep" "7d" $backup) "7d") -}}

{{- $hasOwnRanges := and $v.external.sourceRanges (ne (join " " $v.external.sourceRanges) "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16") -}}
{{- /* Each row is a value, its name, the value that it needs, and that value's name. */ -}}
{{- range list
    (list (not (dig "required" true $v.tls)) "tls.required: false" (include "gofka.tlsSecret" .) "tls.secret or tls.certManager.issuer")
    (list $v.logins.enabled "logins.enabled" (include "gofka.clientTlsSecret" .) "tls.clients: true")
    (list $v.logins.oauth.issuer "logins.oauth.issuer" $v.logins.oauth.audience "logins.oauth.audience")
    (list (or $v.logins.oauth.audience $v.logins.oauth.claim) "logins.oauth" $v.logins.oauth.issuer "logins.oauth.issuer")
    (list $v.singleSignOn.clientId "singleSignOn.clientId" $v.logins.oauth.issuer "logins.oauth.issuer")
    (list $v.singleSignOn.secret "singleSignOn.secret" $v.singleSignOn.clientId "singleSignOn.clientId")
    (list (or $v.ingress.className $v.ingress.tlsSecret $v.ingress.annotations $v.ingress.serviceAnnotations) "ingress" $v.ingress.host "ingress.host")
    (list $v.external.type "external.type" $v.external.domain "external.domain")
    (list (or $v.external.domain $v.external.annotations $v.external.trafficPolicy) "external" $v.external.type "external.type")
    (list $hasOwnRanges "external.sourceRanges" (eq $v.external.type "LoadBalancer") "external.type: LoadBalancer")
    (list (or $v.controllers.nodeSelector $v.controllers.tolerations $v.controllers.storage.className) "A nodeSelector, toleration or storage class of controllers" $v.controllers.separate "controllers.separate: true")
    (list $v.external.firstNodePort "external.firstNodePort" (eq $v.external.type "NodePort") "external.type: NodePort")
    (list $hasOwnRounds "backup" (or $backup.claim $backupBucket.name) "backup.bucket.name or backup.claim")
    (list (or $backupBucket.region $backupBucket.endpoint $backupBucket.prefix $backupBucket.secret) "backup.bucket" $backupBucket.name "backup.bucket.name")
    (list (or $v.bucket.region $v.bucket.endpoint $v.bucket.prefix $v.bucket.secret) "bucket" $v.bucket.name "bucket.name") -}}
  {{- if and (index . 0) (not (index . 2)) -}}
    {{- fail (printf "%s needs %s." (index . 1) (index . 3)) -}}
  {{- end -}}
{{- end -}}

{{- if and $v.networkPolicy.enabled $v.monitoring.podMonitor (not $v.logins.enabled) (not $v.networkPolicy.clients) -}}
  {{- fail "Without logins, the network policy keeps other namespaces out. For monitoring.podMonitor, add the pods of Prometheus to networkPolicy.clients." -}}
{{- end -}}
