#!/usr/bin/env bash
# certificates.sh DIR [renew | rotate STEP]: the service "security" of compose.yaml. Makes what is missing in DIR/ca, and
# copies each holder's files to DIR/NAME, which is that holder's volume.
set -euo pipefail
cd "$1"
shift

hand_out() {
  [ -f "ca/$1/$2/tls.crt" ] || jangada security issue "$@" --ca ca
  mkdir -p "$2"
  cp -p "ca/$1/$2"/* "$2"
}

[ -f ca/ca.key ] || jangada security init ca --name compose
[ $# = 0 ] || jangada security "$@" --ca ca
for id in m1 m2 m3; do hand_out master "$id" --host "$id"; done
for id in w1 w2 w3; do hand_out worker "$id"; done
hand_out user operator --role operate --masters m1:7102,m2:7102,m3:7102
hand_out user prometheus --role view
