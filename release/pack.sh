#!/usr/bin/env bash
# Usage: pack.sh VERSION TIME
# The last step of "mvn -Prelease". Normalizes the order, owner, mode and time of all files so that the build is
# reproducible. Requires GNU tar.
set -euo pipefail
cd "$(dirname "$0")/.."
umask 022
version=$1 name=jangada-$1 work=release/target/work out=release/target/files
SOURCE_DATE_EPOCH=$(date -d "$2" +%s)
export SOURCE_DATE_EPOCH LC_ALL=C

normalize() {
  chmod -R u=rwX,go=rX,a-s "$1"
  find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

rm -rf "$work" "$out"
mkdir -p "$work/$name"/{docker,examples} "$out"
cp -r bin cli/target/dist/lib docs README.md CHANGELOG.md LICENSE "$work/$name"
cp -r examples/{data,python,streaming} "$work/$name/examples"
release/copy-packages.sh "$work/$name"
cp release/target/bom.json "$out/$name.cdx.json"
cp -r docker/monitoring "$work/$name/docker"
normalize "$work"
tar -C "$work" --format=gnu --sort=name --owner=0 --group=0 --numeric-owner -c "$name" | gzip -n >"$out/$name.tar.gz"

if command -v dpkg-deb >/dev/null; then
  root=$work/debian
  mkdir -p "$root"/{DEBIAN,etc/jangada,usr/bin,usr/share/doc/jangada,lib/systemd/system}
  cp -r "$work/$name" "$root/usr/share/jangada"
  cp LICENSE "$root/usr/share/doc/jangada/copyright"
  ln -s ../share/jangada/bin/jangada "$root/usr/bin/jangada"
  cp release/debian/*.service "$root/lib/systemd/system"
  cp release/debian/{postinst,prerm} "$root/DEBIAN"
  sed "s/@VERSION@/$version/" release/debian/control >"$root/DEBIAN/control"
  normalize "$root"
  dpkg-deb --root-owner-group -Zgzip -z1 --build "$root" "$out/jangada_${version}_all.deb"
else
  echo "SKIPPED: the Debian package, because dpkg-deb is not installed"
fi
(cd "$out" && sha256sum jangada* >SHA256SUMS)

if docker info >/dev/null 2>&1; then
  JANGADA_IMAGE=jangada:$version docker/build.sh
  JANGADA_IMAGE=jangada:$version-scripts docker/build.sh --scripts
else
  echo "SKIPPED: the image, because no Docker engine is running"
fi
