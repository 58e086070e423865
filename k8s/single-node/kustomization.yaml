# One small node, for trying things out.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../base

configMapGenerator:
  - name: gofka-settings
    behavior: merge
    literals:
      - SERVER_CLUSTER_PEERS=gofka-0=gofka-0.gofka-nodes:42069
      - KAFKA_DEFAULT_REPLICATION_FACTOR=1

patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: gofka
      spec:
        replicas: 1
        template:
          spec:
            containers:
              - name: gofka
                resources:
                  requests:
                    cpu: 100m
                    memory: 384Mi
                  limits:
                    memory: 384Mi
