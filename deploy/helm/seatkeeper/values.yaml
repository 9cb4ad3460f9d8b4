# What differs from these defaults goes into a file of your own: helm install sk deploy/helm/seatkeeper -f FILE.
# values.schema.json refuses what does not exist or has the wrong type. docs/operators/kubernetes.md says how to install.

image:
  # Build it with deploy/image/Dockerfile and push it where the cluster finds it.
  repository: seatkeeper
  # The chart's appVersion where nothing is said.
  tag: ""
  # sha256:..., which then goes before the tag.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Names begin with the release's; another one here.
nameOverride: ""

# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

nodes:
  # How many. Scale by `helm upgrade`: each node has its own configuration file, which kubectl scale does not write.
  replicas: 3
  # The voters of each log, which the cluster spreads over all nodes and zones. Four nodes with three voters repair themselves when a machine is lost.
  voters: 3
  # true at the installation only: the first node bootstraps a cluster once all seeds confirm that they are empty. An upgrade
  # rejects it.
  found: false
  # The initial number of shards. Add more with 'seatkeeper admin shards --add'.
  shards: 1
  region: local
  # The cell that this release runs (docs/operators/kubernetes.md#add-a-cell). Empty in a cluster without cells.
  cell: ""
  # Peer addresses (host:port) of another cell. With them, this release joins that cell's cluster and never bootstraps one.
  remoteSeeds: []
  # Nodes are POD.DOMAIN to each other and to other cells. The default is NAME-peers.NAMESPACE.svc.CLUSTERDOMAIN. Set it at
  # the installation only.
  peerDomain: ""
  # Annotations of the headless Service, for a controller that publishes these names.
  peerAnnotations: {}
  # A staged upgrade: only nodes with this number or a higher one get the new version. 0: all, one after another.
  updatePartition: 0
  # An upgrade is refused while a node is not ready, as it would stop another one. true where the upgrade is what mends it.
  updateWhileDown: false
  resources:
    requests:
      cpu: "2"
      memory: 4Gi
    limits:
      memory: 4Gi
  storage:
    size: 50Gi
    # The cluster's default class where nothing is said. Local SSDs are best: every sale waits for their fsync.
    className: ""
  backup:
    # A claim of yours, to whose volume all nodes copy their logs every few seconds (docs/operators/backups.md). It is ReadWriteMany, and
    # user 10001 may write to it. Other settings of these copies go into config, such as backup: {keep-days: 30}.
    existingClaim: ""
  # More settings of docs/operators/configuration.md, by their names there, such as log: {queue-commands: 32768}. A live workspace behind
  # an ingress controller needs http: {trusted-proxies: [its pods' network]}, here or, with gateways, in theirs.
  config:
    # The installation founds the workspace, and what it is stays for good: test is for trials.
    workspace:
      mode: live
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  # What else a node must not share: one node a machine is always so.
  zoneTopologyKey: topology.kubernetes.io/zone

# Stateless processes in front of the nodes, which scale with the crowd. Without them clients reach the nodes.
gateways:
  enabled: false
  minReplicas: 2
  maxReplicas: 10
  # In percent of the CPU request.
  targetCpu: 60
  # In percent of the memory request. A pod has 12 without anybody, 55 when it is full of people who watch live maps.
  targetMemory: 40
  # Watchers a pod instead of memory, where an adapter shows Kubernetes Prometheus' seatkeeper_watchers. 0 for none.
  targetWatchers: 0
  # How long the load must stay low before gateways are removed, one a minute.
  scaleDownDelaySeconds: 600
  resources:
    requests:
      cpu: "1"
      memory: 1Gi
    limits:
      memory: 1Gi
  # As for nodes.
  config: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# Options of every JVM, behind -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError, which they may override. With another
# collector than G1 gateways give no memory back, and there stay as many as the largest crowd needed.
jvmOptions: ""

# DEBUG makes the logs say more.
logLevel: ""

ports:
  http: 8080
  peer: 7101
  gateway: 7201
  metrics: 7301

# How long a pod that is told to stop answers 503 on /health/ready while it serves everything else.
drainMillis: 5000

# How nodes know each other. Without tls whoever reaches the port between nodes can read and change everything.
tls:
  enabled: true
  # A Secret of type kubernetes.io/tls with tls.crt, tls.key and ca.crt, for *.DOMAIN (see nodes.peerDomain),
  # as server and as client. Where nothing is said: NAME-peers, which certManager makes.
  existingSecret: ""
  certManager:
    enabled: false
    issuer:
      name: ""
      kind: Issuer
      group: cert-manager.io
    duration: 2160h
    renewBefore: 720h

# Copies the cluster while it sells, onto a volume of its own (docs/operators/backups.md). Have nodes.backup, too.
backup:
  enabled: false
  # As CronJobs have it, in the Kubernetes cluster's time.
  schedule: "15 4 * * *"
  # Older ones are deleted once a new one is whole.
  keepDays: 14
  storage:
    size: 100Gi
    # Another class than the nodes' where there is one: what fails together is no backup.
    className: ""
  resources:
    requests:
      cpu: 100m
      memory: 1Gi
    limits:
      memory: 1Gi

# Only for `helm template`, which then renders a Job that restores a backup (docs/operators/kubernetes.md).
restore:
  # continuous, latest (the newest full backup), or a full backup's name.
  from: ""
  # With continuous: the point in time, such as 2026-12-18T20:15:30Z. The default is the latest.
  until: ""
  # A Secret with sealing.keys (your saved copy), identity (the age private key of an encrypted backup), or both.
  existingSecret: ""
  # Restores in spite of the losses that a failed Job has named.
  acceptLoss: false

service:
  type: ClusterIP
  # true keeps the nodes in the Service next to the gateways. Helm does that by itself until a gateway is ready; set it while you
  # enable gateways with a GitOps tool, which renders the chart without looking at the cluster.
  includeNodes: false
  # With NodePort or LoadBalancer: Local keeps the buyers' addresses, where Kubernetes else shows one of its own machines' for
  # all of them, and leaves out machines without a pod. Cluster, its default, where nothing is said.
  externalTrafficPolicy: ""
  annotations: {}

networkPolicy:
  enabled: true
  # Who may ask the HTTP API: NetworkPolicyPeers. There is no default: name the namespace of your ingress controller or gateway,
  # such as [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: traefik}}}]. Where a load balancer reaches the pods
  # itself: [{ipBlock: {cidr: 0.0.0.0/0}}]. [] is nobody.
  ingressFrom: null
  # The nodes of other cells, which may use the peer port: NetworkPolicyPeers, such as [{ipBlock: {cidr: 10.245.0.0/16}}].
  cellsFrom: []
  # Who may reach the metrics port, which needs no key and shows sales figures and the keys of drafts.
  monitoringFrom:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  # The alert rules count on it.
  interval: 5s
  # The label `cluster`, which must be the same in all cells. The default is the release's name.
  cluster: ""
  labels: {}

# How long a start may take: a node that replays its log or waits for the others and is killed begins anew. One that is
# stuck ends itself.
startupMinutes: 1440
