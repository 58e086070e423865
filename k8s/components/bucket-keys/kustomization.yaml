# Gives the brokers the keys of the bucket for tiered storage. None starts before you have created them:
#
#   kubectl create secret generic gofka-bucket --from-file=access-key-id --from-file=secret-access-key
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - target:
      kind: StatefulSet
      labelSelector: app.kubernetes.io/name=gofka
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: AWS_ACCESS_KEY_ID
          valueFrom:
            secretKeyRef: {name: gofka-bucket, key: access-key-id}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: AWS_SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef: {name: gofka-bucket, key: secret-access-key}
