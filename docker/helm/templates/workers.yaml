{{- $name := .Release.Name }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ include "jangada.serviceAccount" . }}, annotations: {{ toJson .Values.serviceAccount.annotations }}}
{{- end }}
{{- if .Values.workers.max }}
{{- if gt (int .Values.workers.min) (int .Values.workers.max) }}{{ fail "workers.min is larger than workers.max" }}{{ end }}
---
{{ include "jangada.workers" (dict "root" . "isPreemptible" false) }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{ $name }}-worker}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ $name }}-worker}
  minReplicas: {{ .Values.workers.min }}
  maxReplicas: {{ .Values.workers.max }}
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  behavior:
    scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}
{{- end }}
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
