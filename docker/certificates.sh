#!/usr/bin/env bash
# Usage: certificates.sh DIR [renew | rotate STEP]
# Implements the "security" service of compose.yaml. Creates the CA and any missing certificates in DIR/ca, then copies
# the files of each certificate holder to its volume, DIR/NAME.
set -euo pipefail
cd "$1"
shift

distribute() {
  [ -f "ca/$1/$2/tls.crt" ] || jangada security issue "$@" --ca ca
  mkdir -p "$2"
  cp -p "ca/$1/$2"/* "$2"
}

[ -f ca/ca.key ] || jangada security init ca --name compose
[ $# = 0 ] || jangada security "$@" --ca ca
for id in m1 m2 m3; do distribute master "$id" --host "$id"; done
for id in w1 w2 w3; do distribute worker "$id"; done
distribute user operator --role operate --masters m1:7102,m2:7102,m3:7102
distribute user prometheus --role view
