# Only nodes reach port 42069, where they talk to each other, and 5701, that of discovery.
# Takes effect if the cluster's network has policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gofka
spec:
  podSelector: &nodes
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: In
        values: [gofka, gofka-controller]
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: *nodes
    # Everybody reaches the other ports. The names are for networks that ignore endPort.
    - ports:
        - port: kafka
        - port: controller
        - port: external
        - port: http
        - {port: 1, endPort: 5700}
        - {port: 5702, endPort: 42068}
        - {port: 42070, endPort: 65535}
