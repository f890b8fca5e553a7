{{- $name := .Release.Name }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}-console}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: {{ $name }}-console}
  template:
    metadata:
      labels: {app: {{ $name }}-console}
    spec:
      {{ include "jangada.pod" . }}
      containers:
        - name: console
          image: {{ .Values.image }}
          {{ include "jangada.container" . }}
          args: [console] # listens on loopback; use kubectl port-forward
          env:
            - {name: JANGADA_MASTERS, value: "/etc/jangada@{{ include "jangada.masters" . }}"}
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
        - {name: keys, secret: {secretName: {{ $name }}-operator, defaultMode: 288}} # 0440
        {{- if .Values.data.storage }}
        - {name: data, persistentVolumeClaim: {claimName: {{ $name }}-data}}
        {{- end }}
