"""The build backend (PEP 517) with which pip installs a clone or a Git URL. Maven builds the wheel of a release."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path


def build_wheel(
    wheel_directory: str, config_settings: dict[str, str] | None = None, metadata_directory: str | None = None
) -> str:
    """Builds the wheel and returns its file name. The setting ``sql=true`` adds the native library that SQL needs."""
    sql = (config_settings or {}).get("sql", "false")
    if sql not in ("true", "false"):
        raise SystemExit(f"the setting sql is '{sql}': use true or false")
    if os.name == "nt":
        raise SystemExit("the build needs Linux or macOS: use WSL, or install a wheel that was built there")
    if not shutil.which("mvn"):
        raise SystemExit("mvn is not on the PATH: install a JDK 25 and Maven 3.10, or later versions")
    options = ["-Dchecks.skip=true", "-Dmaven.javadoc.skip=true"]
    if sql == "true":
        options.append("-Drelease.wheelExtras=lib/libduckdb_java.*")
    if subprocess.call(["mvn", "-B", "-Prelease", *options]) != 0:
        raise SystemExit("the build failed, as Maven reports. It needs a JDK 25 and Maven 3.10, or later versions")
    (wheel,) = Path("release/target/files").glob("*.whl")
    shutil.copy(wheel, wheel_directory)
    return wheel.name


def build_sdist(sdist_directory: str, config_settings: dict[str, str] | None = None) -> str:
    """Refuses, because the repository takes the place of a source distribution."""
    raise SystemExit("Jangada has no source distribution: build a wheel, or install from the Git URL")
