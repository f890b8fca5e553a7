{{- if .Values.preemptible.max }}
{{- $pool := .Values.preemptible }}
{{ include "jangada.workers" (dict "root" . "isPreemptible" true) }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: {{ .Release.Name }}-worker-preemptible}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ .Release.Name }}-worker-preemptible}
  minReplicaCount: 0
  maxReplicaCount: {{ $pool.max }}
  pollingInterval: 15
  cooldownPeriod: {{ $pool.idleSeconds }}
  triggers:
    - type: prometheus
      metadata:
        serverAddress: {{ required "set preemptible.prometheus to the URL of the Prometheus server that scrapes the masters" $pool.prometheus | quote }}
        {{- $reserved := mul (min .Values.workers.min .Values.workers.max) .Values.workers.slots }}
        # The leader's count, less the slots of the ordinary workers that always run.
        query: {{ printf "clamp_min(max(jangada_tasks_runnable{%[1]s} and jangada_raft_is_leader{%[1]s} == 1) - %[2]d, 0)" ($pool.metricLabels | default (include "jangada.series" .)) $reserved | quote }}
        threshold: {{ quote $pool.slots }}
        ignoreNullValues: "false" # a missing value during an election must not count as zero
{{- end }}
