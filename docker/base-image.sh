#!/usr/bin/env bash
# Usage: base-image.sh [NAME [PACKAGE,...]]
# Builds the two base images of docker/Dockerfile from Debian packages, using debootstrap and docker import.
# Requires root, debootstrap and a Docker engine, but no image registry.
#
#   jangada-base    the runtime base: Debian with bash, coreutils, curl and jq, without Java or a package manager
#   jangada-build   the build environment: a JDK (for jlink) and tini
#
# The arguments give the runtime base another name and further Debian packages.
# Existing images are kept. To rebuild them, first run "docker rmi jangada-base jangada-build".
set -euo pipefail

base=${1:-jangada-base}
packages=${2:-}
build=jangada-build
suite=${JANGADA_BASE_SUITE:-trixie}
java_package=${JANGADA_BASE_JAVA:-openjdk-25-jdk-headless}

# Packages that Jangada containers never use. They are purged together, so the order does not matter.
unneeded="apt sqv debian-archive-keyring adduser e2fsprogs logsave login passwd mount util-linux util-linux-extra
  perl-base libapt-pkg7.0 libdb5.3t64 tar gzip"

fail() { echo "base-image: $1" >&2; exit 1; }
exists() { docker image inspect "$1" >/dev/null 2>&1; }

command -v docker >/dev/null || fail "docker is not installed: apt-get install docker.io"
docker info >/dev/null 2>&1 || fail "cannot connect to a Docker engine: start dockerd, or set DOCKER_HOST"
if exists "$base" && exists "$build"; then
  echo "base-image: $base and $build already exist"
  exit 0
fi
command -v debootstrap >/dev/null || fail "debootstrap is not installed: apt-get install debootstrap"
[ "$(id -u)" = 0 ] || fail "debootstrap needs root: run this with sudo"

# Use the same mirror as this machine's apt, or debootstrap's default.
# shellcheck disable=SC2016 # apt-get expands $(SITE).
mirror=${JANGADA_DEBIAN_MIRROR:-$(apt-get indextargets --format '$(SITE)' 'Origin: Debian' 'Label: Debian' 2>/dev/null | head -n 1)}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/cache"

# bootstrap ROOT PACKAGES: creates a root file system at $work/ROOT.
bootstrap() {
  debootstrap --variant=minbase --cache-dir="$work/cache" ${2:+--include="$2"} "$suite" "$work/$1" \
    ${mirror:+"$mirror"} >"$work/log" 2>&1 || { tail -n 20 "$work/log" >&2; fail "debootstrap failed (see above)"; }
  rm -rf "$work/$1"/var/cache/apt/* "$work/$1"/var/lib/apt/lists/* "$work/$1"/usr/share/{doc,man,info,locale}/*
}

import() { tar -C "$work/$1" -c . | docker import --change 'CMD ["/bin/bash"]' - "$2" >/dev/null; }

if ! exists "$base"; then
  echo "base-image: bootstrapping $suite for $base (half a minute)"
  # The upgrade Job of the Helm chart uses curl and jq.
  bootstrap base "bubblewrap,curl,jq${packages:+,$packages}"
  cp "$work/base/usr/bin/setsid" "$work/setsid" # It gives the commands of jobs their own process groups.
  # shellcheck disable=SC2086 # a list of words
  chroot "$work/base" dpkg --purge --force-all $unneeded >"$work/log" 2>&1 || true # the next line checks the result
  cp "$work/setsid" "$work/base/usr/bin/setsid"
  chroot "$work/base" bash -c 'ls / | head -n 1 && date | grep -q : && sed s/a/b/ </dev/null && timeout 1 true &&
    curl --version && jq -n 1' \
    >/dev/null || { tail -n 20 "$work/log" >&2; fail "basic commands fail in $suite after removing the unneeded packages"; }
  import base "$base"
fi
if ! exists "$build"; then
  echo "base-image: bootstrapping $suite with $java_package for $build (a minute)"
  bootstrap build "$java_package,tini"
  import build "$build"
fi
echo "base-image: built $base and $build"
