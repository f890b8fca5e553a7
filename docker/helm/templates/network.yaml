{{- $name := .Release.Name }}
{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- $release := dict "podSelector" (dict "matchLabels" (dict "app.kubernetes.io/instance" $name)) }}
# Only incoming traffic is restricted, because jobs need their storage and their databases.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}}
spec:
  podSelector: {{ toJson $release.podSelector }}
  policyTypes: [Ingress]
  ingress:
    - {ports: [{port: 7101}], from: [{podSelector: {matchLabels: {app: {{ $name }}-master}}}]}
    - {ports: [{port: 7102}], from: {{ prepend $policy.clients $release | toJson }}}
    - {ports: [{port: 7103}], from: {{ concat (list $release) $policy.clients $policy.monitoring | toJson }}}
    - {ports: [{port: 7200}, {port: 7201}], from: [{{ toJson $release }}]}
    {{- /* An empty list of peers would admit everyone. */}}
    {{- with $policy.console }}
    - {ports: [{port: 7100}], from: {{ toJson . }}}
    {{- end }}
{{- end }}
