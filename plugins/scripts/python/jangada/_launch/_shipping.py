"""Writes the files of a job: its plan, its pickle, and the user's modules."""

from __future__ import annotations

import contextlib
import decimal
import json
import os
import shlex
import sys
from typing import Any, Mapping

from .. import _package, _worker
from .._code import _reach, _restore
from .._definition import _plan
from .._errors import DefinitionError
from .._operators import _calls
from .._records import _text
from .._records._values import cloudpickle

PROTOCOL = 2


def take(words: list[str], option: str, removes: bool = True) -> list[str]:
    """Returns the values of an option in a command line, and removes them from it."""
    rest = words if removes else list(words)
    values = []
    index = 0
    while index < len(rest) and rest[index] != "--":
        if rest[index].startswith(option + "="):
            values.append(rest.pop(index)[len(option) + 1 :])
        elif rest[index] != option:
            index += 1
        elif index + 1 == len(rest):
            raise DefinitionError(f"{option} needs a value")
        else:
            del rest[index]
            values.append(rest.pop(index))
    return values


class Shipment:
    """A job whose functions have been hashed and pickled.

    Raises:
        DefinitionError: If a function uses a value that cannot be pickled.
    """

    def __init__(self, plan: _plan.Plan, files: list[str]) -> None:
        self._plan = plan
        self._reach = reach = _reach.Reach()
        paths = [file if os.path.exists(file) else file.rpartition("#")[0] for file in files]
        shipped = [_reach.file_digest(path) for path in paths if os.path.exists(path)]
        self._moves_files = any(not os.path.exists(file) or not _is_here(file) for file in files)
        context = decimal.getcontext()
        settings = context.prec, context.rounding, os.environ.get("TZ")
        identities: list[str] = []
        #: By the index of each chain before a cache, the strings that may name files.
        self._paths: dict[int, list[str]] = {}
        self._volatile = ""
        cached = plan.before_caches()
        for index, node in enumerate(plan.nodes):
            if "functions" in node:
                chain = plan.chains[node["functions"]]
                for caller in (
                    function.caller for function in chain.functions if function.caller and function.caller.remember
                ):
                    identities.append(_identity(caller, reach, (shipped, settings)))
                    caller.identity = (
                        f"{identities[-1]}-{identities.count(identities[-1])}"  # Two operators may have equal keys.
                    )
                node["code"] = reach.digest((chain.reads, chain.functions, shipped, settings))
                if index in cached:
                    self._paths[node["functions"]] = reach.usage.paths()
                    self._volatile = self._volatile or ("" if cached[index] else reach.usage.volatile)
                if reach.usage.unpickles:
                    node["code"] = reach.digest((node["code"], _script_classes()))
        for name, path in reach.modules.items():
            _reach.check_unedited(name, path)
        self.definitions = reach.definitions
        try:
            self.pickle, self._sources = _restore.dumps(plan.chains, reach.definitions, reach.modules)
        except Exception as error:
            if isinstance(error, DefinitionError) and not reach.problems:
                raise
            problem = next(
                (each for each in reach.problems if str(error) in each), f"a function cannot be pickled ({error})"
            )
            advice = (
                ""
                if isinstance(error, DefinitionError)
                else ": create it in the function, or in __init__ of a class for map_batches"
            )
            raise DefinitionError(problem + advice) from None

    def write(
        self,
        directory: str,
        name: str,
        options: Mapping[str, bool],
        words: list[str],
        is_remote: bool,
        session_cache: str | None = None,
    ) -> list[str]:
        """Writes the files into a private directory, and returns the words with the options for these files added."""
        words = [*([f"--cache={session_cache}"] if session_cache else ()), *words]
        is_elsewhere = is_remote or bool(take(words, "--environment", removes=False))
        python = (take(words, "--python") or ["" if is_elsewhere else sys.executable])[-1]
        is_same = not is_elsewhere and python == sys.executable
        if is_remote:
            self._check_variables([each.partition("=")[0] for each in take(words, "--env", removes=False)])
        files = os.path.join(directory, "files")
        own = os.path.join(files, ".jangada")
        os.makedirs(own)
        self._link_modules(files)
        for package in () if is_same else (_package.DIRECTORY, os.path.dirname(cloudpickle.__file__)):
            _link_package(package, os.path.join(own, os.path.basename(package)))
        libraries = [each for each in sorted(self._reach.libraries) if each in sys.modules and _is_installed(each)]
        settings = {
            "python": "{}.{}".format(*sys.version_info),
            "libraries": {} if is_same else {each: _worker.version_of(each) for each in libraries},
            "argv": sys.argv,
            "time_zone": os.environ.get("TZ"),
            "path": _reach.library_paths() if is_same else [],
            "reads_environment": self._reach.reads_environment,
            "ships_package": not is_same,
            "cache": self._prepare_cache(python, words, session_cache is not None),
            # On this machine, a relative path means what it means in the script.
            "directory": None if is_elsewhere or self._moves_files else os.getcwd(),
            "environment": None
            if is_remote
            else _write(directory, "environment.json", json.dumps(_environment()).encode()),
        }
        _write(own, "settings.json", json.dumps(settings).encode())
        _write(own, "job.pickle", self.pickle)
        _write(own, "sources.json", json.dumps(self._sources).encode())
        main = os.path.join(_package.DIRECTORY if is_same else ".jangada/jangada", "_main.py")
        command = [os.path.abspath(python) if os.sep in python else python or _finder(own, words), main]
        plan = {
            "protocol": PROTOCOL,
            "name": name,
            "command": command,
            "context": {},
            "nodes": self._plan.nodes,
            **options,
        }
        shipped = [f"--file={os.path.join(files, each)}#{each}" for each in sorted(os.listdir(files))]
        return ["--plan", _write(directory, "plan.json", _text.dumps(plan)), *shipped, *words]

    def _prepare_cache(self, python: str, words: list[str], is_of_session: bool) -> dict | None:
        """Completes the nodes before each cache, and returns the settings with which tasks find what they read."""
        if self._volatile and not is_of_session and take(words, "--cache", removes=False):
            raise DefinitionError(
                f"{self._volatile}, so the cache cannot tell when its results are out of date: pass the value from"
                ' outside the function, or give the cache a version, as in cache(version="1")'
            )
        interpreter = self._reach.digest((python or sys.executable, sys.version, sorted(_reach.library_paths())))
        for node in self._plan.nodes:
            if node.get("functions") in self._paths:
                node["interpreter"] = interpreter
            elif node["op"] == "cache" and is_of_session:
                node["version"] = f"session {node['version']}"  # Within a session, a service may be used.
        is_packed = bool(take(words, "--environment", removes=False))
        has_cache = any(node["op"] == "cache" for node in self._plan.nodes)
        return {"paths": self._paths, "is_packed": is_packed, "is_of_session": is_of_session} if has_cache else None

    def _check_variables(self, passed: list[str]) -> None:
        for name, function in self._reach.variables.items():
            if name in os.environ and name not in passed and not _reach.OF_THE_MACHINE.fullmatch(name):
                raise DefinitionError(
                    f"{function} reads the environment variable {name}, which tasks on a cluster do not get from you:"
                    f" read it outside the function, or add --env {name} to use the worker's value"
                )

    def _link_modules(self, files: str) -> None:
        for module, path in self._reach.modules.items():
            package = self._reach.package(module)
            target = os.path.join(files, *(package[0] if package else module).split("."))
            if package and package[0] == module:
                _link_package(package[1], target)
            elif not package and os.path.isfile(path):
                _link(path, os.path.join(os.path.dirname(target), os.path.basename(path)))
            elif not package:
                os.makedirs(target, exist_ok=True)


def _is_here(path: str) -> bool:
    """Returns whether a file that is shipped has the same name in a task as in the working directory."""
    return os.path.dirname(os.path.abspath(path)) == os.getcwd()


def _script_classes() -> list[type]:
    """Returns the classes of the script that can be pickled. A file that a function unpickles may name any of them."""
    classes = []
    for value in list(vars(sys.modules["__main__"]).values()):
        if isinstance(value, type) and value.__module__ == "__main__":
            with contextlib.suppress(Exception):
                cloudpickle.dumps(value)
                classes.append(value)
    return classes


def _finder(directory: str, words: list[str]) -> str:
    """Writes a script that starts the worker's interpreter that is most like this one, and returns its name."""
    if take(words, "--environment", removes=False):
        return "python3"
    candidates = shlex.join([sys.executable, "python{}.{}".format(*sys.version_info)])
    _write(
        directory,
        "python",
        f"""#!/bin/sh
for python in {candidates}; do
  if command -v "$python" >/dev/null && "$python" -S -c '' 2>/dev/null; then exec "$python" "$@"; fi
done
exec python3 "$@"
""".encode(),
    )
    return ".jangada/python"


def _identity(caller: Any, reach: _reach.Reach, shipped: tuple) -> str:
    """Names the results of a function.

    With a version, they stay valid when the code changes, so only its name counts.
    """
    if caller.remember is True:
        return reach.digest((caller.function, shipped))
    function = _calls.callee(caller.function)
    return reach.digest((caller.remember, getattr(function, "__qualname__", type(function).__qualname__)))


def _is_installed(name: str) -> bool:
    """Returns whether a module is a library that is not part of Python or of this package."""
    path = getattr(sys.modules[name], "__file__", None) or ""
    return name not in ("jangada", "cloudpickle", "__main__") and bool(
        {"site-packages", "dist-packages"} & set(path.split(os.sep))
    )


def _environment() -> dict[str, str]:
    """Returns the variables that tasks on this machine inherit.

    They are not shipped, so no stored job contains them.
    """
    return {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("JANGADA_", "PYTHON")) and name != "PWD"
    }


def _write(directory: str, name: str, content: bytes) -> str:
    with open(os.path.join(directory, name), "wb") as file:
        file.write(content)
    return file.name


def _link(source: str, target: str) -> None:
    os.makedirs(os.path.dirname(target), exist_ok=True)
    os.symlink(os.path.abspath(source), target)


def _link_package(directory: str, target: str) -> None:
    for file in _reach.package_files(directory):
        _link(file, os.path.join(target, os.path.relpath(file, directory)))
