# values.schema.json rejects unknown keys. See docs/operations/deployment.md.
image: jangada:0.0.0
imagePullPolicy: IfNotPresent
# For example: [{name: my-registry}]
imagePullSecrets: []

# The identity of the workers and the console. Masters never access the storage, so they do not use it.
serviceAccount:
  # Set create to false to use an existing account.
  create: true
  # The default is RELEASE-worker.
  name: ""
  # Binds an IAM role or a workload identity, so that S3 needs no static key.
  annotations: {}

masters:
  # The masters, by id. Each may set zone, and its own storage and storageClass.
  # Set {join: true} for a master that is added to an existing cluster.
  members: {m1: {}, m2: {}, m3: {}}
  # Volume size and class of each master. Kubernetes cannot change them for an existing master.
  storage: 10Gi
  storageClass: ""
  # Memory limit of each master.
  memory: 1Gi
  # "required" leaves a master unscheduled unless it has its own node, or the masters span three zones.
  spread: {nodes: preferred, zones: preferred}

  # The remaining keys also exist for workers, preemptible and console.
  # Any setting of docs/reference/settings.md. For example, {timeout-scale: 3} triples the cluster's timeouts.
  settings: {}
  # These are copied into the pod. A variable in env replaces one of the chart's, and resources are merged.
  podLabels: {}
  podAnnotations: {}
  env: []
  envFrom: []
  volumes: []
  volumeMounts: []
  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  # A field here replaces that of the chart, and null removes it. The chart's meet the standard "restricted".
  podSecurityContext: {}
  securityContext: {}

workers:
  # Bounds for the autoscaler. Set max to 0 to use only preemptible workers.
  min: 2
  max: 10
  # Concurrent tasks and memory limit of each worker. A worker requests one CPU per slot.
  slots: 2
  memory: 3Gi
  # The disk for map outputs. Every kind survives a restart of the container.
  #   ephemeral    a volume that is deleted with its pod
  #   persistent   a volume that the next pod of the same name gets, so that it can use the outputs on it
  #   node         space on the node's disk. Kubernetes evicts a worker that uses more than the size
  disk: {kind: ephemeral, size: 50Gi, storageClass: ""}
  # Time that a terminating worker may spend draining.
  drainSeconds: 300
  # The disruption budget: how many workers may be evicted at once.
  maxUnavailable: 1
  # The keys from sandbox to volumeMounts apply to the preemptible workers too.
  # Unless this is none, the pod's seccompProfile and appArmorProfile are Unconfined, so that the sandbox can start.
  sandbox: auto
  # For nodes with Ubuntu 24.04 or later: {appArmorProfile: {type: Localhost, localhostProfile: jangada-worker}}
  podSecurityContext: {}
  # With {procMount: Unmasked} and hostUsers: false, a job cannot see the processes of other jobs.
  securityContext: {}
  hostUsers: true
  # The Secret of each user, such as {ana: ana-secrets}. Each of its keys is a secret that the user's jobs can name.
  secrets: {}
  # For example: {memory-per-slot: 1GiB, disks: [/mnt/a, /mnt/b]}
  settings: {}
  podLabels: {}
  podAnnotations: {}
  env: []
  envFrom: []
  volumes: []
  volumeMounts: []
  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""

preemptible:
  # The largest size of a second pool, which scales from zero with the number of runnable tasks. 0 means no such pool.
  # It needs KEDA, and a Prometheus server that scrapes the masters.
  max: 0
  prometheus: ""
  # Selects this cluster's series in Prometheus. The default matches monitoring.serviceMonitor, or else job="jangada".
  metricLabels: ""
  # Time without work after which the last worker is removed.
  idleSeconds: 300
  slots: 2
  memory: 3Gi
  disk: {kind: ephemeral, size: 50Gi, storageClass: ""}
  # Keep this below the notice that your cloud gives.
  drainSeconds: 20
  maxUnavailable: 25%
  # The keys from settings to volumeMounts are added to those of the workers.
  settings: {}
  podSecurityContext: {}
  securityContext: {}
  podLabels: {}
  podAnnotations: {}
  env: []
  envFrom: []
  volumes: []
  volumeMounts: []
  resources: {}
  # Place the pool on spot or preemptible nodes.
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""

console:
  # Without a Service, the console listens on loopback, for kubectl port-forward. With one, it serves plain HTTP.
  # hosts lists further names by which browsers reach it.
  service: {enabled: false, type: ClusterIP, annotations: {}, hosts: []}
  # An Ingress includes the Service. Set tlsSecret unless your controller has its own certificate.
  ingress: {enabled: false, host: "", className: "", tlsSecret: "", annotations: {}}
  settings: {}
  podLabels: {}
  podAnnotations: {}
  env: []
  envFrom: []
  volumes: []
  volumeMounts: []
  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  podSecurityContext: {}
  securityContext: {}

# The Job that restarts the masters and then the workers after a change. It runs on the nodes of the masters.
upgrade:
  # The Job fails after this time, and leaves the remaining pods as they are.
  timeoutSeconds: 21600
  podLabels: {}
  podAnnotations: {}
  resources: {}
  podSecurityContext: {}
  securityContext: {}

# These need the Prometheus Operator. The labels are those by which your Prometheus selects its objects.
monitoring:
  serviceMonitor: {enabled: false, labels: {}, interval: 15s}
  alerts: {enabled: false, labels: {}}

# Admits only the pods of this release, and the peers below, such as [{namespaceSelector: {matchLabels: {team: data}}}].
networkPolicy:
  enabled: false
  # May call the masters.
  clients: []
  # May scrape the masters.
  monitoring: []
  # May reach the console, such as an ingress controller.
  console: []
  # Keeps workers and their jobs from the cloud's metadata service, even if enabled is false. Workers then cannot use
  # the role of their node. It allows all other outgoing traffic, also if another policy would deny it.
  blockMetadata: false
  # The address of most clouds, that of GKE's metadata server, and the IPv6 addresses of AWS and Google Cloud.
  metadataAddresses: [169.254.169.254/32, 169.254.169.252/32, "fd00:ec2::254/128", "fd20:ce::254/128"]

data:
  # Size of a shared volume that all workers mount at /data. Set to "" to create no volume.
  storage: 100Gi
  storageClass: ""
  # Name of a Secret that holds AWS_REGION and the other environment variables for S3.
  s3Secret: ""
  # Location of named data sets.
  warehouse: /data/home
