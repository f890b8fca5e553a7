#!/usr/bin/env bash
# The command "jangada" of the image. It adds the subcommand "local-cluster [OPTION...]", which runs a cluster and its
# console until the container stops. The options are those of "jangada cluster start".
set -eu
jangada=/opt/jangada/bin/jangada
masters=/tmp/jangada-masters # exists if this container runs a local cluster, and is empty until that is ready

if [ "${1:-}" != local-cluster ]; then
  # The commands of "docker exec" use the local cluster.
  if [ -z "${JANGADA_MASTERS:-}" ] && [ -e "$masters" ]; then
    until read -r JANGADA_MASTERS <"$masters"; do sleep 1; done
    export JANGADA_MASTERS
  fi
  exec "$jangada" "$@"
fi

shift
JANGADA_WAREHOUSE=${JANGADA_WAREHOUSE:-/data/home} "$jangada" cluster start "$@" >"$masters"
# The link itself is not printed, because the log of a container is often collected elsewhere.
echo "To log in to the console, run: docker exec $HOSTNAME jangada console --link"
# The nodes are killed when the console ends. They recover from their files when the container starts again.
exec "$jangada" console --masters "$(<"$masters")" --http-address 0.0.0.0:7100 --allow-plaintext-beyond-loopback
