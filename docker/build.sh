#!/usr/bin/env bash
# Usage: build.sh [--scripts] [OPTION...]
# Builds the image from this installation or clone, and tags it jangada:VERSION and jangada:latest. With --scripts, the
# image also contains Python and Node, and its tags are jangada:VERSION-scripts and jangada:scripts.
# The other options go to "docker build". Requires a Docker engine.
#
#   JANGADA_IMAGE           the only tag of the image, instead of those above
#   JANGADA_BASE_IMAGE      the base image. The default is debian:trixie-slim. If root runs this script and debootstrap
#                           is installed, base-image.sh creates a base instead, and no registry is needed.
#                           With --scripts, the default is node:26-trixie-slim, because Debian's Node is too old
#   JANGADA_BUILD_IMAGE     the image that supplies the JDK (default: the base image, with Debian's JDK)
#   JANGADA_BASE_PACKAGES   further Debian packages, separated by commas
set -euo pipefail
home=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

fail() { echo "build: $1" >&2; exit 1; }

suffix='' newest=latest packages=${JANGADA_BASE_PACKAGES:-}
if [ "${1:-}" = --scripts ]; then
  suffix=-scripts newest=scripts packages=${packages:-python3,python3-cloudpickle,ca-certificates}
  JANGADA_BASE_IMAGE=${JANGADA_BASE_IMAGE:-node:26-trixie-slim}
  shift
fi
command -v docker >/dev/null || fail "docker is not installed"
docker info >/dev/null 2>&1 || fail "cannot connect to a Docker engine: start one, or set DOCKER_HOST"

version=$("$home/bin/jangada" --version | cut -d ' ' -f 2)
tags=(-t "jangada:$version$suffix" -t "jangada:$newest")
[ -z "${JANGADA_IMAGE:-}" ] || tags=(-t "$JANGADA_IMAGE")

base=${JANGADA_BASE_IMAGE:-debian:trixie-slim}
build=$base
if [ -z "${JANGADA_BASE_IMAGE:-}" ] && [ "$(id -u)" = 0 ] && command -v debootstrap >/dev/null; then
  base=jangada-base$suffix build=jangada-build
  "$home/docker/base-image.sh" "$base" "$packages"
fi

context=$(mktemp -d)
trap 'rm -rf "$context"' EXIT

# copy DIRECTORY NAME...: copies those of the named files and directories that exist to the image, without private keys.
copy() {
  local from=$1 name
  shift
  for name; do
    [ ! -e "$from/$name" ] || tar -C "$from" --exclude '*.key' --exclude __pycache__ --exclude target \
      --exclude examples/src --exclude python/tests --exclude node/test -cf - "$name" | tar -C "$context/jangada" -xf -
  done
}
mkdir "$context/jangada"
copy "$home" bin examples docker/{certificates,entrypoint,health}.sh LICENSE NOTICE licenses
if [ -f "$home/pom.xml" ]; then
  "$home/bin/jangada" chaos --help >/dev/null # builds the jars of "jangada chaos" on the first use in a clone
  copy "$home/chaos/target/dist" lib
  copy "$home/cli/target/dist" lib # second, because these are the jars that bin/jangada runs
  copy "$home/plugins/scripts" python node
else
  copy "$home" lib python node
fi
cp "$home"/docker/{Dockerfile,runtime.sh,java-modules.txt} "$context"
chmod -R u+w,a+rX,go-w "$context"/*

docker build "${tags[@]}" --build-arg "VERSION=$version" --build-arg "PACKAGES=${packages//,/ }" \
  --build-arg "BASE=$base" --build-arg "BUILD_BASE=${JANGADA_BUILD_IMAGE:-$build}" "$@" "$context"
