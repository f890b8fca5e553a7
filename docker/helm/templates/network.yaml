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
{{- if $policy.blockMetadata }}
{{- $blocked := dict "0.0.0.0/0" list "::/0" list }}
{{- range required "set networkPolicy.metadataAddresses to the addresses to block" $policy.metadataAddresses }}
{{- $all := ternary "::/0" "0.0.0.0/0" (contains ":" .) }}
{{- $_ := set $blocked $all (append (get $blocked $all) .) }}
{{- end }}
---
# A policy can only allow traffic, so this one allows every destination but the metadata services.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}-metadata}
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [{{ $name }}-worker, {{ $name }}-worker-preemptible]}]
  policyTypes: [Egress]
  egress:
    - to:
        - {namespaceSelector: {}} # with Cilium, an ipBlock matches no pod
        {{- range $all, $addresses := $blocked }}
        - {ipBlock: {cidr: {{ quote $all }}{{ with $addresses }}, except: {{ toJson . }}{{ end }}}}
        {{- end }}
    - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]} # Google's name server has the metadata address
{{- end }}
