image: jangada:0.1.0
masters:
  # The masters, by id. Each has its own StatefulSet because an id is never reused.
  # Set {join: true} for a master that is added to an existing cluster.
  members: {m1: {}, m2: {}, m3: {}}
  # Volume size and memory limit of each master.
  storage: 10Gi
  memory: 1Gi
workers:
  # Bounds for the autoscaler. Set max to 0 to use only preemptible workers.
  min: 2
  max: 10
  # Concurrent tasks and memory limit of each worker. A worker requests one CPU per slot.
  slots: 2
  memory: 3Gi
  # Time that a terminating worker may spend draining.
  drainSeconds: 300
  # Applies to the preemptible workers too.
  sandbox: auto
  nodeSelector: {}
  tolerations: []
preemptible:
  # The largest size of a second pool, which scales from zero with the number of runnable tasks. 0 means no such pool.
  # It needs KEDA, and a Prometheus server that scrapes the masters.
  max: 0
  prometheus: ""
  # Selects this cluster's series in Prometheus.
  metricLabels: job="jangada"
  # Time without work after which the last worker is removed.
  idleSeconds: 300
  slots: 2
  memory: 3Gi
  # Keep this below the notice that your cloud gives.
  drainSeconds: 20
  # Place the pool on spot or preemptible nodes.
  nodeSelector: {}
  tolerations: []
data:
  # Size of a shared volume that all workers mount at /data. Set to "" to create no volume.
  storage: 100Gi
  storageClass: ""
  # Name of a Secret that holds AWS_REGION and the other environment variables for S3.
  s3Secret: ""
  # Location of named data sets.
  warehouse: /data/home
