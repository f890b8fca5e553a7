#!/usr/bin/env bash
# Usage: upgrade.sh APP...
# Restarts the outdated pods with each label app=APP, one pod at a time and one APP after another. upgrade.jq chooses
# the next step from the current state alone, so this script can be interrupted and started again.
set -euo pipefail
account=${ACCOUNT:-/var/run/secrets/kubernetes.io/serviceaccount}
namespace=$(<"$account/namespace")
host=$KUBERNETES_SERVICE_HOST

for command in curl jq; do
  command -v "$command" >/dev/null || { echo "the image has no $command: add it to the base image"; exit 1; }
done

bracket() { case $1 in *:*) echo "[$1]" ;; *) echo "$1" ;; esac; }

# api GROUP PATH [OPTION...]: calls Kubernetes. The token is read each time because it rotates, and is no argument.
api() {
  curl -sSg --fail-with-body --max-time 30 --cacert "$account/ca.crt" \
    -H @<(printf 'Authorization: Bearer %s\n' "$(<"$account/token")") \
    "https://$(bracket "$host"):$KUBERNETES_SERVICE_PORT/$1/namespaces/$namespace/$2" "${@:3}"
}

# Prints the current /readyz of each master among the pods on stdin. Kubernetes notices a failure only after 15 s.
probes() {
  jq -r '.items[] | select(.metadata.labels.master and .status.podIP) | .metadata.name + " " + .status.podIP' |
    while read -r pod address; do
      { curl -sfg --noproxy '*' --max-time 5 "http://$(bracket "$address"):7103/readyz" || true; } |
        jq -Rs --arg pod "$pod" '{($pod): .}'
    done | jq -s 'add // {}'
}

# Prints the next step for an app: "done", "wait REASON" or "evict POD UID".
next_step() {
  local sets pods
  sets=$(api apis/apps/v1 "statefulsets?labelSelector=app%3D$1") &&
    pods=$(api api/v1 "pods?labelSelector=app%3D$1") &&
    { echo "$sets" "$pods"; probes <<<"$pods"; } |
    jq -rs --argjson begun "$begun" -f "${0%/*}/upgrade.jq" ||
    echo "wait the Kubernetes API does not answer"
}

say() { [ "$1" = "${said:-}" ] || echo "$(date +%T) $1"; said=$1; }

for app in "$@"; do
  begun=false
  while read -r step rest < <(next_step "$app") && [ "$step" != 'done' ]; do
    if [ "$step" = evict ]; then
      begun=true pod=${rest% *}
      # An eviction respects the disruption budget. The uid keeps it from hitting the pod's successor.
      body='{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'$pod'"},
        "deleteOptions": {"preconditions": {"uid": "'${rest#* }'"}}}'
      if answer=$(api api/v1 "pods/$pod/eviction" -H 'Content-Type: application/json' -d "$body" 2>/dev/null); then
        say "restarting $pod"
      else
        say "waiting: $pod cannot be evicted: $(jq -r .message <<<"$answer" 2>&1)"
      fi
    else
      say "waiting: $rest"
    fi
    sleep 2
  done
  [ "$step" = 'done' ] || { echo "cannot tell the state of $app"; exit 1; }
  say "$app is up to date"
done
