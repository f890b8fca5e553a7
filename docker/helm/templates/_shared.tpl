{{- define "jangada.group" -}}
{{- range $i, $id := keys .Values.masters.members | sortAlpha }}
{{- $host := printf "%s-%s" $.Release.Name $id }}
{{- if $i }},{{ end }}{{ $id }}={{ $host }}:7101/{{ $host }}:7102/{{ $host }}:7103
{{- end }}
{{- end }}

{{- define "jangada.masters" -}}
{{- range $i, $id := keys .Values.masters.members | sortAlpha }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $id }}:7102{{ end }}
{{- end }}

{{- define "jangada.pod" -}}
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 7100, runAsGroup: 7100, fsGroup: 7100, fsGroupChangePolicy: OnRootMismatch}
{{- end }}

{{- define "jangada.container" -}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "jangada.probes" -}}
          startupProbe: {httpGet: {path: /livez, port: {{ . }}}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: {{ . }}}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: {{ . }}}, timeoutSeconds: 5, periodSeconds: 5}
{{- end }}
