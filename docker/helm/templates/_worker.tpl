{{/* One pool of workers. Its pods' names start with RELEASE-worker-, as the pool certificate requires. */}}
{{- define "jangada.workers" -}}
{{- $root := .root }}
{{- $name := $root.Release.Name }}
{{- $app := printf "%s-worker%s" $name (ternary "-preemptible" "" .isPreemptible) }}
{{- $workers := $root.Values.workers }}
{{- $pool := deepCopy (ternary $root.Values.preemptible $workers .isPreemptible) }}
{{- $settings := dict "directory" "/var/lib/jangada/worker" "security" "/etc/jangada" "listen-host" "0.0.0.0" "listen-port" 7200 "probe-port" 7201 "slots" $pool.slots "sandbox" $workers.sandbox "drain-grace" (printf "%ds" (int $pool.drainSeconds)) }}
{{- if .isPreemptible }}
{{- $_ := set $settings "preemptible" true }}
{{- range $key := list "settings" "podLabels" "podAnnotations" }}
{{- $_ := set $pool $key (mergeOverwrite (deepCopy (get $workers $key)) (get $pool $key)) }}
{{- end }}
{{- range $key := list "env" "envFrom" "volumes" "volumeMounts" }}
{{- $_ := set $pool $key (concat (get $workers $key) (get $pool $key)) }}
{{- end }}
{{- range $key := list "podSecurityContext" "securityContext" }}
{{- $fields := deepCopy (get $workers $key | default dict) }}
{{- range $field, $value := get $pool $key | default dict }}{{ $_ := set $fields $field $value }}{{ end }}
{{- $_ := set $pool $key $fields }}
{{- end }}
{{- $_ := set $pool "hostUsers" $workers.hostUsers }}
{{- end }}
{{- /* No job can name an input in /run. A Secret is optional, so that a missing one fails only the jobs of its user. */}}
{{- range $user, $secret := $workers.secrets }}
{{- if $secret }}
{{- $volume := printf "secrets-%s" (sha256sum $user | trunc 16) }}
{{- $_ := set $settings "secret-dir" "/run/jangada-secrets" }}
{{- $_ := set $pool "volumes" (append $pool.volumes (dict "name" $volume "secret" (dict "secretName" $secret "defaultMode" 288 "optional" true))) }}
{{- $_ := set $pool "volumeMounts" (append $pool.volumeMounts (dict "name" $volume "mountPath" (print "/run/jangada-secrets/" $user) "readOnly" true)) }}
{{- end }}
{{- end }}
{{- $env := dict "JANGADA_MASTERS" (include "jangada.addresses" (list $name "masters") | fromYaml) }}
{{- range $variable, $field := dict "JANGADA_ID" "metadata.name" "JANGADA_ADVERTISED_HOST" "status.podIP" }}
{{- $_ := set $env $variable (dict "valueFrom" (dict "fieldRef" (dict "fieldPath" $field))) }}
{{- end }}
{{- $resources := dict "requests" (dict "cpu" (toJson $pool.slots)) "limits" (dict "memory" $pool.memory) }}
{{- if eq $pool.disk.kind "node" }}{{ $_ := set $resources.requests "ephemeral-storage" $pool.disk.size }}{{ end }}
{{- $pod := dict "root" $root "role" $pool "labels" (dict "app" $app) "secret" "worker" "hasData" true "hasSandbox" (ne $workers.sandbox "none") "command" "worker" "settings" $settings "env" $env "resources" $resources -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $app }}}
spec:
  maxUnavailable: {{ $pool.maxUnavailable }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: {{ $app }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $app }}, labels: {app: {{ $app }}}}
spec:
  serviceName: {{ $app }}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete} # the upgrade Job restarts the workers after the masters
  selector:
    matchLabels: {app: {{ $app }}}
  template:
    {{ include "jangada.pod" $pod }}
      serviceAccountName: {{ include "jangada.serviceAccount" $root }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ add $pool.drainSeconds 30 }} # the worker drains on SIGTERM
      containers:
        - name: worker
          {{ include "jangada.container" $pod }}
          {{ include "jangada.probes" 7201 }}
      volumes:
        {{- if eq $pool.disk.kind "node" }}
        - {name: state, emptyDir: {sizeLimit: {{ $pool.disk.size }}}}
        {{- else if eq $pool.disk.kind "ephemeral" }}
        - {name: state, ephemeral: {volumeClaimTemplate: {spec: {{ include "jangada.claim" $pool.disk }}}}}
        {{- end }}
        {{ include "jangada.volumes" $pod }}
  {{- if eq $pool.disk.kind "persistent" }}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec: {{ include "jangada.claim" $pool.disk }}
  {{- end }}
{{- end }}
