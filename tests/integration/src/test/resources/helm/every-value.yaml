# Sets every optional value of the chart. ManifestsIT looks for each of them in the rendered objects.
imagePullSecrets: [{name: pull-secret}]
serviceAccount: {annotations: {example.org/role: batch-role}}
masters:
  members: {m1: {zone: zone-a}, m2: {storageClass: other-class}}
  storageClass: master-class
  spread: {nodes: required, zones: required}
  settings: {timeout-scale: 3, snapshot-entries: 1000000}
  podLabels: {team: data, app: ignored}
  podAnnotations: {example.org/note: master-note}
  env: [{name: JANGADA_JAVA_OPTS, value: -Xmx3g}]
  resources: {requests: {cpu: "2"}}
  nodeSelector: {kind: on-demand}
  tolerations: [{key: masters, operator: Exists}]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: spot, operator: DoesNotExist}]}]
  priorityClassName: master-priority
  podSecurityContext: {fsGroup: null}
workers:
  podSecurityContext: {appArmorProfile: {type: Localhost, localhostProfile: jangada-worker}}
  securityContext: {procMount: Unmasked}
  hostUsers: false
  secrets: {ana: ana-secrets, Bo_2: bo-secrets}
  disk: {kind: persistent, size: 500Gi, storageClass: worker-class}
  maxUnavailable: 2
  settings: {memory-per-slot: 1GiB, disks: [/mnt/a, /mnt/b], json-logs: true}
  env: [{name: HADOOP_CONF_DIR, value: /etc/hadoop}]
  envFrom: [{configMapRef: {name: more-variables}}]
  volumes: [{name: hadoop, configMap: {name: hadoop-site}}]
  volumeMounts: [{name: hadoop, mountPath: /etc/hadoop}]
preemptible:
  max: 50
  prometheus: http://prometheus:9090
  disk: {kind: node, size: 30Gi}
  settings: {json-logs: false}
  nodeSelector: {kind: spot}
  podSecurityContext: {supplementalGroups: [44]}
console:
  ingress: {enabled: true, host: console.example.org, className: proxy, tlsSecret: console-tls}
monitoring:
  serviceMonitor: {enabled: true, labels: {prometheus: main}}
  alerts: {enabled: true}
networkPolicy:
  enabled: true
  blockMetadata: true
  clients: [{namespaceSelector: {matchLabels: {team: data}}}]
  monitoring: [{namespaceSelector: {matchLabels: {team: operations}}}]
data: {s3Secret: aws}
