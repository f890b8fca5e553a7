#!/usr/bin/env bash
# The first stage of docker/Dockerfile. Writes a Java runtime and tini to directory $1.
set -euo pipefail
out=${1:?usage: runtime.sh DIRECTORY}

fail() { echo "runtime: $1" >&2; exit 1; }

# Installs the Debian package $2 unless the command $1 exists.
require() {
  command -v "$1" >/dev/null || { apt-get update -q && apt-get install -q -y --no-install-recommends "$2"; } >/dev/null ||
    fail "$1 is not in BUILD_BASE, and the package $2 cannot be installed there"
}
mkdir -p /usr/share/man/man1 # Debian's JDK needs this directory, and slim images omit it.
require jlink openjdk-25-jdk-headless
require tini tini

modules=$(grep -v '^#' "$(dirname "$0")/java-modules.txt" | tr -d '\n')

mkdir -p "$out"/usr/{bin,lib/jvm}
jlink --add-modules "$modules" --strip-java-debug-attributes --no-header-files --no-man-pages \
  --compress=zip-6 --output "$out/usr/lib/jvm/jangada"
# In Debian's JDK, cacerts is a symbolic link to a file outside the JDK. Replace the link with a copy.
certificates=$(readlink -f "$(dirname "$(readlink -f "$(command -v jlink)")")/../lib/security/cacerts" || true)
if [ -f "$certificates" ]; then
  rm -f "$out/usr/lib/jvm/jangada/lib/security/cacerts"
  cp "$certificates" "$out/usr/lib/jvm/jangada/lib/security/cacerts"
fi
# Create the JDK's base class data archive. The archive that bin/jangada creates extends it.
"$out/usr/lib/jvm/jangada/bin/java" -Xshare:dump >/dev/null

cp "$(command -v tini-static || command -v tini)" "$out/usr/bin/tini"
