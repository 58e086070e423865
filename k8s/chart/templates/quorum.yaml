# Names the controllers that the claims belong to, and stays as long as the claims.
# After an uninstall, other controllers would form a new cluster on empty claims. Their pods miss their key here.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gofka.metadata" (list . "-quorum") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    # The first hook refuses a reinstall with fewer brokers.
    gofka.io/declared-replicas: "{{ int .Values.brokers.count }}"
immutable: true
data:
  {{ include "gofka.controllers" . | replace " " "-" }}: "true"
