#!/usr/bin/env bash
# The first stage of docker/Dockerfile. Collects the files that the image adds to its base in directory $1.
# Run it from the root of a clone.
set -euo pipefail
out=${1:?usage: assemble.sh DIRECTORY}

fail() { echo "assemble: $1" >&2; exit 1; }

# The Java modules available to jobs: all of Java SE plus the other modules of a typical JRE.
# A smaller set would save about 20 MB but break jobs that use an omitted module.
modules=java.se,jdk.charsets,jdk.crypto.cryptoki,jdk.crypto.ec,jdk.httpserver,jdk.jfr,jdk.jcmd,jdk.localedata
modules+=,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs

if command -v mvn >/dev/null; then
  mvn -B -ntp -q -Dmaven.test.skip=true -Dchecks.skip=true -pl cli -am package
fi
[ -f cli/target/dist/lib/jangada-cli.jar ] ||
  fail "the jars are not built: run bin/jangada --version in the clone, or use a BUILD_BASE that contains Maven"

mkdir -p "$out"/opt/jangada/{bin,examples} "$out"/usr/{bin,local/bin} "$out/usr/lib/jvm"
cp bin/jangada docker/health.sh docker/certificates.sh "$out/opt/jangada/bin/"
cp -r cli/target/dist/lib "$out/opt/jangada/lib"
cp -r examples/data "$out/opt/jangada/examples/data"
cp -r examples/{python,streaming} "$out/opt/jangada/examples"
release/copy-packages.sh "$out/opt/jangada"
mkdir "$out/opt/jangada/node_modules"
ln -s ../node "$out/opt/jangada/node_modules/jangada-mr"
ln -s /opt/jangada/bin/jangada "$out/usr/local/bin/jangada"
ln -s /opt/jangada/bin/health.sh "$out/usr/local/bin/jangada-health"

command -v jlink >/dev/null || fail "jlink not found: BUILD_BASE must contain a JDK, not a JRE"
feature=$(jlink --version | cut -d. -f1)
compress=zip-6
[ "$feature" -ge 21 ] || compress=2
jlink --add-modules "$modules" --strip-java-debug-attributes --no-header-files --no-man-pages \
  --compress="$compress" --output "$out/usr/lib/jvm/jangada"
# In Debian's JDK, cacerts is a symbolic link to a file outside the JDK. Replace the link with a copy.
certificates=$(readlink -f "$(dirname "$(readlink -f "$(command -v jlink)")")/../lib/security/cacerts" || true)
if [ -f "$certificates" ]; then
  rm -f "$out/usr/lib/jvm/jangada/lib/security/cacerts"
  cp "$certificates" "$out/usr/lib/jvm/jangada/lib/security/cacerts"
fi
# Create the JDK's base class data archive. The archive that bin/jangada creates extends it.
"$out/usr/lib/jvm/jangada/bin/java" -Xshare:dump >/dev/null

if ! command -v tini >/dev/null; then
  apt-get update -q >/dev/null && apt-get install -q -y --no-install-recommends tini >/dev/null ||
    fail "tini is not in BUILD_BASE and cannot be installed there"
fi
cp "$(command -v tini-static || command -v tini)" "$out/usr/bin/tini"
