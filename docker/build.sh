#!/usr/bin/env bash
# Builds the base images, the jars and the image "jangada". Requires a Docker engine, and root for the base images.
#
#   JANGADA_IMAGE         the name of the image (default: jangada)
#   JANGADA_BASE_IMAGE, JANGADA_BUILD_IMAGE   existing base images to use instead; see docker/Dockerfile
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
"$home/docker/base-image.sh"
"$home/bin/jangada" --version >/dev/null # builds the jars on the first use in a clone
docker build -t "${JANGADA_IMAGE:-jangada}" --build-arg "BASE=${JANGADA_BASE_IMAGE:-jangada-base}" \
  --build-arg "BUILD_BASE=${JANGADA_BUILD_IMAGE:-jangada-build}" -f "$home/docker/Dockerfile" "$home"
