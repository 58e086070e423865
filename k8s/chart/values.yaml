# docs/kubernetes.md explains these values.

image:
  repository: gofka
  # Default: the chart's version.
  tag: ""
  # Default: Kubernetes' own.
  pullPolicy: ""
  # Names of Secrets.
  pullSecrets: []

brokers:
  count: 3
  # Raise the request and the limit of memory together.
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  # It can't change after the install. To grow a disk, see docs/kubernetes.md.
  storage:
    size: 10Gi
    # Default: the default class.
    className: ""
  nodeSelector: {}
  tolerations: []

controllers:
  # 1, 3, 5 or 7. The count and "separate" can't change after the install.
  count: 3
  # false: the first brokers are the controllers. true: the controllers have pods of their own.
  separate: false
  # The rest is for separate controllers.
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 384Mi}
  storage:
    size: 2Gi
    className: ""
  nodeSelector: {}
  tolerations: []

# Settings of all nodes, by their full names in docs/settings.md. A change restarts the pods, one after the other.
# Kafka's settings begin with "kafka.", as in "kafka.log.retention.hours: 24".
# They go into a ConfigMap. For a password, write ${env:NAME}, and fill that variable from a Secret in pods.env.
settings:
  http.registry_changes: true
  kafka.gofka.balance.enable: true
  # Default: as many replicas as brokers, up to 3. With 3 replicas, 2 must be in sync.
  # kafka.default.replication.factor: 3

racks:
  # A broker's rack is this label of its Node. Reading it needs a ClusterRole; "" does without.
  nodeLabel: topology.kubernetes.io/zone

# An admission policy refuses to lower the number of pods before their brokers are removed. It is a cluster-wide object.
guard: true

# Your Secret with the key cluster-secret, and admin-password for logins. Default: a Secret with random values.
existingSecret: ""

# For clients, the dashboard, and the connections between nodes. Give either the Secret or the issuer.
tls:
  # A Secret with tls.crt, tls.key and ca.crt.
  secret: ""
  certManager:
    issuer: ""
    # Or ClusterIssuer.
    kind: Issuer
    group: cert-manager.io
    # For the full names of the Service and the brokers in the certificate; "" leaves these names out.
    clusterDomain: cluster.local
  # false: nodes also talk to nodes without TLS. That is the first step to switch TLS on or off in a running cluster.
  required: true
  # false: TLS is only between nodes.
  clients: true

# Logins and ACLs. They need TLS.
logins:
  enabled: false
  # Super users besides admin, such as ops, "User:ops" or "Group:kafka-admins".
  superUsers: []
  # Tokens of an identity provider, for Kafka clients and for single sign-on.
  oauth:
    issuer: ""
    audience: ""
    # The claim with the user's name. People must not be able to set it. Default: sub.
    claim: ""

# The sections of a cluster file (docs/cluster-file.md), which is applied after each install, upgrade and rollback.
topics: {}
groups: {}
# Each user names the Secret with its password, as in "shop: {secret: shop-login, key: password}".
users: {}
user-groups: {}
acls: []
quotas: []
schemas: {}
# Users, user groups, ACLs and quotas to delete if the values lack them. The chart never deletes topics.
owns: {}

# The dashboard for browsers outside of Kubernetes. It needs logins.
ingress:
  host: ""
  className: ""
  # The Secret with the certificate for the host. Default: the ingress controller's certificate.
  tlsSecret: ""
  annotations: {}
  # For the Service behind the Ingress, where Traefik reads its options.
  serviceAnnotations: {}

# Logins at the dashboard by the identity provider of logins.oauth.
singleSignOn:
  clientId: ""
  # A Secret with the key client-secret. Default: a public client.
  secret: ""

# A Service for each broker, for Kafka clients outside of Kubernetes. It needs logins.
external:
  # NodePort or LoadBalancer.
  type: ""
  # A broker's name is its pod's name in this domain.
  domain: ""
  # The node port of broker 0; the other brokers have the following ports. Default: Kubernetes chooses.
  # Stay within 30000 to 30085: Kubernetes may have given a higher port to another Service.
  firstNodePort: 0
  # The Services' externalTrafficPolicy. With Local, brokers see their clients' addresses. Default: Cluster.
  trafficPolicy: ""
  # Whether the load balancers get private addresses at AWS, Azure, Google Cloud, Oracle and OpenStack.
  internal: true
  # Who may reach the load balancers. Node ports have no such limit.
  sourceRanges: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]
  annotations: {}

# Tiered storage.
bucket:
  name: ""
  region: ""
  endpoint: ""
  prefix: ""
  # A Secret with access-key-id and secret-access-key. Default: the role of the service account.
  secret: ""

# A CronJob runs "gofka backup run" (docs/backup.md), if you give either the bucket or the claim.
backup:
  # The same values as for tiered storage above.
  bucket:
    name: ""
    region: ""
    endpoint: ""
    prefix: ""
    secret: ""
  # Your PersistentVolumeClaim. The backup is in a folder with the name of the brokers' StatefulSet.
  claim: ""
  schedule: "*/15 * * * *"
  keep: 7d
  # Further options of the command, such as --throttle=50.
  options: []
  # With monitoring.podMonitor or monitoring.rules, an alert fires when no Job has succeeded for this long.
  maxAgeHours: 2
  resources:
    requests: {cpu: 100m, memory: 640Mi}
    limits: {memory: 640Mi}

networkPolicy:
  enabled: true
  # Only pods of this namespace and these peers reach the ports for clients. With logins and no peers, all pods do.
  # A peer has the form of a NetworkPolicy, as in "namespaceSelector: {matchLabels: {team: shop}}".
  clients: []

monitoring:
  # Both need the Prometheus operator.
  podMonitor: false
  rules: false
  # A ConfigMap for Grafana's sidecar.
  dashboard: false
  # For these three objects, so that Prometheus and Grafana select them.
  labels: {}

serviceAccount:
  annotations: {}

# For the pods of the nodes.
pods:
  labels: {}
  annotations: {}
  priorityClassName: ""
  # Variables such as KAFKA_HEAP_OPTS, in Kubernetes' form.
  env: []
  volumes: []
  volumeMounts: []

# For the pods of the hooks, the backup, and helm test.
hooks:
  labels: {}
  annotations: {}

# For all pods. On OpenShift, set the three ids to null.
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
