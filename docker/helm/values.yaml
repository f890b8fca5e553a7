image: jangada:0.1.0
masters:
  # By id. Each has a StatefulSet of its own, for an id is never used again. {join: true} for one that is added later.
  members: {m1: {}, m2: {}, m3: {}}
  storage: 10Gi
  memory: 1Gi
workers:
  min: 2
  max: 10
  slots: 2
  memory: 3Gi
  drainSeconds: 300
  sandbox: auto
data:
  # A volume that all workers mount at /data; "" for none.
  storage: 100Gi
  storageClass: ""
  # A secret with AWS_REGION and the other variables for S3.
  s3Secret: ""
  # Where named data sets lie.
  home: /data/home
