{{- if .Values.networkPolicy.enabled }}
{{- $name := include "gofka.name" . -}}
# Takes effect if the cluster's network has policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "gofka.metadata" (list . "") | nindent 2 }}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [{{ $name }}, {{ $name }}-controller]}
  policyTypes: [Ingress]
  ingress:
    # Only nodes reach port 42069.
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [{{ $name }}, {{ $name }}-controller]}
    - ports:
        - port: 9092
        - port: 8080
        {{- with get .Values.settings "http.registry_port" }}
        - port: {{ int . }}
        {{- end }}
      {{- if or .Values.networkPolicy.clients (not .Values.logins.enabled) }}
      from: {{ prepend .Values.networkPolicy.clients (dict "podSelector" dict) | toJson }}
      {{- end }}
    {{- if .Values.external.type }}
    - ports:
        - port: 9094
    {{- end }}
{{- end }}
