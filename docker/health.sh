#!/usr/bin/env bash
# The container health check. Exits with 0 if the container is healthy, and otherwise with 1 and the reason on stdout.
# It runs every few seconds in every container, so it uses only shell built-ins.
#
#   master    healthy if /readyz returns 200, which means that the master knows a leader
#   worker    healthy if /livez returns 200. Without a probe port (supported only without certificates), healthy if its
#             shuffle port accepts connections and the leader reports it as attached. While there is no leader, the
#             port alone decides, because restarting workers during a master outage would discard their work
#   console   healthy if it returns any HTTP response. This includes the console of a local cluster
#   others    always healthy
set -u

say() { printf '%s\n' "$1"; exit "$2"; }

# Prints setting $1 of the container's main process, taken from the flag --$1 or else from the environment.
setting() {
  local variable=${1//-/_} word previous=''
  for word in "${words[@]}"; do
    case $word in
      "--$1="*) printf '%s' "${word#*=}"; return ;;
    esac
    if [ "$previous" = "--$1" ]; then printf '%s' "$word"; return; fi
    previous=$word
  done
  variable=JANGADA_${variable^^}
  printf '%s' "${!variable:-}"
}

# get HOST:PORT PATH: sends a GET request and sets STATUS and BODY. Fails if there is no response.
get() {
  local line
  STATUS='' BODY=''
  exec 3<>"/dev/tcp/${1%:*}/${1##*:}" || return 1
  printf 'GET %s HTTP/1.0\r\nHost: %s\r\n\r\n' "$2" "$1" >&3
  IFS=' ' read -r -t 3 _ STATUS _ <&3 || return 1
  while IFS= read -r -t 3 line <&3 && [ "$line" != $'\r' ]; do :; done
  IFS= read -r -t 3 -d '' -N 4000000 BODY <&3
  exec 3<&-
  [ -n "$STATUS" ]
} 2>/dev/null

# Prints the HTTP address of master $2 in group $1, or of all masters if $2 is empty.
http_addresses() {
  local group=$1 id=$2 member
  for member in ${group//,/ }; do
    [ -z "$id" ] || [ "${member%%=*}" = "$id" ] || continue
    case ${member#*=} in
      */*/*) printf '%s ' "${member##*/}" ;;
    esac
  done
}

master() {
  local address
  address=$(http_addresses "$(setting group)" "$(setting id)")
  [ -n "$address" ] || say "not checked: this master has no HTTP address" 0
  get "${address% }" /readyz || say "no response from $address" 1
  [ "$STATUS" = 200 ] || say "$BODY" 1
  say "$BODY" 0
}

worker() {
  local port id address
  port=$(setting probe-port)
  if [ -n "$port" ] && [ "$port" != 0 ]; then
    get "127.0.0.1:$port" /livez || say "port $port is not responding" 1
    [ "$STATUS" = 200 ] || say "$BODY" 1
    say "$BODY" 0
  fi
  port=$(setting listen-port)
  id=$(setting id)
  if [ -n "$port" ] && [ "$port" != 0 ]; then
    # Without --listen-host, the worker listens on the container's own address.
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || (exec 3<>"/dev/tcp/$HOSTNAME/$port") 2>/dev/null ||
      say "port $port is not responding" 1
  fi
  for address in $(http_addresses "${JANGADA_GROUP:-}" ''); do
    get "$address" /v1/workers || continue
    case $BODY in
      *'"stale":false'*) ;;
      *) continue ;; # this master does not know a leader
    esac
    # The response is a JSON list. Keep the text between this worker's id and the next id.
    BODY=${BODY#*\"id\":\""$id"\"}
    BODY=${BODY%%\"id\":*}
    case $BODY in
      *'"attached":true'*) say "attached, according to $address" 0 ;;
      *) say "not attached, according to $address" 1 ;;
    esac
  done
  say "listening; no leader is available to confirm that the worker is attached" 0
}

console() {
  local address
  address=$(setting http-address)
  address=${address:-7100}
  get "127.0.0.1:${address##*:}" / || say "no response" 1
  say "responding with status $STATUS" 0
}

# Process 1 is "tini -- jangada ROLE ...".
mapfile -d '' words </proc/1/cmdline
case " ${words[*]} " in
  *" jangada master "*) master ;;
  *" jangada worker "*) worker ;;
  *" jangada console "* | *" jangada local-cluster "*) console ;;
  *) say "running" 0 ;;
esac
