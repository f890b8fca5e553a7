---
# Source: jangada/templates/masters.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: jangada-master}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: jangada-master}
---
# Source: jangada/templates/workers.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: jangada-data
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 100Gi}}

---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m1}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {app: jangada-master, master: m1}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m2}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {app: jangada-master, master: m2}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m3}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {app: jangada-master, master: m3}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
# Source: jangada/templates/console.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: jangada-console}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: jangada-console}
  template:
    metadata:
      labels: {app: jangada-console}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: console
          image: jangada:0.1.0
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          args: [console] # listens on loopback; use kubectl port-forward
          env:
            - {name: JANGADA_MASTERS, value: "/etc/jangada@jangada-m1:7102,jangada-m2:7102,jangada-m3:7102"}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
            - {name: data, mountPath: /data}
      volumes:
        - {name: state, emptyDir: {}}
        - {name: keys, secret: {secretName: jangada-operator, defaultMode: 288}} # 0440
        - {name: data, persistentVolumeClaim: {claimName: jangada-data}}

---
# Source: jangada/templates/workers.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: jangada-worker}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: jangada-worker}
  template:
    metadata:
      labels: {app: jangada-worker}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: worker
          image: jangada:0.1.0
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          args: [worker, --directory=/var/lib/jangada/worker, --security=/etc/jangada, --listen-host=0.0.0.0, --listen-port=7200, --probe-port=7201]
          env:
            - {name: JANGADA_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: JANGADA_ADVERTISED_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: JANGADA_MASTERS, value: "jangada-m1:7102,jangada-m2:7102,jangada-m3:7102"}
            - {name: JANGADA_SLOTS, value: "2"}
            - {name: JANGADA_SANDBOX, value: auto}
            - {name: JANGADA_DRAIN_GRACE, value: 300s}
          resources:
            requests: {cpu: "2"}
            limits: {memory: 3Gi}
          startupProbe: {httpGet: {path: /livez, port: 7201}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7201}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7201}, timeoutSeconds: 5, periodSeconds: 5}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
            - {name: data, mountPath: /data}
      volumes:
        - {name: state, emptyDir: {}}
        - {name: keys, secret: {secretName: jangada-worker, defaultMode: 288}} # 0440
        - {name: data, persistentVolumeClaim: {claimName: jangada-data}}
      terminationGracePeriodSeconds: 330 # the worker drains on SIGTERM
---
# Source: jangada/templates/workers.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: jangada-worker}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: jangada-worker}
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  behavior:
    scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
---
# Source: jangada/templates/masters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-m1}
spec:
  serviceName: jangada-m1
  replicas: 1
  updateStrategy: {type: OnDelete} # prevents a change from restarting all masters at once
  selector:
    matchLabels: {app: jangada-master, master: m1}
  template:
    metadata:
      labels: {app: jangada-master, master: m1}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: jangada-master}}}
      containers:
        - name: master
          image: jangada:0.1.0
          args: [master, --id=m1, --directory=/var/lib/jangada/m1, --security=/etc/jangada, --bind-host=0.0.0.0]
          env:
            - {name: JANGADA_GROUP, value: "m1=jangada-m1:7101/jangada-m1:7102/jangada-m1:7103,m2=jangada-m2:7101/jangada-m2:7102/jangada-m2:7103,m3=jangada-m3:7101/jangada-m3:7102/jangada-m3:7103"}
            - {name: JANGADA_CLUSTER_ID, value: "jangada"}
            - {name: JANGADA_WAREHOUSE, value: "/data/home"}
            - {name: JANGADA_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
            - name: JANGADA_BOOTSTRAP # set only during the first start of the cluster
              valueFrom: {configMapKeyRef: {name: jangada-founding, key: bootstrap, optional: true}}
          resources:
            requests: {cpu: 500m}
            limits: {memory: 1Gi}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: jangada-m1, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
---
# Source: jangada/templates/masters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-m2}
spec:
  serviceName: jangada-m2
  replicas: 1
  updateStrategy: {type: OnDelete} # prevents a change from restarting all masters at once
  selector:
    matchLabels: {app: jangada-master, master: m2}
  template:
    metadata:
      labels: {app: jangada-master, master: m2}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: jangada-master}}}
      containers:
        - name: master
          image: jangada:0.1.0
          args: [master, --id=m2, --directory=/var/lib/jangada/m2, --security=/etc/jangada, --bind-host=0.0.0.0]
          env:
            - {name: JANGADA_GROUP, value: "m1=jangada-m1:7101/jangada-m1:7102/jangada-m1:7103,m2=jangada-m2:7101/jangada-m2:7102/jangada-m2:7103,m3=jangada-m3:7101/jangada-m3:7102/jangada-m3:7103"}
            - {name: JANGADA_CLUSTER_ID, value: "jangada"}
            - {name: JANGADA_WAREHOUSE, value: "/data/home"}
            - {name: JANGADA_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
            - name: JANGADA_BOOTSTRAP # set only during the first start of the cluster
              valueFrom: {configMapKeyRef: {name: jangada-founding, key: bootstrap, optional: true}}
          resources:
            requests: {cpu: 500m}
            limits: {memory: 1Gi}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: jangada-m2, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
---
# Source: jangada/templates/masters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-m3}
spec:
  serviceName: jangada-m3
  replicas: 1
  updateStrategy: {type: OnDelete} # prevents a change from restarting all masters at once
  selector:
    matchLabels: {app: jangada-master, master: m3}
  template:
    metadata:
      labels: {app: jangada-master, master: m3}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: jangada-master}}}
      containers:
        - name: master
          image: jangada:0.1.0
          args: [master, --id=m3, --directory=/var/lib/jangada/m3, --security=/etc/jangada, --bind-host=0.0.0.0]
          env:
            - {name: JANGADA_GROUP, value: "m1=jangada-m1:7101/jangada-m1:7102/jangada-m1:7103,m2=jangada-m2:7101/jangada-m2:7102/jangada-m2:7103,m3=jangada-m3:7101/jangada-m3:7102/jangada-m3:7103"}
            - {name: JANGADA_CLUSTER_ID, value: "jangada"}
            - {name: JANGADA_WAREHOUSE, value: "/data/home"}
            - {name: JANGADA_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
            - name: JANGADA_BOOTSTRAP # set only during the first start of the cluster
              valueFrom: {configMapKeyRef: {name: jangada-founding, key: bootstrap, optional: true}}
          resources:
            requests: {cpu: 500m}
            limits: {memory: 1Gi}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: jangada-m3, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
