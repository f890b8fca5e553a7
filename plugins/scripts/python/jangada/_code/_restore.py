"""Pickles a job with the state of its submitter, and restores both in a task.

The script's own functions and classes are pickled by value. The user's other modules are shipped as files and imported.
Their variables then get the values that they had in the submitter, where they may have been changed after the import.
"""

from __future__ import annotations

import decimal
import dis
import enum
import functools
import hashlib
import importlib
import io
import linecache
import os
import pathlib
import pickle
import sys
import types
from typing import Any, Iterable, Iterator, NamedTuple

from .._errors import DefinitionError
from .._records import _values
from .._records._values import PROTOCOL, BasePickler

#: Ends the path of the functions that the script has registered with a generic function. No attribute has this name.
_REGISTRY = "<registry>"


class Job(NamedTuple):
    """The content of a job's pickle.

    Attributes:
        variables: The module, the path of attributes, the hash and the value of each variable of the user's modules. If
            the value cannot be pickled, the hash is None and the name of its type takes its place.
    """

    chains: list
    definitions: dict
    modules: list
    variables: list
    decimals: decimal.Context
    log_level: int | None


def _member(module: str, *path: str) -> Any:
    value: Any = importlib.import_module(module)
    for name in path:
        value = getattr(value, name)
    return value


class _Pickler(BasePickler):
    """Refers by name to the objects of which a process must have only one."""

    def __init__(self, file: Any, singletons: dict[int, tuple]) -> None:
        super().__init__(file, PROTOCOL)
        self.codes: list[types.CodeType] = []
        self._singletons = {**singletons, id(os.environ): ("os", "environ")}
        if "random" in sys.modules:
            self._singletons[id(sys.modules["random"].random.__self__)] = "random", "random", "__self__"

    def reducer_override(self, value: Any) -> Any:
        if type(value) is types.CodeType:
            self.codes.append(value)
        if id(value) in self._singletons:
            return _member, self._singletons[id(value)]
        if type(value).__name__ == "_lru_cache_wrapper" and (
            value.__module__ == "__main__" or "<" in value.__qualname__
        ):
            return _cached, (
                value.__wrapped__,
                value.cache_parameters(),
            )  # Its own pickle is a name that a task cannot import.
        return super().reducer_override(value)


def _cached(function: Any, parameters: dict) -> Any:
    return functools.lru_cache(**parameters)(function)


def _digest(value: Any) -> bytes | None:
    digest = hashlib.sha256()
    try:
        _Pickler(types.SimpleNamespace(write=digest.update), {}).dump(value)
    except Exception:
        return None
    return digest.digest()


def _variables(module: types.ModuleType) -> Iterator[tuple[tuple, Any]]:
    for name, value in list(vars(module).items()):
        if not name.startswith(("__", "@")) and not isinstance(value, types.ModuleType):
            yield (name,), value
            yield from _members(module.__name__, (name,), value)


def _members(module: str, path: tuple, value: Any) -> Iterator[tuple[tuple, Any]]:
    """Yields what a program may have changed in a function or class that is defined at a path of a module."""
    if not isinstance(value, (type, types.FunctionType)) or (value.__module__, value.__qualname__) != (
        module,
        ".".join(path),
    ):
        return
    if isinstance(value, types.FunctionType):
        yield from (
            ((*path, each), getattr(value, each)) for each in ("__defaults__", "__kwdefaults__") if getattr(value, each)
        )
        if "dispatch" in vars(value) and "registry" in vars(value):  # From functools.singledispatch.
            yield (*path, _REGISTRY), {kind: each for kind, each in vars(value)["registry"].items() if _is_patch(each)}
            return
    elif issubclass(value, enum.Enum):
        return
    for member, each in list(vars(value).items()):
        is_data = not member.startswith(("__", "_abc_")) and not callable(each) and not hasattr(each, "__get__")
        if is_data or _is_patch(each):
            yield (*path, member), each
        elif isinstance(each, type):
            yield from _members(module, (*path, member), each)


def state(job: Job) -> list:
    """Returns a value that changes when a task imports one more of the user's modules, or changes their variables."""
    return [
        (path, _digest(value))
        for name in job.modules
        if name in sys.modules
        for path, value in _variables(sys.modules[name])
    ]


def _is_patch(member: Any) -> bool:
    """Returns whether the script has put a function of its own into the class of a module."""
    function = (
        member.fget
        if type(member) is property
        else member.__func__
        if type(member) in (staticmethod, classmethod)
        else member
    )
    return type(function) is types.FunctionType and function.__globals__.get("__name__") == "__main__"


def dumps(chains: list, definitions: dict, modules: Iterable[str]) -> tuple[bytes, dict[str, dict[int, str]]]:
    """Returns the pickle, and the source lines of the functions in it by file and number.

    A task cannot read those files.
    """
    variables, singletons = [], {}
    for module in (sys.modules[name] for name in modules if name in sys.modules):
        for path, value in _variables(module):
            digest = b"registered" if path[-1] == _REGISTRY else _digest(value)
            variables.append((module.__name__, path, digest, value if digest else type(value).__name__))
            if type(value) is object or digest is None:
                singletons[id(value)] = (module.__name__, *path)
    log = sys.modules["logging"].root
    file = io.BytesIO()
    pickler = _Pickler(file, singletons)
    pickler.dump(
        Job(chains, definitions, list(modules), variables, decimal.getcontext(), log.level if log.handlers else None)
    )
    sources: dict[str, dict[int, str]] = {}
    for code in pickler.codes:
        lines = {
            number: linecache.getline(code.co_filename, number) for _, number in dis.findlinestarts(code) if number
        }
        sources.setdefault(code.co_filename, {}).update(lines)
    return file.getvalue(), sources


class _Unavailable:
    """Stands for a variable that the submitter has set to a value that cannot be pickled."""

    def __init__(self, message: str) -> None:
        self.__dict__["_message"] = message

    def _refuse(self, *arguments: Any, **options: Any) -> Any:
        raise DefinitionError(self.__dict__["_message"])

    __getattr__ = __call__ = __bool__ = __iter__ = __getitem__ = __contains__ = __enter__ = __len__ = __str__ = _refuse


def _is_shipped_path(own: Any, submitted: Any) -> bool:
    """Returns whether a variable names a shipped file or directory, which has another path here."""
    if (
        not isinstance(own, (str, pathlib.PurePath))
        or type(own) is not type(submitted)
        or "\0" in str(own)
        or not os.path.isabs(own)
    ):
        return False
    shipped = os.path.dirname(
        os.path.realpath(os.path.join(os.environ.get("JANGADA_PROCESS_DIRECTORY", ""), ".jangada"))
    )
    relative = os.path.relpath(os.path.realpath(own), shipped)
    return (
        not relative.startswith("..")
        and relative != "."
        and os.path.exists(own)
        and os.path.normpath(submitted).endswith(os.sep + relative)
    )


def _restore(module: str, path: tuple, digest: bytes | None, value: Any) -> None:
    owner, absent = _member(module, *path[:-1]), object()
    own = getattr(owner, path[-1], absent)
    if path[-1] == _REGISTRY:
        for kind, function in value.items():
            owner.register(kind, function)
    elif digest is None:
        if type(own).__name__ != value or (isinstance(own, (dict, list)) and _digest(own)):
            setattr(
                owner,
                path[-1],
                _Unavailable(
                    f"the variable {module}.{'.'.join(path)} was set to a {value} that cannot be pickled:"
                    " create it in the function, or in __init__ of a class for map_batches"
                ),
            )
    elif own is absent or (_digest(own) != digest and not _is_shipped_path(own, value)):
        setattr(owner, path[-1], value)


def load(content: bytes, is_first: bool) -> Job:
    """Unpickles a job.

    The script's definitions become members of the main module, where pickle and multiprocessing find them.
    """
    job: Job = pickle.loads(content)
    if is_first:
        for variable in job.variables:
            _restore(*variable)
        if job.log_level is not None:
            sys.modules["logging"].basicConfig(level=job.log_level)
    decimal.setcontext(job.decimals)
    _values.register(job.definitions)
    for name, value in job.definitions.items():
        if name.startswith("__main__:") and name[9:].isidentifier():
            setattr(sys.modules["__main__"], name[9:], value)
    return job
