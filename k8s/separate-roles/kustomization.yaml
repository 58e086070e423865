# Three controllers, and brokers that can be added and removed without touching them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../base
  - controllers.yaml

images:
  - name: gofka
    newTag: 0.5.0

labels:
  - pairs:
      app.kubernetes.io/part-of: gofka

configMapGenerator:
  - name: gofka-settings
    behavior: merge
    literals:
      - SERVER_ROLES=broker
      - SERVER_CLUSTER_PEERS=gofka-controller-0=gofka-controller-0.gofka-controllers:42069,gofka-controller-1=gofka-controller-1.gofka-controllers:42069,gofka-controller-2=gofka-controller-2.gofka-controllers:42069
