{{- if not .Values.existingSecret -}}
# The first pod fills it, so no upgrade changes the values. It stays as long as the claims: they have admin's password.
apiVersion: v1
kind: Secret
metadata:
  {{- include "gofka.metadata" (list . "-generated") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
type: Opaque
{{- end }}
