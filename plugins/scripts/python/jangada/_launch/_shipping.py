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
from .._code import _identity, _modules, _restore, _usage
from .._definition import _plan
from .._errors import DefinitionError
from .._operators import _calls, _libraries, _task
from .._operators._functions import Chain
from .._records import _text
from .._records._values import cloudpickle

PROTOCOL = 2

#: A summary can name so many modules of a call. The hash of its code covers all of them.
_MAX_NAMED_MODULES = 16
_PICKLERS = {"pickle", "pkl", "cloudpickle", "dill", "joblib", "torch"}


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
        self._code = code = _identity.JobCode()
        paths = [file if os.path.exists(file) else file.rpartition("#")[0] for file in files]
        shipped = [
            (os.path.basename(os.path.abspath(file)), _modules.file_digest(path))
            for file, path in zip(files, paths)
            if os.path.exists(path)
        ]
        self._moves_files = any(not os.path.exists(file) or not _is_here(file) for file in files)
        context = decimal.getcontext()
        limits = context.prec, context.rounding, context.Emin, context.Emax, context.capitals, context.clamp
        traps = sorted(trap.__name__ for trap, is_set in context.traps.items() if is_set)
        #: By the index of each node with functions.
        self._identities = self._identify((shipped, limits, traps, os.environ.get("TZ")))
        for name, path in code.modules.paths.items():
            _modules.check_unedited(name, path)
        self.definitions = code.definitions
        try:
            self.pickle, self._sources = _restore.dumps(plan.chains, code.definitions, code.modules.paths)
        except Exception as error:
            if isinstance(error, DefinitionError) and not code.problems:
                raise
            problem = next(
                (each for each in code.problems if str(error) in each), f"a function cannot be pickled ({error})"
            )
            advice = (
                ""
                if isinstance(error, DefinitionError)
                else ": create it in the function, or in __init__ of a class for map_batches"
            )
            raise DefinitionError(problem + advice) from None

    def _identify(self, settings: tuple) -> dict[int, _identity.Identity]:
        """Gives each call of the plan the hash of its code, and each remembered function its identity."""
        nodes, code = self._plan.nodes, self._code
        identities: dict[int, _identity.Identity] = {}
        remembered: list[tuple[_calls.Caller, _identity.Identity]] = []
        # By node, the classes and functions that its records may contain. A later function can run their code.
        portable: list[dict[int, Any]] = []
        for index, node in enumerate(nodes):
            received = {key: each for source in _sources(node) for key, each in portable[source].items()}
            if "functions" in node:
                chain = self._plan.chains[node["functions"]]
                remembered += self._remembered(chain, received, settings)
                value = chain.reads, chain.functions, settings, tuple(received.values())
                identities[index] = _identity.Identity(code, value)
                received.update(identities[index].portable)
            portable.append(received)
        if any(_unpickles(each.usage) for each in identities.values()):
            _identity.Identity(code, _script_classes())
        functions = [chain.functions for chain in self._plan.chains]
        cached = self._plan.before_caches()
        # By node, the hash of all code up to it. Equal bytes from an earlier cache may stand for other functions.
        lineage: list[str] = []
        for index, node in enumerate(nodes):
            earlier = tuple(lineage[source] for source in _sources(node))
            if index in identities:
                node["code"] = identities[index].finish(functions)
                node["modules"] = dict(list(identities[index].modules.items())[:_MAX_NAMED_MODULES])
                if index in cached:
                    node["lineage"] = _identity.digest(tuple(filter(None, earlier)))
            lineage.append(_identity.digest((node.get("code"), earlier)) if "code" in node or any(earlier) else "")
        names: list[str] = []
        for caller, identity in remembered:
            names.append(identity.finish(functions) if caller.remember is True else _versioned(caller))
            caller.identity = f"{names[-1]}-{names.count(names[-1])}"  # Two operators may have equal keys.
        return identities

    def _remembered(self, chain: Chain, received: dict[int, Any], settings: tuple) -> list[tuple]:
        """Returns each caller of a chain that remembers its results, with its identity unless it has a version."""
        found = []
        for index, caller in enumerate(function.caller for function in chain.functions):
            if caller and caller.remember is True:
                portable = {**received, **_identity.Identity(self._code, chain.functions[:index]).portable}
                value = caller.function, settings, tuple(portable.values())
                found.append((caller, _identity.Identity(self._code, value)))
            elif caller and caller.remember:
                found.append((caller, None))
        return found

    def write(
        self,
        directory: str,
        name: str,
        options: Mapping[str, Any],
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
            passed = [*take(words, "--env", removes=False), *take(words, "--secret", removes=False)]
            self._check_variables([each.partition("=")[0] for each in passed])
        files = os.path.join(directory, "files")
        own = os.path.join(files, ".jangada")
        os.makedirs(own)
        self._link_modules(files)
        for package in () if is_same else (_package.DIRECTORY, os.path.dirname(cloudpickle.__file__)):
            _link_package(package, os.path.join(own, os.path.basename(package)))
        libraries = [
            each for each in sorted(self._code.modules.libraries) if each in sys.modules and _is_installed(each)
        ]
        usages = [usage for each in self._identities.values() for usage in (each.usage, each.at_import)]
        # On this machine, a relative path means what it means in the script.
        working_directory = None if is_elsewhere or self._moves_files else os.getcwd()
        settings = {
            "python": "{}.{}".format(*sys.version_info),
            "libraries": {} if is_same else {each: _worker.version_of(each) for each in libraries},
            "argv": sys.argv,
            "time_zone": os.environ.get("TZ"),
            "path": _modules.library_paths() if is_same else [],
            "reads_environment": any(each.usage.environment for each in self._identities.values()),
            "ships_package": not is_same,
            "forks": is_same and sys.platform == "linux",  # The libraries of macOS do not survive a fork.
            "preloads": all(_ignores_other_modules(each.usage) for each in self._identities.values()),
            "is_packed": bool(take(words, "--environment", removes=False)),
            "only_computes": not any(usage.libraries for usage in usages),
            "calls": self._prepare_calls(python, working_directory, words, session_cache is not None),
            "directory": working_directory,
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
            "secrets": _task.secrets_in(self.pickle, options.get("secrets", ())),
        }
        shipped = [f"--file={os.path.join(files, each)}#{each}" for each in sorted(os.listdir(files))]
        return ["--plan", _write(directory, "plan.json", _text.dumps(plan)), *shipped, *words]

    def _prepare_calls(self, python: str, directory: str | None, words: list[str], is_of_session: bool) -> list[dict]:
        """Completes the nodes with what their place decides, and returns the settings of each chain for its tasks."""
        cached = self._plan.before_caches()
        interpreter = _identity.digest((python or sys.executable, sys.version, sorted(_modules.library_paths())))
        calls = []
        for index, identity in self._identities.items():
            node, usage = self._plan.nodes[index], identity.usage
            if usage.libraries:  # The functions may open a file by a relative path.
                node["directory"] = _identity.digest(directory)
            if index in cached:
                node["interpreter"] = interpreter
                if usage.volatile and not (cached[index] or is_of_session) and take(words, "--cache", removes=False):
                    raise DefinitionError(
                        f"{usage.volatile}, so the cache cannot tell when its results are out of date: pass the value"
                        ' from outside the function, or give the cache a version, as in cache(version="1")'
                    )
            calls.append({"libraries": usage.names(), "has_version": cached.get(index, False)})
        for node in (each for each in self._plan.nodes if each["op"] == "cache" and is_of_session):
            node["version"] = f"session {node['version']}"  # Within a session, a service may be used.
        return calls

    def _check_variables(self, passed: list[str]) -> None:
        for usage in (each.usage for each in self._identities.values() if each.usage.environment):
            for name in sorted(usage.named_variables()):
                if name in os.environ and name not in passed and not _usage.OF_THE_MACHINE.fullmatch(name):
                    raise DefinitionError(
                        f"{usage.environment} reads the environment variable {name}, which tasks on a cluster do not"
                        f" get from you: read it outside the function, add --env {name} to use the worker's value, or"
                        " use job.secret() for a password"
                    )

    def _link_modules(self, files: str) -> None:
        for module, path in self._code.modules.paths.items():
            package = self._code.modules.package(module)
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


def _sources(node: dict) -> list[int]:
    return [*node["inputs"], *node.get("side_inputs", ())]


def _unpickles(usage: _usage.Usage) -> bool:
    words = usage.words
    return "read_pickle" in words or bool(words & {"load", "loads", "Unpickler"} and words & _PICKLERS)


def _ignores_other_modules(usage: _usage.Usage) -> bool:
    """A task judges a library that is not known by the modules that its process has; see `_libraries.unobserved`."""
    return all(map(_libraries.is_known, usage.names())) and not _unpickles(usage)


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


def _versioned(caller: _calls.Caller) -> str:
    """Names the results of a function with a version. They outlive a change of its code, so only its name counts."""
    function = _calls.callee(caller.function)
    return _identity.digest((caller.remember, getattr(function, "__qualname__", type(function).__qualname__)))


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
    for file in _modules.package_files(directory):
        _link(file, os.path.join(target, os.path.relpath(file, directory)))
