image: jangada:0.1.0
masters:
  # The masters, by id. Each has its own StatefulSet because an id is never reused.
  # Set {join: true} for a master that is added to an existing cluster.
  members: {m1: {}, m2: {}, m3: {}}
  # Volume size and memory limit of each master.
  storage: 10Gi
  memory: 1Gi
workers:
  # Bounds for the autoscaler.
  min: 2
  max: 10
  # Concurrent tasks and memory limit of each worker. A worker requests one CPU per slot.
  slots: 2
  memory: 3Gi
  # Time that a terminating worker may spend draining.
  drainSeconds: 300
  sandbox: auto
data:
  # Size of a shared volume that all workers mount at /data. Set to "" to create no volume.
  storage: 100Gi
  storageClass: ""
  # Name of a Secret that holds AWS_REGION and the other environment variables for S3.
  s3Secret: ""
  # Location of named data sets.
  warehouse: /data/home
