#!/usr/bin/env bash
# Usage: copy-packages.sh DIRECTORY
# Copies the packages for Python and Node into an installation, without their tests. Run it from the root of a clone.
set -euo pipefail
mkdir -p "$1"/{python/jangada,node}
cp plugins/scripts/python/{pyproject.toml,README.md} LICENSE "$1/python"
cp plugins/scripts/python/jangada/{*.py,py.typed} "$1/python/jangada"
cp plugins/scripts/node/{*.js,*.ts,package.json,README.md} LICENSE "$1/node"
