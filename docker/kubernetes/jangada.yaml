---
# Source: jangada/templates/masters.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: jangada-master}
spec:
  minAvailable: 2
  unhealthyPodEvictionPolicy: AlwaysAllow # lets an upgrade replace masters that cannot start
  selector:
    matchLabels: {app: jangada-master}
---
# Source: jangada/templates/workers.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: jangada-worker}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: jangada-worker}
---
# Source: jangada/templates/upgrade.yaml
apiVersion: v1
kind: ServiceAccount
metadata: {name: jangada-upgrade}
---
# Source: jangada/templates/workers.yaml
apiVersion: v1
kind: ServiceAccount
metadata: {name: jangada-worker, annotations: {}}
---
# Source: jangada/templates/masters.yaml
# The addresses are not part of the pods, so that a change of the members restarts no other process.
apiVersion: v1
kind: ConfigMap
metadata: {name: jangada-masters}
data:
  group: "m1=jangada-m1:7101/jangada-m1:7102/jangada-m1:7103,m2=jangada-m2:7101/jangada-m2:7102/jangada-m2:7103,m3=jangada-m3:7101/jangada-m3:7102/jangada-m3:7103"
  masters: "jangada-m1:7102,jangada-m2:7102,jangada-m3:7102"
---
# Source: jangada/templates/upgrade.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: jangada-upgrade}
data:
  upgrade.jq: |
    # Chooses the next step of upgrade.sh for the masters, or for one pool of workers.
    # Input: [StatefulSet list, pod list, the body of /readyz by the name of each master's pod that is ready].
    # $begun: whether the script has restarted a pod of this group.
    . as [$sets, $pods, $probes]
    | ($sets.items | map({key: .metadata.name, value: .status.updateRevision}) | from_entries) as $revisions
    | [$pods.items[]
        | .metadata.labels.master as $master
        | ($probes[.metadata.name] // "") as $probe
        | {
            name: .metadata.name,
            uid: .metadata.uid,
            isMaster: ($master != null),
            isEnding: (.metadata.deletionTimestamp != null),
            isOld: (.metadata.labels["controller-revision-hash"] != $revisions[.metadata.ownerReferences[0].name // ""]),
            hasStarted: any(.status.containerStatuses[]?; .started and (.name == "master" or .name == "worker")),
            isReady: (any(.status.conditions[]?; .type == "Ready" and .status == "True") and ($master == null or $probe != "")),
            isLeader: ($probe | contains("[+]leader: \($master)\n"))
          }] as $all
    | ($all | map(select(.isOld))) as $old
    | ($all | map(select(.isOld | not))) as $new
    | ($old | map(select(.hasStarted | not)) | first) as $down
    # A pod that is not ready goes first, and the leader goes last.
    | ($old | sort_by(.isReady, .isLeader, .name) | first) as $next
    | def names: map(.name) | join(", ");
      if any($sets.items[]; .status.observedGeneration != .metadata.generation) then
        "wait Kubernetes has not processed the change yet"
      # A master that is down does not hold up a change that concerns only the workers.
      elif $old == [] and ($begun | not) then "done"
      elif any($all[]; .isEnding) then "wait \($all | map(select(.isEnding)) | names) is stopping"
      elif ($all | length) < ($sets.items | map(.spec.replicas) | add // 0) then "wait a pod has not been created yet"
      # Replacing a pod that does not run costs nothing, and it is how a wrong image or setting is corrected. If the new
      # pods do not start either, an old one that is only restarting must stay, or the quorum would be lost for good.
      elif $down and all($new[]; .hasStarted) then "evict \($down.name) \($down.uid)"
      elif any($new[]; .isReady | not) then "wait \($new | map(select(.isReady | not)) | names) is not ready"
      elif $old == [] then "done"
      else
        # If one of three masters is down and another one stops, there is no quorum.
        ($old | map(select(.isMaster and (.isReady | not) and .name != $next.name))) as $others
        | if $others != [] then "wait \($others | names) is not ready" else "evict \($next.name) \($next.uid)" end
      end
  upgrade.sh: |
    #!/usr/bin/env bash
    # Usage: upgrade.sh APP...
    # Restarts the outdated pods with each label app=APP, one pod at a time and one APP after another. upgrade.jq chooses
    # the next step from the current state alone, so this script can be interrupted and started again.
    set -euo pipefail
    account=${ACCOUNT:-/var/run/secrets/kubernetes.io/serviceaccount}
    namespace=$(<"$account/namespace")
    host=$KUBERNETES_SERVICE_HOST
  
    for command in curl jq; do
      command -v "$command" >/dev/null || { echo "the image has no $command: add it to the base image"; exit 1; }
    done
  
    bracket() { case $1 in *:*) echo "[$1]" ;; *) echo "$1" ;; esac; }
  
    # api GROUP PATH [OPTION...]: calls Kubernetes. The token is read each time because it rotates, and is no argument.
    api() {
      curl -sSg --fail-with-body --max-time 30 --cacert "$account/ca.crt" \
        -H @<(printf 'Authorization: Bearer %s\n' "$(<"$account/token")") \
        "https://$(bracket "$host"):$KUBERNETES_SERVICE_PORT/$1/namespaces/$namespace/$2" "${@:3}"
    }
  
    # Prints the current /readyz of each master among the pods on stdin. Kubernetes notices a failure only after 15 s.
    probes() {
      jq -r '.items[] | select(.metadata.labels.master and .status.podIP) | .metadata.name + " " + .status.podIP' |
        while read -r pod address; do
          { curl -sfg --noproxy '*' --max-time 5 "http://$(bracket "$address"):7103/readyz" || true; } |
            jq -Rs --arg pod "$pod" '{($pod): .}'
        done | jq -s 'add // {}'
    }
  
    # Prints the next step for an app: "done", "wait REASON" or "evict POD UID".
    next_step() {
      local sets pods
      sets=$(api apis/apps/v1 "statefulsets?labelSelector=app%3D$1") &&
        pods=$(api api/v1 "pods?labelSelector=app%3D$1") &&
        { echo "$sets" "$pods"; probes <<<"$pods"; } |
        jq -rs --argjson begun "$begun" -f "${0%/*}/upgrade.jq" ||
        echo "wait the Kubernetes API does not answer"
    }
  
    say() { [ "$1" = "${said:-}" ] || echo "$(date +%T) $1"; said=$1; }
  
    for app in "$@"; do
      begun=false
      while read -r step rest < <(next_step "$app") && [ "$step" != 'done' ]; do
        if [ "$step" = evict ]; then
          begun=true pod=${rest% *}
          # An eviction respects the disruption budget. The uid keeps it from hitting the pod's successor.
          body='{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'$pod'"},
            "deleteOptions": {"preconditions": {"uid": "'${rest#* }'"}}}'
          if answer=$(api api/v1 "pods/$pod/eviction" -H 'Content-Type: application/json' -d "$body" 2>/dev/null); then
            say "restarting $pod"
          else
            say "waiting: $pod cannot be evicted: $(jq -r .message <<<"$answer" 2>&1)"
          fi
        else
          say "waiting: $rest"
        fi
        sleep 2
      done
      [ "$step" = 'done' ] || { echo "cannot tell the state of $app"; exit 1; }
      say "$app is up to date"
    done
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
# Source: jangada/templates/upgrade.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: jangada-upgrade}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
---
# Source: jangada/templates/upgrade.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: jangada-upgrade}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: jangada-upgrade}
subjects: [{kind: ServiceAccount, name: jangada-upgrade}]
---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m1, labels: {"app":"jangada-master","master":"m1"}}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {"app":"jangada-master","master":"m1"}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m2, labels: {"app":"jangada-master","master":"m2"}}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {"app":"jangada-master","master":"m2"}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
# Source: jangada/templates/masters.yaml
apiVersion: v1
kind: Service
metadata: {name: jangada-m3, labels: {"app":"jangada-master","master":"m3"}}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {"app":"jangada-master","master":"m3"}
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
      labels: {"app":"jangada-console","app.kubernetes.io/instance":"jangada"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"RuntimeDefault"}}
      serviceAccountName: jangada-worker
      automountServiceAccountToken: false
      containers:
        - name: console
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {}
          args:
            - console
            - "--http-address=127.0.0.1:7100"
          env:
            - {"name":"JANGADA_MASTERS","value":"/etc/jangada@jangada-m1:7102,jangada-m2:7102,jangada-m3:7102"}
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
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: jangada-worker}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: jangada-worker}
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
metadata: {name: jangada-m1, labels: {"app":"jangada-master","master":"m1"}}
spec:
  serviceName: jangada-m1
  replicas: 1
  updateStrategy: {type: OnDelete} # the upgrade Job restarts the pods in order
  selector:
    matchLabels: {"app":"jangada-master","master":"m1"}
  template:
    metadata:
      labels: {"app":"jangada-master","app.kubernetes.io/instance":"jangada","master":"m1"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"RuntimeDefault"}}
      automountServiceAccountToken: false
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
      containers:
        - name: master
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"500m"}}
          args:
            - master
            - "--cluster-id=jangada"
            - "--directory=/var/lib/jangada/m1"
            - "--id=m1"
            - "--listen-host=0.0.0.0"
            - "--security=/etc/jangada"
            - "--warehouse=/data/home"
          env:
            - {"name":"JANGADA_BOOTSTRAP","valueFrom":{"configMapKeyRef":{"key":"bootstrap","name":"jangada-founding","optional":true}}}
            - {"name":"JANGADA_GROUP","valueFrom":{"configMapKeyRef":{"key":"group","name":"jangada-masters"}}}
            - {"name":"JANGADA_JAVA_OPTS","value":"-XX:MaxRAMPercentage=60"}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
      volumes:
        - {name: keys, secret: {secretName: jangada-m1, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
# Source: jangada/templates/masters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-m2, labels: {"app":"jangada-master","master":"m2"}}
spec:
  serviceName: jangada-m2
  replicas: 1
  updateStrategy: {type: OnDelete} # the upgrade Job restarts the pods in order
  selector:
    matchLabels: {"app":"jangada-master","master":"m2"}
  template:
    metadata:
      labels: {"app":"jangada-master","app.kubernetes.io/instance":"jangada","master":"m2"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"RuntimeDefault"}}
      automountServiceAccountToken: false
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
      containers:
        - name: master
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"500m"}}
          args:
            - master
            - "--cluster-id=jangada"
            - "--directory=/var/lib/jangada/m2"
            - "--id=m2"
            - "--listen-host=0.0.0.0"
            - "--security=/etc/jangada"
            - "--warehouse=/data/home"
          env:
            - {"name":"JANGADA_BOOTSTRAP","valueFrom":{"configMapKeyRef":{"key":"bootstrap","name":"jangada-founding","optional":true}}}
            - {"name":"JANGADA_GROUP","valueFrom":{"configMapKeyRef":{"key":"group","name":"jangada-masters"}}}
            - {"name":"JANGADA_JAVA_OPTS","value":"-XX:MaxRAMPercentage=60"}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
      volumes:
        - {name: keys, secret: {secretName: jangada-m2, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
# Source: jangada/templates/masters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-m3, labels: {"app":"jangada-master","master":"m3"}}
spec:
  serviceName: jangada-m3
  replicas: 1
  updateStrategy: {type: OnDelete} # the upgrade Job restarts the pods in order
  selector:
    matchLabels: {"app":"jangada-master","master":"m3"}
  template:
    metadata:
      labels: {"app":"jangada-master","app.kubernetes.io/instance":"jangada","master":"m3"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"RuntimeDefault"}}
      automountServiceAccountToken: false
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {"matchLabels":{"app":"jangada-master"}}}
      containers:
        - name: master
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"500m"}}
          args:
            - master
            - "--cluster-id=jangada"
            - "--directory=/var/lib/jangada/m3"
            - "--id=m3"
            - "--listen-host=0.0.0.0"
            - "--security=/etc/jangada"
            - "--warehouse=/data/home"
          env:
            - {"name":"JANGADA_BOOTSTRAP","valueFrom":{"configMapKeyRef":{"key":"bootstrap","name":"jangada-founding","optional":true}}}
            - {"name":"JANGADA_GROUP","valueFrom":{"configMapKeyRef":{"key":"group","name":"jangada-masters"}}}
            - {"name":"JANGADA_JAVA_OPTS","value":"-XX:MaxRAMPercentage=60"}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
          startupProbe: {httpGet: {path: /livez, port: 7103}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7103}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7103}, timeoutSeconds: 5, periodSeconds: 5}
      volumes:
        - {name: keys, secret: {secretName: jangada-m3, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

---
# Source: jangada/templates/workers.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: jangada-worker, labels: {app: jangada-worker}}
spec:
  serviceName: jangada-worker
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete} # the upgrade Job restarts the workers after the masters
  selector:
    matchLabels: {app: jangada-worker}
  template:
    metadata:
      labels: {"app":"jangada-worker","app.kubernetes.io/instance":"jangada"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"appArmorProfile":{"type":"Unconfined"},"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"Unconfined"}}
      serviceAccountName: jangada-worker
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 330 # the worker drains on SIGTERM
      containers:
        - name: worker
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {"limits":{"memory":"3Gi"},"requests":{"cpu":"2"}}
          args:
            - worker
            - "--directory=/var/lib/jangada/worker"
            - "--drain-grace=300s"
            - "--listen-host=0.0.0.0"
            - "--listen-port=7200"
            - "--probe-port=7201"
            - "--sandbox=auto"
            - "--security=/etc/jangada"
            - "--slots=2"
          env:
            - {"name":"JANGADA_ADVERTISED_HOST","valueFrom":{"fieldRef":{"fieldPath":"status.podIP"}}}
            - {"name":"JANGADA_ID","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}}
            - {"name":"JANGADA_MASTERS","valueFrom":{"configMapKeyRef":{"key":"masters","name":"jangada-masters"}}}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
            - {name: data, mountPath: /data}
          startupProbe: {httpGet: {path: /livez, port: 7201}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: 7201}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: 7201}, timeoutSeconds: 5, periodSeconds: 5}
      volumes:
        - {name: state, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}}}
        - {name: keys, secret: {secretName: jangada-worker, defaultMode: 288}} # 0440
        - {name: data, persistentVolumeClaim: {claimName: jangada-data}}
---
# Source: jangada/templates/upgrade.yaml
# Each upgrade and each rollback creates this Job under a new name. Helm applies Jobs after StatefulSets.
apiVersion: batch/v1
kind: Job
metadata:
  name: jangada-upgrade-ca49e12f
  labels: {app: jangada-upgrade}
spec:
  activeDeadlineSeconds: 21600
  template:
    metadata:
      labels: {"app":"jangada-upgrade","app.kubernetes.io/instance":"jangada"}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {"fsGroup":7100,"fsGroupChangePolicy":"OnRootMismatch","runAsGroup":7100,"runAsNonRoot":true,"runAsUser":7100,"seccompProfile":{"type":"RuntimeDefault"}}
      serviceAccountName: jangada-upgrade
      restartPolicy: OnFailure
      containers:
        - name: upgrade
          image: "jangada:0.0.0"
          imagePullPolicy: IfNotPresent
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}
          resources: {"limits":{"memory":"256Mi"},"requests":{"cpu":"50m"}}
          command: [tini, -g, --, bash, /upgrade/upgrade.sh, jangada-master, jangada-worker, jangada-worker-preemptible]
          volumeMounts: [{name: scripts, mountPath: /upgrade}]
      volumes: [{name: scripts, configMap: {name: jangada-upgrade}}]
