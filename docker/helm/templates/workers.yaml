{{- $name := .Release.Name }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}-worker}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: {{ $name }}-worker}
  template:
    metadata:
      labels: {app: {{ $name }}-worker}
    spec:
      {{ include "jangada.pod" . }}
      containers:
        - name: worker
          image: {{ .Values.image }}
          {{ include "jangada.container" . }}
          args: [worker, --directory=/var/lib/jangada/worker, --security=/etc/jangada, --listen-host=0.0.0.0, --listen-port=7200, --probe-port=7201]
          env:
            - {name: JANGADA_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: JANGADA_ADVERTISED_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: JANGADA_MASTERS, value: "{{ include "jangada.masters" . }}"}
            - {name: JANGADA_SLOTS, value: {{ quote .Values.workers.slots }}}
            - {name: JANGADA_SANDBOX, value: {{ .Values.workers.sandbox }}}
            - {name: JANGADA_DRAIN_GRACE, value: {{ .Values.workers.drainSeconds }}s}
          resources:
            requests: {cpu: {{ quote .Values.workers.slots }}}
            limits: {memory: {{ .Values.workers.memory }}}
          {{ include "jangada.probes" 7201 }}
          {{- with .Values.data.s3Secret }}
          envFrom: [{secretRef: {name: {{ . }}}}]
          {{- end }}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
            {{- if .Values.data.storage }}
            - {name: data, mountPath: /data}
            {{- end }}
      volumes:
        - {name: state, emptyDir: {}}
        - {name: keys, secret: {secretName: {{ $name }}-worker, defaultMode: 288}} # 0440
        {{- if .Values.data.storage }}
        - {name: data, persistentVolumeClaim: {claimName: {{ $name }}-data}}
        {{- end }}
      terminationGracePeriodSeconds: {{ add .Values.workers.drainSeconds 30 }} # the worker drains on SIGTERM
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{ $name }}-worker}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}-worker}
  minReplicas: {{ .Values.workers.min }}
  maxReplicas: {{ .Values.workers.max }}
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  behavior:
    scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
{{- if .Values.data.storage }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-data
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteMany]
  {{- with .Values.data.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources: {requests: {storage: {{ .Values.data.storage }}}}
{{- end }}
