{{- $name := .Release.Name }}
{{- $app := printf "%s-upgrade" $name }}
{{- $role := merge (deepCopy .Values.upgrade) (pick .Values.masters "nodeSelector" "tolerations") }}
{{- $resources := dict "requests" (dict "cpu" "50m") "limits" (dict "memory" "256Mi") }}
{{- $pod := dict "root" . "role" $role "labels" (dict "app" $app) "resources" $resources }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $app }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $app }}}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $app }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $app }}}
subjects: [{kind: ServiceAccount, name: {{ $app }}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $app }}}
data:
  {{- (.Files.Glob "upgrade.*").AsConfig | nindent 2 }}
---
# Each upgrade and each rollback creates this Job under a new name. Helm applies Jobs after StatefulSets.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $app }}-{{ list .Values .Chart.Version .Release.Revision | toJson | sha256sum | trunc 8 }}
  labels: {app: {{ $app }}}
spec:
  activeDeadlineSeconds: {{ int .Values.upgrade.timeoutSeconds }}
  template:
    {{ include "jangada.pod" $pod }}
      serviceAccountName: {{ $app }}
      restartPolicy: OnFailure
      containers:
        - name: upgrade
          {{ include "jangada.container" $pod }}
          command: [tini, -g, --, bash, /upgrade/upgrade.sh, {{ $name }}-master, {{ $name }}-worker, {{ $name }}-worker-preemptible]
          volumeMounts: [{name: scripts, mountPath: /upgrade}]
      volumes: [{name: scripts, configMap: {name: {{ $app }}}}]
