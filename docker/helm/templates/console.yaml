{{- $name := .Release.Name }}
{{- $app := printf "%s-console" $name }}
{{- $console := .Values.console }}
{{- $isExposed := or $console.service.enabled $console.ingress.enabled }}
{{- $settings := dict "http-address" "127.0.0.1:7100" }}
{{- if $isExposed }}
{{- $service := printf "%s.%s" $app .Release.Namespace }}
{{- $hosts := concat (list $app $service (printf "%s.svc" $service) (printf "%s.svc.cluster.local" $service) $console.ingress.host) $console.service.hosts }}
{{- $settings = dict "http-address" "0.0.0.0:7100" "allow-plaintext-beyond-loopback" true "host-names" (compact $hosts) }}
{{- end }}
{{- $addresses := list }}
{{- range $id, $_ := include "jangada.members" . | fromJson }}{{ $addresses = append $addresses (printf "%s-%s:7102" $name $id) }}{{ end }}
{{- $env := dict "JANGADA_MASTERS" (dict "value" (printf "/etc/jangada@%s" (join "," $addresses))) }}
{{- $pod := dict "root" . "role" $console "labels" (dict "app" $app) "secret" "operator" "hasData" true "command" "console" "settings" $settings "env" $env }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $app }}}
spec:
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector:
    matchLabels: {app: {{ $app }}}
  template:
    {{ include "jangada.pod" $pod }}
      serviceAccountName: {{ include "jangada.serviceAccount" . }}
      automountServiceAccountToken: false
      containers:
        - name: console
          {{ include "jangada.container" $pod }}
          {{- if $isExposed }}
          {{ include "jangada.probes" 7100 }}
          {{- end }}
      volumes:
        - {name: state, emptyDir: {}}
        {{ include "jangada.volumes" $pod }}
{{- if $isExposed }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $app }}, annotations: {{ toJson $console.service.annotations }}}
spec:
  type: {{ $console.service.type }}
  selector: {app: {{ $app }}}
  ports: [{name: http, port: 7100}]
{{- end }}
{{- if $console.ingress.enabled }}
{{- $host := required "set console.ingress.host to the console's host name" $console.ingress.host }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: {{ $app }}, annotations: {{ toJson $console.ingress.annotations }}}
spec:
  {{- with $console.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $console.ingress.tlsSecret }}
  tls: [{hosts: [{{ quote $host }}], secretName: {{ quote . }}}]
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: {{ $app }}, port: {name: http}}}}]
{{- end }}
