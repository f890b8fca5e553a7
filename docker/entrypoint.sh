#!/usr/bin/env bash
# The command "jangada" of the image. It adds the subcommand "local-cluster [OPTION...]", which runs a cluster and its
# console until the container stops. The options are those of "jangada cluster start".
set -eu
jangada=/opt/jangada/bin/jangada
masters=/var/lib/jangada/local-masters

if [ "${1:-}" != local-cluster ]; then
  # The commands of "docker exec" use the local cluster, if this container has one.
  if [ -z "${JANGADA_MASTERS:-}" ] && [ -s "$masters" ]; then
    read -r JANGADA_MASTERS <"$masters"
    export JANGADA_MASTERS
  fi
  exec "$jangada" "$@"
fi

shift
trap '"$jangada" cluster stop; rm -f "$masters"' EXIT
trap 'exit 143' TERM
trap 'exit 130' INT
JANGADA_WAREHOUSE=${JANGADA_WAREHOUSE:-/data/home} "$jangada" cluster start "$@" >"$masters"
# The console requires a login. Its link is not printed, because the log of a container is often collected elsewhere.
echo "To log in to the console, run: docker exec $HOSTNAME jangada console --link"
"$jangada" console --masters "$(<"$masters")" --http-address 0.0.0.0:7100 --allow-plaintext-beyond-loopback &
wait $!
