# Three nodes, each controller and broker. See docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - statefulset.yaml
  - services.yaml
  - disruption-budget.yaml
  - network-policy.yaml

images:
  - name: gofka
    newTag: 0.5.0

labels:
  - pairs:
      app.kubernetes.io/part-of: gofka

# Settings as environment variables; docs/settings.md has all of them. The map gets a new name when
# it changes, so that the pods are restarted one after the other.
configMapGenerator:
  - name: gofka-settings
    literals:
      - SERVER_CLUSTER_PEERS=gofka-0=gofka-0.gofka-nodes:42069,gofka-1=gofka-1.gofka-nodes:42069,gofka-2=gofka-2.gofka-nodes:42069
      # No topic is created until three brokers have started, however long their pods take.
      - KAFKA_DEFAULT_REPLICATION_FACTOR=3
