"""Finds the user's own modules, which a job ships as files."""

from __future__ import annotations

import functools
import hashlib
import importlib.machinery
import importlib.util
import os
import sys
import sysconfig
import types
from typing import Iterator

from .._errors import DefinitionError
from . import _bytecode, _source

CACHED = type(functools.lru_cache(len))

_SHIPPED_APART = ("jangada", "cloudpickle")
_NEED_PYARROW = ("jangada._operators._arrow", "jangada._records._ipc")
_STANDARD = tuple({os.path.join(os.path.realpath(sysconfig.get_path(name)), "") for name in ("stdlib", "platstdlib")})


@functools.lru_cache(maxsize=None)
def is_library(path: str) -> bool:
    real = os.path.realpath(path)
    return os.path.join(real, "").startswith(_STANDARD) or bool(
        {"site-packages", "dist-packages"} & set(real.split(os.sep))
    )


def library_paths() -> list[str]:
    """Returns the entries of the module search path that do not hold the user's own code."""
    return [path for path in sys.path if is_library(path or ".") or os.path.isfile(path)]


def own_path(name: str) -> str | None:
    """Returns the file of one of the user's own modules, or the directory of a namespace package.

    It imports nothing.
    """
    top, *rest = name.split(".")
    if top in _SHIPPED_APART or top in ("", "__main__", "__mp_main__") or top in sys.builtin_module_names:
        return None
    try:
        spec = getattr(sys.modules[top], "__spec__", None) if top in sys.modules else importlib.util.find_spec(top)
    except (ImportError, ValueError):
        return None
    if spec is None:
        return None
    bases = list(spec.submodule_search_locations or ())
    candidates = [spec.origin] if not rest and spec.has_location else []
    for base in [os.path.join(each, *rest) for each in bases] if not candidates else ():
        candidates += [os.path.join(base, "__init__.py"), base + ".py", base]
    return next((path for path in candidates if path and os.path.exists(path) and not is_library(path)), None)


def _nested(code: types.CodeType) -> Iterator[types.CodeType]:
    for each in _bytecode.nested(code):
        yield each
        yield from _nested(each)


def check_unedited(name: str, path: str) -> None:
    """Refuses an imported module whose file now has other functions, because tasks would import those."""
    module = sys.modules.get(name)
    loader = getattr(module, "__loader__", None)
    if (
        type(loader) is not importlib.machinery.SourceFileLoader
    ):  # Other loaders, such as that of pytest, change the code.
        return
    try:
        present = set(_nested(loader.source_to_code(loader.get_data(path), path)))
    except SyntaxError:
        present = set()
    values = list(vars(module).values())
    for value in values + [member for each in values if isinstance(each, type) for member in vars(each).values()]:
        while type(value) in (staticmethod, classmethod, CACHED) or (
            type(value) is types.FunctionType and "__wrapped__" in vars(value)
        ):
            value = value.__func__ if type(value) in (staticmethod, classmethod) else value.__wrapped__
        code = value.__code__ if type(value) is types.FunctionType else None
        if (
            code
            and code.co_filename == path
            and code not in present
            and _bytecode.read(code).digest not in {_bytecode.read(each).digest for each in present}
        ):
            raise DefinitionError(
                f"the function {code.co_name} in {path} has been edited since the module was imported, so tasks would"
                f" run other code than this program: call importlib.reload({name}) and import its names again, or"
                " restart the program"
            )


def package_files(directory: str) -> Iterator[str]:
    for parent, directories, files in os.walk(directory, followlinks=True):
        directories[:] = sorted(name for name in directories if name != "__pycache__" and not name.startswith("."))
        yield from (os.path.join(parent, name) for name in sorted(files) if not name.startswith("."))


def file_digest(path: str) -> bytes:
    digest = hashlib.sha256()
    for file in package_files(path) if os.path.isdir(path) else [path]:
        digest.update(os.fsencode(f"{os.path.relpath(file, path)}\0{os.path.getsize(file)}\0"))
        with open(file, "rb") as content:
            for block in iter(lambda: content.read(1 << 20), b""):
                digest.update(block)
    return digest.digest()


class Modules:
    """The modules that the functions of one job need.

    Attributes:
        paths: The path of each of the user's own modules, by its name, in the order of their imports.
        libraries: The names of the other top-level modules.
    """

    def __init__(self) -> None:
        self.paths: dict[str, str] = {}
        self.libraries: set[str] = set()
        self._others: set[str] = set()
        self._sources: dict[str, _source.Source] = {}
        self._files: dict[str, dict[str, bytes]] = {}

    def add(self, name: str) -> bool:
        """Notes a module and those that it imports, and returns whether it is the user's own."""
        if name in self.paths or name in self._others:
            return name in self.paths
        path = own_path(name)
        if path is None:
            top = name.partition(".")[0]
            self._others.add(name)
            self.libraries.update([] if own_path(top) else ["pyarrow" if name in _NEED_PYARROW else top])
            return False
        self.paths[name] = path
        self._sources[name] = source = _source.read(name, path)
        for imported in filter(None, (name.rpartition(".")[0], *source.modules)):
            self.add(imported)
        for imported in filter(own_path, source.members):
            self.add(imported)
        return True

    def source(self, name: str) -> _source.Source:
        return self._sources[name]

    def package(self, name: str) -> tuple[str, str] | None:
        """Returns the name and directory of the outermost regular package that contains an own module."""
        parts = name.split(".")
        for outer in (".".join(parts[:count]) for count in range(1, len(parts) + 1)):
            if os.path.basename(self.paths.get(outer, "")) == "__init__.py":
                return outer, os.path.dirname(self.paths[outer])
        return None

    def files(self, name: str) -> dict[str, bytes]:
        """Returns the hash of each file that is shipped for an own module, by its relative path.

        The outermost package has all files of its modules.
        """
        if name not in self._files:
            package, path = self.package(name), self.paths[name]
            if package:
                root, files = package[1], list(package_files(package[1])) if package[0] == name else []
            else:
                root, files = os.path.dirname(path), [path] if os.path.isfile(path) else []
            self._files[name] = {os.path.relpath(file, root): file_digest(file) for file in files}
        return self._files[name]

    def is_native(self, name: str) -> bool:
        """Returns whether an own module is compiled, or belongs to a package with a compiled module."""
        files = self.files((self.package(name) or (name,))[0])
        return any(file.endswith(tuple(importlib.machinery.EXTENSION_SUFFIXES)) for file in files)
