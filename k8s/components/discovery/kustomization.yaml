# The nodes find each other by the DNS name of all pods, without a list of controllers.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

configMapGenerator:
  - name: gofka-settings
    behavior: merge
    literals:
      - SERVER_CLUSTER_PEERS=
      - SERVER_CLUSTER_DISCOVERY=hazelcast
      # So many pods vote; further ones are brokers that follow the metadata.
      - SERVER_CLUSTER_CONTROLLERS=3
      - HAZELCAST_SERVICE=gofka-nodes

patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: gofka
      spec:
        template:
          spec:
            containers:
              - name: gofka
                ports:
                  - name: discovery
                    containerPort: 5701
