"""Finds the command jangada."""

import os
import pathlib

from .. import _package
from .._errors import DefinitionError


def launcher() -> str:
    """Finds the command: the named one, that of the installation that contains this package, or the one on the PATH."""
    import shutil

    if os.name == "nt":
        raise DefinitionError("a Python job needs Linux or macOS: on Windows, use WSL or a container")
    named = os.environ.get("JANGADA_LAUNCHER")
    nearby = (
        str(directory / "bin" / "jangada")
        for directory in list(pathlib.Path(_package.DIRECTORY).resolve().parents)[1:4]
    )
    for candidate in [named] if named else [*nearby, "jangada"]:
        found = shutil.which(candidate)
        if found:
            return found
    raise DefinitionError(
        "the command jangada was not found: add its directory to PATH, or set JANGADA_LAUNCHER to its path"
    )
