"""Finds what the functions of a process read beyond their records, so that a cache knows when a result is stale.

The member ``reads`` of the end frame reports it; see docs/internals/formats/scripts.md.
"""

from __future__ import annotations

import contextlib
import functools
import itertools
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

#: These have no lasting state.
_DEVICES = re.compile(r"/(proc|sys|dev(?!/shm/)|run(?!/media/))(/|$)")
#: Libraries read these, and each host has its own. They count only if the job's own code reads them.
_SYSTEM = ("/etc/", "/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/", "/usr/share/zoneinfo/")
_STANDARD = os.path.join(os.path.dirname(os.__file__), "")
_LIBRARY = re.compile(r"(.*/(?:site|dist)-packages)/([^/.]+)")
#: The modules through which code reaches files and programs.
_WRAPPERS = frozenset("subprocess os genericpath posixpath pathlib glob configparser".split())
#: The audit events of PEP 578 whose first argument is a path that is read.
_READS = frozenset(("open", "os.listdir", "os.scandir", "sqlite3.connect"))
_STARTS = frozenset(("subprocess.Popen", "os.system", "os.posix_spawn", "os.spawn"))
_EVENTS = _READS | _STARTS | {"socket.connect", "socket.sendto", "os.mkdir"}
#: If none of the first records of a task names a file, the others are not examined.
_SAMPLED_RECORDS = 50
#: A change within one tick of the kernel's clock leaves the times of a file as they are.
_TICK_SECONDS = 0.02
_stat = os.stat


def stamp(path: str) -> str:
    """Returns the state of a file as the engine's FileStamp does."""
    try:
        found = _stat(path)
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
        self._ignored = (_STANDARD, *(os.path.join(each, "") for each in (shipped, _package.DIRECTORY)))
        self._is_packed = is_packed
        self._files: dict[str, str] = {}
        self._named: dict[str, str] = {}
        self._directories: dict[str, dict[str, str]] = {}
        self._probed: dict[str, str] = {}
        self._written: set[str] = set()
        self._created: set[str] = set()
        self._is_paused = False
        self._distributions: dict[str, dict[str, list[str]]] = {}
        #: The imported modules at the last search, and its result.
        self._libraries: tuple[set[str], list[list[str]]] = set(), []
        sys.addaudithook(self._audit)
        self._watch_stat()

    def _watch_stat(self) -> None:
        """Notes the paths whose existence or size the job's own code tests. That has no audit event."""

        @functools.wraps(_stat)
        def stat(path: Any, **options: Any) -> os.stat_result:
            if isinstance(path, (str, os.PathLike)) and not options.get("dir_fd") and _is_called_by_user():
                self._add(self._probed, os.path.abspath(os.fsdecode(path)))
            return _stat(path, **options)

        for supported in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks):
            supported.update([stat] if _stat in supported else [])
        os.stat = stat  # type: ignore[assignment]

    def _audit(self, event: str, arguments: tuple) -> None:
        if event not in _EVENTS or self._is_paused:
            return
        if event in _STARTS:
            self.service = self.service or ("starts a program" if _is_called_by_user() else "")
        elif event == "os.mkdir":
            self._add_created(arguments[0])
        elif event not in _READS:
            self.service = self.service or "uses the network"
        elif not isinstance(arguments[0], int) and not _is_importing():
            name = os.fsdecode(arguments[0] or ".")
            path = os.path.abspath(re.sub(r"^file:(//)?|\?.*", "", name) if event == "sqlite3.connect" else name)
            flags = arguments[2] if event == "open" else 0
            if flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL):
                self._add_written(path)
            elif not self._is_own(path, event) and (not path.startswith(_SYSTEM) or _is_called_by_user()):
                self._add(self._files, path)
                if event == "sqlite3.connect":  # It has the commits that are not yet in the database file.
                    self._add(self._files, path + "-wal")

    def _is_own(self, path: str, event: str) -> bool:
        """Returns whether this process has produced a path. Others may add files to a directory in which it writes."""
        return path in (self._created if event in ("os.listdir", "os.scandir") else self._written)

    def _add_created(self, name: Any) -> None:
        if len(self._created) >= 100 * MAX_FILES:
            self._created.clear()
        if not isinstance(name, int) and stamp(name) == "none":
            self._created.add(os.path.abspath(os.fsdecode(name)))

    def _add_written(self, path: str) -> None:
        if len(self._written) >= 100 * MAX_FILES:
            self._written.clear()
        while path not in self._written:
            self._written.add(path)
            path = os.path.dirname(path)

    def _add(self, files: dict[str, str], path: str) -> None:
        if path not in files and len(files) <= MAX_FILES:
            if not (os.path.join(path, "").startswith(self._ignored) or _LIBRARY.match(path) or _DEVICES.match(path)):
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
        self._named, self._directories = {}, {}
        with self.paused():
            for path in map(os.path.abspath, names):
                if not os.path.isdir(path):
                    self._add(self._named, path)
                elif path.count(os.sep) > 1 and not _is_below(os.getcwd(), path):  # These hold everything.
                    self._directories[path] = self._list(path)

    def _list(self, root: str) -> dict[str, str]:
        found: dict[str, str] = {}
        for directory, _, files in os.walk(root):
            for file in (directory, *(os.path.join(directory, each) for each in files)):
                self._add(found, file)
            if not 0 < len(found) <= MAX_FILES:
                break
        return found

    def watch(self, records: Iterator[Any]) -> Iterator[Any]:
        """Passes on the records for a function, and notes the files that they name."""
        has_files = False
        for record in itertools.islice(records, _SAMPLED_RECORDS):
            has_files |= self._add_named_by(record)
            yield record
        for record in records if has_files else ():
            self._add_named_by(record)
            yield record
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
        guessed = {**self._named, **self._probed}
        for directory, found in self._directories.items():
            used = {os.path.dirname(each) for each in self._files if _is_below(each, directory)}
            if used:  # The rest may be the job's inputs and outputs. Native code may read the weights beside a setting.
                found = {path: found[path] for path in found if os.path.dirname(path) in used and os.path.isfile(path)}
            if used or directory not in self._written:  # One in which the job only writes would differ in every run.
                guessed.update(found)
        files = {**{path: state for path, state in guessed.items() if path not in self._written}, **self._files}
        is_cut = any(len(each) > MAX_FILES for each in (files, self._named, self._probed))
        return None if is_cut else [["file", *each] for each in files.items()]

    def libraries(self) -> list[list[str]]:
        """Returns the installed distributions of the imported modules as dependencies."""
        if self._is_packed:  # The version of the archive is part of the job's identity.
            return []
        if self._libraries[0] != sys.modules.keys():  # A task may take less time than the search.
            self._libraries = set(sys.modules), self._find_libraries()
        return self._libraries[1]

    def _find_libraries(self) -> list[list[str]]:
        places = (getattr(module, "__dict__", {}).get("__file__") for module in list(sys.modules.values()))
        found: set[str] = set()
        for site, top in {match.groups() for place in places if (match := _LIBRARY.match(str(place)))}:
            if site not in self._distributions:
                with self.paused():
                    self._distributions[site] = _distributions(site)
            found.update(self._distributions[site].get(top, ()))
        return [["library", each, ""] for each in sorted(found)]


def _is_below(path: str, directory: str) -> bool:
    return os.path.join(path, "").startswith(os.path.join(directory, ""))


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
    """Returns whether the job's own code has raised the present event. Libraries probe their machine in many ways."""
    frame: Any = sys._getframe(2)
    while frame.f_back is not None and frame.f_globals.get("__name__", "").partition(".")[0] in _WRAPPERS:
        frame = frame.f_back
    file = frame.f_code.co_filename
    return not (file.startswith((_STANDARD, "<frozen")) or _LIBRARY.match(file) or _package.contains(file))
