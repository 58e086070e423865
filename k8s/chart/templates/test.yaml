# For helm test: all replicas are in sync, a record comes back as it was sent, and the registry answers.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "gofka.name" . }}-test
  namespace: {{ quote .Release.Namespace }}
  {{- $annotations := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation" }}
  {{- include "gofka.commandMetadata" (list . ".test" $annotations) | nindent 2 }}
spec:
  automountServiceAccountToken: false
  containers:
    - name: test
      args:
        - bash
        - -ec
        - |
          topic=gofka-helm-test-$RANDOM$RANDOM
          gofka brokers --wait 60
          gofka topics create "$topic" --partitions 1
          trap 'gofka topics delete "$topic" --yes' EXIT
          echo hello | gofka produce "$topic"
          [ "$(gofka consume "$topic")" = hello ]
          echo "The record came back."
          gofka schemas > /dev/null
          echo "The registry answers."
      {{- include "gofka.commandContainer" (list .) | nindent 6 }}
  {{- include "gofka.commandPod" . | nindent 2 }}
