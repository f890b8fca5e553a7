"""The fork server, which lets one interpreter serve many steps and jobs; see docs/internals/formats/scripts.md.

It imports only this package and a few libraries. Each step gets a child, and the state of its code ends with that.
"""

from __future__ import annotations

import contextlib
import gc
import importlib
import json
import mmap
import os
import sys
import warnings
from typing import Any, NoReturn

#: The server imports those of these that a child has imported. They take long, and keep working after a fork.
_PRELOADED = (
    "numpy",
    "numpy.random",
    "pyarrow",
    "pyarrow.compute",
    "pyarrow.parquet",
    "pandas",
    "jangada._operators._arrow",
    "jangada._operators._copies",
    "jangada._operators._lines",
)
#: With this argument, the process runs the job's code itself.
ALONE = "--alone"

#: The child sets a byte for each preloaded module that it has, and the last one if it ends in good order.
_report: mmap.mmap | None = None


def is_child() -> bool:
    return _report is not None


def end_child() -> NoReturn:
    """Ends this child. If it has processes of its own, the server ends too, and the engine kills them all."""
    assert _report is not None
    try:
        os.waitpid(-1, os.WNOHANG)
    except ChildProcessError:
        _report[:] = bytes([*(name in sys.modules for name in _PRELOADED), True])
    os._exit(0)


def serve(main: str, environment: dict[str, str]) -> None:
    """Returns in each child, in the working directory of its step.

    Args:
        main: The file that this process has started with.
        environment: The variables that the engine has given to it.
    """
    global _report
    start = _conditions()
    wanted = ["jangada._worker"]
    while True:
        if _conditions() != start:
            os.execve(sys.executable, [sys.executable, main], environment)
        for name in wanted:
            with contextlib.suppress(Exception):  # The child meets the same error, and reports it.
                importlib.import_module(name)
        if any(name.removesuffix(".py") in sys.modules for name in os.listdir()):  # A shipped module would be hidden.
            os.execve(sys.executable, [sys.executable, main, ALONE], environment)
        report = mmap.mmap(-1, len(_PRELOADED) + 1)
        child = _fork()
        if not child:
            _report = report
            os.environ.update(environment)
            return
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        if not report[-1]:
            os._exit(code if code >= 0 else 128 - code)
        wanted = [name for name, is_used in zip(_PRELOADED, report[:]) if is_used and start["preloads"]]
        os.chdir("/")
        os.write(2, b"\nreporter:idle\n")
        directory, *variables = os.fsdecode(_read(int.from_bytes(_read(5)[1:], "big"))).split("\0")
        environment = dict(each.split("=", 1) for each in variables)
        os.chdir(directory)


def _conditions() -> dict[str, Any]:
    """Returns what the import of a library depends on. An installation changes the time of its directory."""
    with open(os.path.join(".jangada", "settings.json"), encoding="utf-8") as file:
        settings = json.load(file)
    found = {name: settings[name] for name in ("forks", "preloads", "path", "time_zone")}
    with contextlib.suppress(OSError), open(settings["environment"] or "", "rb") as variables:
        found["variables"] = variables.read()
    found["times"] = [os.stat(path).st_mtime_ns for path in sys.path if os.path.exists(path)]
    return found


def _fork() -> int:
    gc.freeze()  # Otherwise the first collection in each child would copy all pages.
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # It is about the threads of the libraries' allocators.
        child = os.fork()
    if not child:
        modules: dict[str, Any] = sys.modules
        if "numpy.random" in modules:  # All children would draw the same numbers.
            modules["numpy.random"].seed()
        if "tempfile" in modules:
            modules["tempfile"].tempdir = None
    return child


def _read(count: int) -> bytes:
    """Reads from the engine without a buffer, because the next frames belong to the child."""
    content = b""
    while len(content) < count:
        content += os.read(3, count - len(content)) or os._exit(0)
    return content
