"""Finds what the functions of a process read beyond their records, so that a cache knows when a result is stale.

The member ``reads`` of the end frame reports it; see docs/internals/formats/scripts.md.
"""

from __future__ import annotations

import contextlib
import os
import re
import sys
import time
from typing import Any, Iterable, Iterator

from .. import _package
from .._errors import DefinitionError

#: An entry of the cache lists each file, and every later job checks them all.
MAX_FILES = 1000

#: A string that may name a file, even one that does not exist yet.
PATH = re.compile(r"(?!.*://)(?:[^\0\n]{0,1000}/[^\0\n/]{1,255}/?|[^\0\n/]{1,250}\.[A-Za-z]\w{0,11})")

_SYSTEM = ("/dev/", "/proc/", "/sys/", "/run/", "/etc/", "/usr/lib", "/usr/share/zoneinfo/", "/lib")
_STANDARD = os.path.join(os.path.dirname(os.__file__), "")
_LIBRARY = re.compile(r"(.*/(?:site|dist)-packages)/([^/.]+)")
#: The audit events of PEP 578 whose first argument is a path that is read.
_READS = frozenset(("open", "os.listdir", "os.scandir", "sqlite3.connect"))
_STARTS = frozenset(("subprocess.Popen", "os.system", "os.posix_spawn", "os.spawn"))
_EVENTS = _READS | _STARTS | {"socket.connect", "socket.sendto"}
#: A change within one tick of the kernel's clock leaves the times of a file as they are.
_TICK_SECONDS = 0.02


def stamp(path: str) -> str:
    """Returns the state of a file as the engine's FileStamp does."""
    try:
        found = os.stat(path)
        if abs(time.time() - found.st_ctime) < _TICK_SECONDS:
            time.sleep(_TICK_SECONDS)
    except OSError:
        return "none"
    return f"{found.st_size} {found.st_mtime_ns // 1000} {found.st_ctime_ns // 1000}"


class Reads:
    """What a process has read since its start. A function may keep what it has read for later tasks.

    Python reports the files that it opens, but native libraries do not. So a path in the code or in a record counts as
    read, too, unless the process has written there.

    Attributes:
        service: Describes something that the process has used and that has no state to check, or is empty.
    """

    def __init__(self, shipped: str, is_packed: bool) -> None:
        self.service = ""
        self._ignored = (*_SYSTEM, _STANDARD, *(os.path.join(each, "") for each in (shipped, _package.DIRECTORY)))
        self._is_packed = is_packed
        self._files: dict[str, str] = {}
        self._named: dict[str, str] = {}
        self._written: set[str] = set()
        self._is_paused = False
        self._distributions: dict[str, dict[str, list[str]]] = {}
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple) -> None:
        if event not in _EVENTS or self._is_paused:
            return
        if event in _STARTS:
            self.service = self.service or ("starts a program" if _is_called_by_user() else "")
        elif event not in _READS:
            self.service = self.service or "uses the network"
        elif not isinstance(arguments[0], int) and not _is_importing():
            path = os.path.abspath(os.fsdecode(arguments[0] or "."))
            flags = arguments[2] if event == "open" else 0
            if flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL):
                self._add_written(path)
            elif path not in self._written:
                self._add(self._files, path)

    def _add_written(self, path: str) -> None:
        if len(self._written) >= 100 * MAX_FILES:
            self._written.clear()
        while path not in self._written:
            self._written.add(path)
            path = os.path.dirname(path)

    def _add(self, files: dict[str, str], path: str) -> None:
        if path not in files and len(files) <= MAX_FILES:
            if not os.path.join(path, "").startswith(self._ignored) and not _LIBRARY.match(path):
                files[path] = stamp(path)

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        self._is_paused = True
        try:
            yield
        finally:
            self._is_paused = False

    def start(self, names: Iterable[str]) -> None:
        """Starts a task whose code contains some strings that may name files or directories."""
        self._named = {}
        with self.paused():
            for path in map(os.path.abspath, names):
                self._add(self._named, path)
                is_wide = path.count(os.sep) < 2 or os.path.join(os.getcwd(), "").startswith(os.path.join(path, ""))
                for directory, _, files in os.walk(path) if path in self._named and not is_wide else ():
                    for file in (directory, *(os.path.join(directory, each) for each in files)):
                        self._add(self._named, file)
                    if len(self._named) > MAX_FILES:
                        break

    def watch(self, records: Iterator[Any]) -> Iterator[Any]:
        """Passes on the records for a function. If the first names a file, it notes the files that each one names."""
        for first in records:
            has_files = self._add_named_by(first)
            yield first
            for record in records if has_files else ():
                self._add_named_by(record)
                yield record
            break
        yield from records

    def _add_named_by(self, record: Any) -> bool:
        values = record.values() if type(record) is dict else record if isinstance(record, tuple) else (record,)
        texts = (str(each) for each in values if isinstance(each, (str, os.PathLike)))
        files = [text for text in texts if len(text) < 1024 and PATH.fullmatch(text) and os.path.isfile(text)]
        for file in files:
            self._add(self._named, os.path.abspath(file))
        return bool(files)

    def check(self) -> None:
        """Refuses to let a cache without a version hold the results of the task."""
        if self.service:
            raise DefinitionError(
                f"a function before cache {self.service}, so the cache cannot tell when its results are out of date:"
                ' give it a version, and change that when they are, as in cache(version="1")'
            )

    def files(self) -> list[list[str]] | None:
        """Returns the files as dependencies, or None if there are too many."""
        files = {**{path: state for path, state in self._named.items() if not self._is_own(path)}, **self._files}
        return None if len(files) > MAX_FILES else [["file", *each] for each in files.items()]

    def _is_own(self, path: str) -> bool:
        """Returns whether the process has written to a named path, or to the named directory that holds it."""
        parent = os.path.dirname(path)
        return path in self._written or (parent in self._named and self._is_own(parent))

    def libraries(self) -> list[list[str]]:
        """Returns the installed distributions of the imported modules as dependencies."""
        if self._is_packed:  # The version of the archive is part of the job's identity.
            return []
        places = (getattr(module, "__dict__", {}).get("__file__") for module in list(sys.modules.values()))
        found: set[str] = set()
        for site, top in {match.groups() for place in places if (match := _LIBRARY.match(str(place)))}:
            if site not in self._distributions:
                with self.paused():
                    self._distributions[site] = _distributions(site)
            found.update(self._distributions[site].get(top, ()))
        return [["library", each, ""] for each in sorted(found)]


def _distributions(site: str) -> dict[str, list[str]]:
    """Returns the metadata directories that install each top-level module. Their names include a version."""
    found: dict[str, list[str]] = {}
    for name in os.listdir(site):
        if name.endswith((".dist-info", ".egg-info")):
            tops = {name.partition("-")[0].lower()}
            for listing in ("top_level.txt", "RECORD"):
                with contextlib.suppress(OSError), open(os.path.join(site, name, listing), errors="replace") as file:
                    tops.update(re.findall(r"^\w+", file.read(), re.MULTILINE))
                    break
            for top in tops:
                found.setdefault(top, []).append(os.path.join(site, name))
    return found


def _is_importing() -> bool:
    """Returns whether the import system has raised the present event. Modules are hashed or have a version."""
    return sys._getframe(2).f_code.co_filename.startswith(("<frozen importlib", "<frozen zipimport"))


def _is_called_by_user() -> bool:
    """Returns whether the job's own code has raised the present event. Libraries start programs to probe a machine."""
    frame: Any = sys._getframe(2)
    while frame.f_back is not None and frame.f_globals.get("__name__") in ("subprocess", "os"):
        frame = frame.f_back
    file = frame.f_code.co_filename
    return not file.startswith((_STANDARD, "<frozen")) and not _LIBRARY.match(file)
