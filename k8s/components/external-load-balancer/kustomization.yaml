# Clients outside of Kubernetes connect to a load balancer for each pod, by a name in your domain:
# gofka-0.kafka.example.com must lead to the address of the service gofka-0, and so on.
# The listener has neither TLS nor a login, so the load balancers serve private networks only.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - services.yaml

configMapGenerator:
  - name: gofka-settings
    behavior: merge
    literals:
      - EXTERNAL_DOMAIN=kafka.example.com

patches:
  - target:
      kind: Service
      name: gofka-[0-9]+
    patch: |
      apiVersion: v1
      kind: Service
      metadata:
        name: each
        annotations:
          service.beta.kubernetes.io/aws-load-balancer-scheme: internal
          service.beta.kubernetes.io/aws-load-balancer-internal: "true"
          service.beta.kubernetes.io/azure-load-balancer-internal: "true"
          networking.gke.io/load-balancer-type: Internal
          service.beta.kubernetes.io/oci-load-balancer-internal: "true"
          service.beta.kubernetes.io/openstack-internal-load-balancer: "true"
      spec:
        loadBalancerSourceRanges: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]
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
                  - name: external
                    containerPort: 9094
                env:
                  # A value can use variables that stand before it, and those of a patch come first.
                  - name: POD_NAME
                  - name: POD_NAMESPACE
                  - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
                    value: PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT
                  - name: KAFKA_LISTENERS
                    value: PLAINTEXT://0.0.0.0:9092,EXTERNAL://0.0.0.0:9094
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).gofka-nodes.$(POD_NAMESPACE).svc:9092,EXTERNAL://$(POD_NAME).$(EXTERNAL_DOMAIN):9094
