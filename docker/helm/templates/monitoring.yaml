{{- $name := .Release.Name }}
{{- $monitor := .Values.monitoring.serviceMonitor }}
{{- if $monitor.enabled }}
{{- /* Each master has its own monitor, because its certificate names only its own Service. */}}
{{- range $id, $_ := include "jangada.members" . | fromJson }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: {{ $name }}-{{ $id }}, labels: {{ toJson $monitor.labels }}}
spec:
  selector:
    matchLabels: {app: {{ $name }}-master, master: {{ quote $id }}}
  endpoints:
    - port: https
      scheme: https
      interval: {{ $monitor.interval }}
      tlsConfig:
        serverName: {{ $name }}-{{ $id }}
        ca: {secret: {name: {{ $name }}-prometheus, key: ca.crt}}
        cert: {secret: {name: {{ $name }}-prometheus, key: tls.crt}}
        keySecret: {name: {{ $name }}-prometheus, key: tls.key}
      relabelings:
        - {action: replace, targetLabel: job, replacement: jangada}
        - {action: replace, targetLabel: instance, replacement: {{ quote $id }}}
        - {action: replace, targetLabel: release, replacement: {{ $.Release.Namespace }}/{{ $name }}}
{{- end }}
{{- end }}
{{- if .Values.monitoring.alerts.enabled }}
{{- $series := include "jangada.series" . }}
{{- $rules := .Files.Get "alerts.yml" | fromYaml }}
{{- /* The rules are written for one cluster. Restrict each to this release, or another leader could hide a missing one. */}}
{{- range $rules.groups }}
{{- range .rules }}
{{- $expr := regexReplaceAll "\\b(jangada_\\w+)" .expr (printf "${1}{%s}" $series) | replace "}{" "," }}
{{- $_ := set . "expr" (replace "up{job=\"jangada\"}" (printf "up{%s}" $series) $expr) }}
{{- $_ := set .labels "release" (printf "%s/%s" $.Release.Namespace $name) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: {{ $name }}, labels: {{ toJson .Values.monitoring.alerts.labels }}}
spec:
  {{- toYaml $rules | nindent 2 }}
{{- end }}
