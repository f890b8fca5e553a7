{{- $name := .Release.Name }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}-master}
spec:
  minAvailable: {{ sub (len .Values.masters.members) 1 }}
  selector:
    matchLabels: {app: {{ $name }}-master}
{{- /* Each master has its own StatefulSet. With a shared one, a single master could not get its own secret, start with --join or be removed. */}}
{{- range $id, $master := .Values.masters.members }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-{{ $id }}}
spec:
  publishNotReadyAddresses: true # masters must reach each other before any of them is ready
  selector: {app: {{ $name }}-master, master: {{ $id }}}
  ports: [{name: raft, port: 7101}, {name: api, port: 7102}, {name: https, port: 7103}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}-{{ $id }}}
spec:
  serviceName: {{ $name }}-{{ $id }}
  replicas: 1
  updateStrategy: {type: OnDelete} # prevents a change from restarting all masters at once
  selector:
    matchLabels: {app: {{ $name }}-master, master: {{ $id }}}
  template:
    metadata:
      labels: {app: {{ $name }}-master, master: {{ $id }}}
    spec:
      {{ include "jangada.pod" $ }}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: {{ $name }}-master}}}
      containers:
        - name: master
          image: {{ $.Values.image }}
          args: [master, --id={{ $id }}, --directory=/var/lib/jangada/{{ $id }}, --security=/etc/jangada, --bind-host=0.0.0.0{{ if $master.join }}, --join{{ end }}]
          env:
            - {name: JANGADA_GROUP, value: "{{ include "jangada.group" $ }}"}
            - {name: JANGADA_CLUSTER_ID, value: {{ quote $name }}}
            - {name: JANGADA_WAREHOUSE, value: {{ quote $.Values.data.warehouse }}}
            - {name: JANGADA_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
            - name: JANGADA_BOOTSTRAP # set only during the first start of the cluster
              valueFrom: {configMapKeyRef: {name: {{ $name }}-founding, key: bootstrap, optional: true}}
          resources:
            requests: {cpu: 500m}
            limits: {memory: {{ $.Values.masters.memory }}}
          {{ include "jangada.container" $ }}
          {{ include "jangada.probes" 7103 }}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: {{ $name }}-{{ $id }}, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ $.Values.masters.storage }}}}
{{- end }}
