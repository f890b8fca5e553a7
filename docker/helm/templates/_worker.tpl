{{/* The Deployment of one pool. Its pods' names start with RELEASE-worker-, as the pool certificate requires. */}}
{{- define "jangada.workers" -}}
{{- $name := .Release.Name }}
{{- $app := printf "%s-worker%s" $name (ternary "-preemptible" "" .isPreemptible) }}
{{- $pool := ternary .Values.preemptible .Values.workers .isPreemptible -}}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $app }}}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: {{ $app }}}
  template:
    metadata:
      labels: {app: {{ $app }}}
    spec:
      {{ include "jangada.pod" . }}
      {{- with $pool.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with $pool.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      containers:
        - name: worker
          image: {{ .Values.image }}
          {{ include "jangada.container" . }}
          args: [worker, --directory=/var/lib/jangada/worker, --security=/etc/jangada, --listen-host=0.0.0.0, --listen-port=7200, --probe-port=7201]
          env:
            - {name: JANGADA_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: JANGADA_ADVERTISED_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: JANGADA_MASTERS, value: "{{ include "jangada.masters" . }}"}
            - {name: JANGADA_SLOTS, value: {{ quote $pool.slots }}}
            - {name: JANGADA_SANDBOX, value: {{ .Values.workers.sandbox }}}
            - {name: JANGADA_DRAIN_GRACE, value: {{ $pool.drainSeconds }}s}
            {{- if .isPreemptible }}
            - {name: JANGADA_PREEMPTIBLE, value: "true"}
            {{- end }}
          resources:
            requests: {cpu: {{ quote $pool.slots }}}
            limits: {memory: {{ $pool.memory }}}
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
      terminationGracePeriodSeconds: {{ add $pool.drainSeconds 30 }} # the worker drains on SIGTERM
{{- end }}
