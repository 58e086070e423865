# Nodes prove to each other that they know a secret. No pod starts before you have created it:
#
#   kubectl create secret generic gofka-cluster --from-literal=secret="$(openssl rand -hex 16)"
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - target:
      kind: StatefulSet
      labelSelector: app.kubernetes.io/name in (gofka, gofka-controller)
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: SERVER_CLUSTER_SECRET
          valueFrom:
            secretKeyRef:
              name: gofka-cluster
              key: secret
