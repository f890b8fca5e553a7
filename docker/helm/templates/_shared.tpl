{{/* The masters by id, as JSON. Helm keeps a member that was set to null if the defaults do not have it. */}}
{{- define "jangada.members" -}}
{{- $members := dict }}
{{- range $id, $master := .Values.masters.members }}
{{- if kindIs "map" $master }}{{ $_ := set $members $id $master }}{{ end }}
{{- end }}
{{- toJson $members }}
{{- end }}

{{- define "jangada.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (ternary (printf "%s-worker" .Release.Name) "default" .Values.serviceAccount.create) }}
{{- end }}

{{/* Selects this cluster's series in Prometheus. */}}
{{- define "jangada.series" -}}
job="jangada"{{ if .Values.monitoring.serviceMonitor.enabled }},release="{{ .Release.Namespace }}/{{ .Release.Name }}"{{ end }}
{{- end }}

{{/* The spec of a volume claim, from a size and a storageClass. */}}
{{- define "jangada.claim" -}}
{accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .size }}}}{{ with .storageClass }}, storageClassName: {{ quote . }}{{ end }}}
{{- end }}

{{/*
The security contexts and the annotations of a pod, as JSON with the keys pod, container and annotations.
The arguments are those of "jangada.pod".
*/}}
{{- define "jangada.security" -}}
{{- $pod := dict "runAsNonRoot" true "runAsUser" 7100 "runAsGroup" 7100 "fsGroup" 7100 "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- $container := dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) }}
{{- $annotations := deepCopy (.role.podAnnotations | default dict) }}
{{- $annotation := printf "container.apparmor.security.beta.kubernetes.io/%s" (.command | default "upgrade") }}
{{- /* The runtime's profiles forbid new namespaces and mounts. Other pods name no AppArmor profile, because a node without AppArmor would reject them. */}}
{{- if .hasSandbox }}
{{- $_ := set $pod "seccompProfile" (dict "type" "Unconfined") }}
{{- if not (hasKey $annotations $annotation) }}{{ $_ := set $pod "appArmorProfile" (dict "type" "Unconfined") }}{{ end }}
{{- end }}
{{- range $key, $value := .role.podSecurityContext }}{{ $_ := set $pod $key $value }}{{ end }}
{{- range $key, $value := .role.securityContext }}{{ $_ := set $container $key $value }}{{ end }}
{{- if and (eq (toString $container.procMount) "Unmasked") (ne (toString .role.hostUsers) "false") }}
{{- fail "procMount: Unmasked is only for workers, and needs workers.hostUsers=false" }}
{{- end }}
{{- /* Before Kubernetes 1.30, an annotation selects the AppArmor profile. */}}
{{- if semverCompare "<1.30.0-0" .root.Capabilities.KubeVersion.Version }}
{{- with $container.appArmorProfile | default $pod.appArmorProfile }}
{{- $_ := set $annotations $annotation (get (dict "Unconfined" "unconfined" "RuntimeDefault" "runtime/default" "Localhost" (print "localhost/" .localhostProfile)) .type) }}
{{- end }}
{{- $_ := unset $pod "appArmorProfile" }}
{{- $_ := unset $container "appArmorProfile" }}
{{- end }}
{{- toJson (dict "pod" $pod "container" $container "annotations" $annotations) }}
{{- end }}

{{/*
The metadata of a pod, and the fields of its spec that all pods have.
root: the chart's context. role: the values of the pod's role. labels: the labels that selectors need.
hasSandbox: whether the pod runs bubblewrap.
*/}}
{{- define "jangada.pod" -}}
{{- $security := include "jangada.security" . | fromJson -}}
    metadata:
      labels: {{ merge (dict "app.kubernetes.io/instance" .root.Release.Name) .labels .role.podLabels | toJson }}
      {{- with $security.annotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      enableServiceLinks: false # service variables would start with JANGADA_ and clash with settings
      securityContext: {{ toJson $security.pod }}
      {{- if eq (toString .role.hostUsers) "false" }}
      hostUsers: false
      {{- end }}
      {{- with .root.Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- range $key := list "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
      {{- with get $.role $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
{{- end }}

{{/*
The fields of a container. root and role are as above.
command: the subcommand of jangada. settings, env, resources: the chart's own, which those of the role override.
*/}}
{{- define "jangada.container" -}}
          image: {{ quote .root.Values.image }}
          imagePullPolicy: {{ .root.Values.imagePullPolicy }}
          securityContext: {{ (include "jangada.security" . | fromJson).container | toJson }}
          resources: {{ mergeOverwrite (.resources | default dict) (deepCopy (.role.resources | default dict)) | toJson }}
          {{- if .command }}
          args:
            - {{ .command }}
            {{- range $key, $value := mergeOverwrite .settings (.role.settings | default dict) }}
            {{- if kindIs "slice" $value }}{{ $value = join "," $value }}{{ else if not (kindIs "string" $value) }}{{ $value = toJson $value }}{{ end }}
            - {{ printf "--%s=%s" $key $value | quote }}
            {{- end }}
          env:
            {{- $variables := dict }}
            {{- range .role.env }}{{ $_ := set $variables .name . }}{{ end }}
            {{- range $name, $source := .env }}
            {{- if not (hasKey $variables $name) }}
            - {{ merge (dict "name" $name) $source | toJson }}
            {{- end }}
            {{- end }}
            {{- range .role.env }}
            {{- if hasKey $variables .name }}
            - {{ get $variables .name | toJson }}{{ $_ := unset $variables .name }}
            {{- end }}
            {{- end }}
          {{- $sources := .role.envFrom | default list }}
          {{- if and .root.Values.data.s3Secret (ne .command "master") }}
          {{- $sources = prepend $sources (dict "secretRef" (dict "name" .root.Values.data.s3Secret)) }}
          {{- end }}
          {{- with $sources }}
          envFrom: {{ toJson . }}
          {{- end }}
          volumeMounts:
            - {name: state, mountPath: /var/lib/jangada}
            - {name: keys, mountPath: /etc/jangada, readOnly: true}
            {{- if and .root.Values.data.storage (ne .command "master") }}
            - {name: data, mountPath: /data}
            {{- end }}
            {{- range .role.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
          {{- end }}
{{- end }}

{{/* The volumes of a pod other than "state". secret: the name of its certificate, without the release. */}}
{{- define "jangada.volumes" -}}
        - {name: keys, secret: {secretName: {{ .root.Release.Name }}-{{ .secret }}, defaultMode: 288}} # 0440
        {{- if and .root.Values.data.storage .hasData }}
        - {name: data, persistentVolumeClaim: {claimName: {{ .root.Release.Name }}-data}}
        {{- end }}
        {{- range .role.volumes }}
        - {{ toJson . }}
        {{- end }}
{{- end }}

{{/* A variable that is read from the ConfigMap of the masters' addresses. The arguments are the release and the key. */}}
{{- define "jangada.addresses" -}}
valueFrom: {configMapKeyRef: {name: {{ first . }}-masters, key: {{ last . }}}}
{{- end }}

{{- define "jangada.probes" -}}
          startupProbe: {httpGet: {path: /livez, port: {{ . }}}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: {{ . }}}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: {{ . }}}, timeoutSeconds: 5, periodSeconds: 5}
{{- end }}
