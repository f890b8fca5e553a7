"""Finds what the functions of a process read beyond their records. A cache and a resume then know what is stale.

The end frame reports it; see docs/internals/formats/scripts.md.
"""

from __future__ import annotations

import contextlib
import functools
import hashlib
import importlib.util
import os
import re
import sys
import time
from typing import Any, Callable, Iterator, Mapping

from .. import _package
from . import _libraries

#: An entry of the cache lists each file, and every later job checks them all.
MAX_FILES = 1000

#: These have no lasting state.
_DEVICES = re.compile(r"/(proc|sys|dev(?!/shm/)|run(?!/media/))(/|$)")
#: Libraries read these, and each host has its own. They count only if the job's own code reads them.
_SYSTEM = ("/etc/", "/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/", "/usr/share/zoneinfo/")
_STANDARD = os.path.join(os.path.dirname(os.__file__), "")
_TOKENIZE = os.path.join(_STANDARD, "tokenize.py")
_LIBRARY = re.compile(r"(.*/(?:site|dist)-packages)/([^/.]+)")
#: The modules through which code reaches files and programs.
_WRAPPERS = frozenset("subprocess os genericpath posixpath pathlib glob configparser".split())
#: The audit events of PEP 578 whose first argument is a path that is read.
_READS = frozenset(("open", "os.listdir", "os.scandir", "os.getxattr", "sqlite3.connect"))
_STARTS = frozenset(("subprocess.Popen", "os.system", "os.posix_spawn", "os.spawn", "os.fork", "os.forkpty", "import"))
_EVENTS = _READS | _STARTS | {"socket.connect", "socket.sendto", "os.mkdir"}
#: The functions of the module os that examine a path, and have no audit event.
_PROBES = ("stat", "lstat", "access", "readlink")
_RESOLVERS = ("realpath", "_joinrealpath", "_resolve", "readlink")
#: A change within one tick of the kernel's clock leaves the times of a file as they are.
_TICK_SECONDS = 0.02
_CHANGING = "changing"
#: No file has a longer path.
_MAX_PATH_LENGTH = 4096
_stat, _readlink = os.stat, os.readlink


def stamp(path: str) -> str:
    """Returns the state of a file as the engine's FileStamp does, or one that it never has if it is still changing."""
    try:
        found = _stat(path)
    except (OSError, ValueError):
        return "none"
    if abs(time.time() - found.st_ctime) < _TICK_SECONDS:
        return _CHANGING
    return f"{found.st_size} {found.st_mtime_ns // 1000} {found.st_ctime_ns // 1000}"


class Reads:
    """What a process has read since its start. A function may keep what it has read for later tasks.

    Python reports the files that it opens, but native code and other programs do not.

    Attributes:
        uses_network: Whether the process has used a service, which has no state to check.
        has_children: Whether it has started a process.
    """

    def __init__(self, shipped: str, is_packed: bool) -> None:
        self.uses_network = False
        self.has_children = False
        self._ignored = (_STANDARD, *(os.path.join(each, "") for each in (shipped, _package.DIRECTORY)))
        self._is_packed = is_packed
        self._files: dict[str, str] = {}
        self._probed: dict[str, str] = {}
        self._written: set[str] = set()
        #: The files whose whole content this process has written, and the directories that it has created.
        self._own: set[str] = set()
        self._unpickled: set[str] = set()
        self._is_paused = False
        self._is_loading = False
        self._distributions: dict[str, dict[str, list[list[str]]]] = {}
        #: The imported modules at the last search, and its results. A task may take less time than a search.
        self._modules: set[str] = set()
        self._libraries: list[list[str]] | None = None
        self._unobserved: dict[str, str] = {}

    def observe(self) -> None:
        """Starts to follow the use of files. This cannot be undone, and slows some built-in functions a little."""

        def hook(event: str, arguments: tuple) -> None:  # It runs several times for each record.
            if event == "pickle.find_class":
                if not self._is_loading:
                    self._unpickled.add(arguments[0])
            elif event in _EVENTS and not self._is_paused:
                self._audit(event, arguments)

        sys.addaudithook(hook)
        probes = {getattr(os, name): self._probe(getattr(os, name)) for name in _PROBES}
        for original, probe in probes.items():
            setattr(os, original.__name__, probe)
            for supported in (
                os.supports_dir_fd,
                os.supports_fd,
                os.supports_follow_symlinks,
                os.supports_effective_ids,
            ):
                supported.update([probe] if original in supported else [])
        # Some versions of these modules copy the functions into a class.
        members = [
            each for name in ("pathlib", "glob") if name in sys.modules for each in vars(sys.modules[name]).values()
        ]
        for kind in (each for each in members if isinstance(each, type)):
            for name in vars(kind).keys() & _PROBES:
                if getattr(kind, name) in probes:
                    setattr(kind, name, staticmethod(probes[getattr(kind, name)]))

    def _probe(self, original: Callable) -> Callable:
        """Returns a function that notes the paths whose existence or size the job's own code tests."""

        @functools.wraps(original)
        def probe(path: Any, *arguments: Any, **options: Any) -> Any:
            if isinstance(path, (str, bytes, os.PathLike)) and not options.get("dir_fd") and _is_called_by_user(2):
                # To resolve a path, they examine each directory above it. Only the links among these matter.
                if sys._getframe(1).f_code.co_name not in _RESOLVERS or _is_link(path):
                    self._add(self._probed, _absolute(path))
            return original(path, *arguments, **options)

        return probe

    def _audit(self, event: str, arguments: tuple) -> None:
        if event in _STARTS:
            # The module multiprocessing has no event of its own. A library may examine its machine when it is imported.
            if event != "import" or arguments[0].startswith("multiprocessing.popen_"):
                self.has_children = self.has_children or not _is_library_import()
        elif event == "os.mkdir":
            if not isinstance(arguments[0], int) and stamp(arguments[0]) == "none":
                self._add_written(_absolute(arguments[0]), True)
        elif event not in _READS:
            self.uses_network = True
        elif not isinstance(arguments[0], int):
            self._add_opened(event, os.fsdecode(arguments[0] or "."), arguments[2] if event == "open" else 0)

    def _add_opened(self, event: str, name: str, flags: int) -> None:
        caller = sys._getframe(3).f_code.co_filename
        if caller.startswith(("<frozen importlib", "<frozen zipimport")):
            if event == "open" and not flags & os.O_WRONLY:  # A module that is neither shipped nor installed counts.
                self._add(self._files, _absolute(_source_of(name)))
            return
        if caller == _TOKENIZE:  # A warning or a traceback shows a line of the script.
            return
        if event == "sqlite3.connect" and name.startswith("file:"):
            name = importlib.import_module("urllib.parse").unquote(re.sub(r"^file:(//[^/]*)?|[?#].*", "", name))
        path = _absolute(name)
        if flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL):
            self._add_written(path, bool(flags & (os.O_TRUNC | os.O_EXCL)) and not os.path.isdir(path))
        elif path not in self._own and (not path.startswith(_SYSTEM) or _is_called_by_user(4)):
            self._add(self._files, path)
            if event == "sqlite3.connect":  # It has the commits that are not yet in the database file.
                self._add(self._files, path + "-wal")
            elif event == "os.scandir" and _is_users(caller):  # Its entries give the sizes and times of their files.
                with self._paused(), contextlib.suppress(OSError):
                    for entry in os.listdir(path):
                        self._add(self._probed, os.path.join(path, entry))

    def _add_written(self, path: str, is_own: bool) -> None:
        if len(self._written) >= 100 * MAX_FILES:
            self._written.clear()
            self._own.clear()
        self._own.update([path] if is_own else [])
        while path not in self._written:
            self._written.add(path)
            path = os.path.dirname(path)

    def _add(self, files: dict[str, str], path: str) -> None:
        if path not in files and len(files) <= MAX_FILES and len(path) <= _MAX_PATH_LENGTH:
            if not (os.path.join(path, "").startswith(self._ignored) or _LIBRARY.match(path) or _DEVICES.match(path)):
                files[path] = stamp(path)

    @contextlib.contextmanager
    def _paused(self) -> Iterator[None]:
        self._is_paused = True
        try:
            yield
        finally:
            self._is_paused = False

    @contextlib.contextmanager
    def loading(self) -> Iterator[None]:
        """Marks the unpickling of the job, which also has the objects of other calls."""
        self._is_loading = True
        try:
            yield
        finally:
            self._is_loading = False

    def known(self) -> dict[str, str]:
        """Returns the state in which each file was read, up to the limit."""
        probed = {path: state for path, state in self._probed.copy().items() if path not in self._written}
        return {**probed, **self._files}

    def adopt(self, files: Mapping[str, str]) -> bool:
        """Returns whether the files that another process has read are unchanged. They then count as read here too."""
        if any(state == _CHANGING or stamp(path) != state for path, state in files.items()):
            return False
        for path in files:
            self._add(self._files, path)
        return True

    def files(self) -> list[list[str]] | None:
        """Returns the files as dependencies, or None if there are too many."""
        files = self.known()
        if max(len(files), len(self._probed)) > MAX_FILES:
            return None
        return [
            # The engine cannot name a file whose path is not UTF-8, and prints the others.
            ["file", path, state] if path.isprintable() else ["file", ascii(path), _CHANGING]
            for path, state in files.items()
        ]

    def native(self, names: Mapping[str, str]) -> str:
        """Says which native code may have read files unnoticed, or returns an empty string.

        Args:
            names: What the functions use of libraries, each with a function that does so; see `_libraries`.
        """
        self._notice_imports()
        others = (each for each in sorted(self._unpickled) if not _libraries.is_known(each) and each != "__main__")
        for name, owner in {**{each: "a function" for each in others if not self._is_shipped(each)}, **names}.items():
            if name not in self._unobserved:
                with self._paused():
                    self._unobserved[name] = _libraries.unobserved(name)
            if self._unobserved[name]:
                return f"{owner} may read files through the native code of {self._unobserved[name]}"
        return ""

    def _is_shipped(self, module: str) -> bool:
        file = getattr(sys.modules.get(module), "__file__", None) or ""
        return file.startswith(self._ignored[1])

    def _notice_imports(self) -> None:
        if self._modules != sys.modules.keys():
            self._modules, self._libraries, self._unobserved = set(sys.modules), None, {}

    def libraries(self) -> list[list[str]]:
        """Returns the installed distributions of the imported modules as dependencies."""
        if self._is_packed:  # The version of the archive is part of the job's identity.
            return []
        self._notice_imports()
        if self._libraries is None:
            with self._paused():
                self._libraries = self._find_libraries()
        return self._libraries

    def _find_libraries(self) -> list[list[str]]:
        places = (getattr(module, "__dict__", {}).get("__file__") for module in list(sys.modules.values()))
        found: list[list[str]] = []
        for site, top in sorted({match.groups() for place in places if (match := _LIBRARY.match(str(place)))}):
            if site not in self._distributions:
                self._distributions[site] = _distributions(site)
            found += (each for each in self._distributions[site].get(top, ()) if each not in found)
        return found


def _absolute(path: Any) -> str:
    """Unlike ``abspath``, this does not remove a link that two dots follow."""
    name = os.fsdecode(path)
    return os.path.join(os.getcwd(), name) if ".." in name else os.path.abspath(name)


def _is_link(path: Any) -> bool:
    try:
        return bool(_readlink(path))
    except OSError:
        return False


def _source_of(file: str) -> str:
    try:
        return importlib.util.source_from_cache(file)
    except ValueError:
        return file


def _distributions(site: str) -> dict[str, list[list[str]]]:
    """Returns the metadata directories that install each top-level module, as dependencies.

    Their names include a version. A package may be installed again under that version, but its RECORD then has other
    hashes.
    """
    found: dict[str, list[list[str]]] = {}
    for name in (each for each in os.listdir(site) if each.endswith((".dist-info", ".egg-info"))):
        listings = {}
        for listing in ("top_level.txt", "RECORD"):
            with contextlib.suppress(OSError), open(os.path.join(site, name, listing), "rb") as file:
                listings[listing] = file.read()
        state = hashlib.sha256(listings["RECORD"]).hexdigest() if "RECORD" in listings else ""
        tops = re.findall(rb"^\w+", next(iter(listings.values()), b""), re.MULTILINE)
        for top in {name.partition("-")[0].lower(), *map(bytes.decode, tops)}:
            found.setdefault(top, []).append(["library", os.path.join(site, name), state])
    return found


def _is_users(file: str) -> bool:
    return not (file.startswith((_STANDARD, "<frozen")) or _LIBRARY.match(file) or _package.contains(file))


def _is_library_import() -> bool:
    """Returns whether the import of a library has raised the present event."""
    frame: Any = sys._getframe()
    while frame is not None and frame.f_code.co_name != "<module>":
        frame = frame.f_back
    return frame is not None and bool(_LIBRARY.match(frame.f_code.co_filename)) and frame.f_back is not None


def _is_called_by_user(depth: int) -> bool:
    """Returns whether the job's own code has made a call, so many frames up. Libraries probe their machine."""
    frame: Any = sys._getframe(depth)
    while frame.f_back is not None and frame.f_globals.get("__name__", "").partition(".")[0] in _WRAPPERS:
        frame = frame.f_back
    return _is_users(frame.f_code.co_filename)
