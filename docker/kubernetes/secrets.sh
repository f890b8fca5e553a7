#!/usr/bin/env bash
# Usage: secrets.sh CA [RELEASE [MASTERS]] | kubectl apply --server-side -f -
# Creates the CA and any missing certificates in directory CA, and prints the Secrets that the manifests need.
# No Secret contains the CA key.
set -euo pipefail
ca=${1:?usage: secrets.sh CA [RELEASE [MASTERS]]} release=${2:-jangada} masters=${3:-3}

secret() { printf -- '---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: %s\ndata:\n' "$release-$1"; }

holder() {
  secret "$1"
  shift
  [ -f "$ca/$1/$2/tls.crt" ] || jangada security issue "$@" --ca "$ca" >&2
  for file in ca.crt tls.crt tls.key; do echo "  $file: $(base64 <"$ca/$1/$2/$file" | tr -d '\n')"; done
}

[ -f "$ca/ca.key" ] || jangada security init "$ca" --name "$release" >&2
for n in $(seq "$masters"); do holder "m$n" master "m$n" --host "$release-m$n"; done
holder worker pool "$release-worker"
holder operator user operator --role operate
holder prometheus user prometheus --role view
