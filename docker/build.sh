#!/usr/bin/env bash
# Builds the base images, the jars and the image "jangada". Requires a Docker engine, and root for the base images.
# With --scripts, it builds the variant "jangada:scripts", which also contains Python and Node.
#
#   JANGADA_IMAGE         the name of the image (default: jangada, or jangada:scripts)
#   JANGADA_BASE_IMAGE, JANGADA_BUILD_IMAGE   existing base images to use instead; see docker/Dockerfile
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
case ${1:-} in
  '') ;;
  --scripts)
    export JANGADA_IMAGE=${JANGADA_IMAGE:-jangada:scripts} JANGADA_BASE_IMAGE=${JANGADA_BASE_IMAGE:-jangada-base-scripts}
    export JANGADA_BASE_PACKAGES=${JANGADA_BASE_PACKAGES:-python3,python3-cloudpickle,nodejs,ca-certificates}
    ;;
  *) echo "usage: build.sh [--scripts]" >&2; exit 2 ;;
esac
"$home/docker/base-image.sh"
"$home/bin/jangada" --version >/dev/null # builds the jars on the first use in a clone
docker build -t "${JANGADA_IMAGE:-jangada}" --build-arg "BASE=${JANGADA_BASE_IMAGE:-jangada-base}" \
  --build-arg "BUILD_BASE=${JANGADA_BUILD_IMAGE:-jangada-build}" -f "$home/docker/Dockerfile" "$home"
