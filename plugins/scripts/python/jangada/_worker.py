"""The process that runs a job's functions in tasks. The engine starts it, and talks to it on descriptors 3 and 4."""

from __future__ import annotations

import collections
import contextlib
import importlib
import itertools
import json
import os
import struct
import sys
import threading
import time
from typing import Any, Iterator, Sequence

from . import _forks, _package
from ._code import _restore
from ._errors import DefinitionError, TooManyErrors, describe
from ._operators import _profile, _reads, _task

_MAX_BATCH_RECORDS = 1000
_MAX_BATCH_BYTES = 256 << 10
_MAX_MESSAGE_LENGTH = 1000
_SAMPLE_SECONDS = 0.1
_SAMPLES_PER_REPORT = 5
_REPORTED_LINES = 3
#: The fcntl F_SETPIPE_SZ of Linux, and its usual limit. Larger pipes save most switches between the processes.
_PIPE_SIZE = 1031, 1 << 20

#: Set in the process of a task, where importing a module must not submit a job.
is_in_task = False


def _unlisted(payload: bytes) -> tuple[list, Sequence[int]]:
    """Returns the records of a frame, and their offsets if it has any."""
    count = int.from_bytes(payload[:4], "big")
    ends = list(itertools.accumulate(struct.unpack_from(f">{count}I", payload, 4), initial=4 + 4 * count))
    offsets = struct.unpack_from(f">{count}q", payload, ends[-1]) if len(payload) == ends[-1] + 8 * count else ()
    return [payload[start:end] for start, end in zip(ends, ends[1:])], offsets


class _Engine:
    """The connection to the engine; see docs/internals/formats/scripts.md. Owned by the main thread."""

    def __init__(self) -> None:
        for descriptor in (3, 4):
            os.set_inheritable(descriptor, False)
            try:
                if sys.platform == "linux":
                    importlib.import_module("fcntl").fcntl(descriptor, *_PIPE_SIZE)
            except OSError:
                pass
        self._input = os.fdopen(3, "rb", 64 << 10)
        self._output = os.fdopen(4, "wb")
        self._early: collections.deque = collections.deque()

    def _read(self) -> tuple[bytes, bytes]:
        head = self._input.read(5)
        length = int.from_bytes(head[1:], "big")
        payload = self._input.read(length)
        return (head[:1], payload) if len(head) == 5 and len(payload) == length else (b"", b"")

    def receive(self) -> tuple[bytes, bytes]:
        """Returns the letter and the payload of the next frame. The letter is empty at the end of the input."""
        return self._early.popleft() if self._early else self._read()

    def send(self, letter: bytes, *payload: bytes) -> None:
        self._output.write(letter + sum(map(len, payload)).to_bytes(4, "big"))
        self._output.writelines(payload)
        self._output.flush()

    def send_list(self, letter: bytes, records: list) -> None:
        self.send(letter, struct.pack(f">{1 + len(records)}I", len(records), *map(len, records)), b"".join(records))

    def store(self, name: str, content: bytes | None) -> bytes | None:
        self.send_list(b"Q", [name.encode()] if content is None else [name.encode(), content])
        while True:
            letter, payload = self._read()
            if letter == b"R":
                return next(iter(_unlisted(payload)[0]), None)
            if not letter:
                raise EOFError("the engine has not answered")
            self._early.append((letter, payload))

    def batches(self, task: _task.Task, uses_store: bool, may_stop: bool) -> Iterator[tuple[list, Sequence[int]]]:
        """Yields the batches of a task. If a limit follows, the engine sends the next only when it is wanted."""
        count = 0
        while True:
            letter, payload = self.receive()
            if letter == b"F":
                task.file = payload.decode("utf-8", "surrogateescape")
            elif letter == b"B":
                if uses_store and not may_stop:
                    self.send(b"A")
                batch = _unlisted(payload)
                count += len(batch[0])
                yield batch
                if may_stop:
                    self.send(b"A")
            elif letter == b"E" and int(payload) == count:
                task.follow([])
                return
            else:
                raise EOFError("the input from the engine is incomplete")

    def send_all(self, records: Iterator[bytes], task: _task.Task) -> int:
        count, size = 0, 0
        batch: list[bytes] = []
        for record in records:
            if batch and size + len(record) > _MAX_BATCH_BYTES or len(batch) == _MAX_BATCH_RECORDS:
                self.send_list(b"B", batch)
                count, size, batch = count + len(batch), 0, []
            batch.append(record)
            size += len(record)
            task.ticks += 1
        self.send_list(b"B", batch)
        return count + len(batch)


def _watch() -> None:
    """Samples the job's lines, and tells the engine that slow functions advance, so that they do not time out."""
    seen, before = None, time.monotonic()
    for sample in itertools.count():
        time.sleep(_SAMPLE_SECONDS)
        with _reporting:
            now = time.monotonic()
            if _task.is_running():
                task, line = _task.current(), _profile.current_line()
                if line:
                    task.line_millis[line] += round(1000 * (now - before))
                if sample % _SAMPLES_PER_REPORT == 0 and task.progress() != seen:
                    seen = task.progress()
                    os.write(2, b"\nreporter:status:\n")
            before = now


#: An idle process must be silent.
_reporting = threading.Lock()


def version_of(library: str) -> str | None:
    """Imports a library, and returns its major and minor version if it has one."""
    version = getattr(importlib.import_module(library), "__version__", None)
    if not isinstance(version, str):
        from importlib import metadata

        try:
            version = metadata.version(library)
        except metadata.PackageNotFoundError:
            return None
    return ".".join(version.split(".")[:2])


def _check_libraries(versions: dict) -> None:
    for library, wanted in versions.items():
        try:
            found = version_of(library)
        except ImportError:
            found = "not installed"
        if found != wanted and (wanted is not None or found == "not installed"):
            raise DefinitionError(
                f"the job was submitted with {library} {wanted or 'installed'}, but for {sys.executable} on the worker"
                f" it is {found}: install the same version there, name another interpreter with --python, or bring one"
                " with --environment"
            )


def _shipped(*names: str) -> str:
    """Returns a path in the directory in which the process has started."""
    return os.path.join(os.environ["JANGADA_PROCESS_DIRECTORY"], *names)


def _load(is_first: bool) -> _restore.Job:
    global is_in_task
    is_in_task = True
    with open(_shipped(".jangada", "job.pickle"), "rb") as file:
        return _restore.load(file.read(), is_first)


def definitions() -> dict:
    return {name[9:]: value for name, value in _load(True).definitions.items() if name.startswith("__main__:")}


def _advice(error: BaseException) -> str:
    if isinstance(error, ModuleNotFoundError):
        return (
            f" for {sys.executable}: install it on every worker and use --python, bring it with --environment, or ship"
            " it with --file"
        )
    if isinstance(error, FileNotFoundError):
        return (
            " (a task sees only shipped files in its directory: add --file PATH or connect(files=...), or put the"
            " file into a package)"
        )
    if isinstance(error, MemoryError):
        return " (the task has run out of memory: use smaller batches, or more memory)"
    if isinstance(error, (TypeError, AttributeError)) and "pyarrow.lib." in str(error):
        return ' (a batch is an Arrow table, unless map_batches has format="numpy" or format="pandas")'
    if type(error).__name__ == "BdbQuit":
        return " (a task has no terminal for a debugger: run the script with --debug, or use jangada.testing.run_local)"
    return f" ({error._jangada_advice})" if hasattr(error, "_jangada_advice") else ""


def _failure(error: BaseException, task: _task.Task, reads: str) -> dict:
    """Prints the traceback without the frames of this package, and returns the message for the engine."""
    import linecache
    import traceback  # It takes longer to import than a small task takes to run.

    with open(_shipped(".jangada", "sources.json"), "rb") as file:
        for name, lines in json.load(file).items():
            known = {
                **dict(enumerate(linecache.getlines(name), 1)),
                **{int(number): line for number, line in lines.items()},
            }
            linecache.cache[name] = (
                0,
                None,
                [known.get(number + 1) or "\n" for number in range(max(known, default=0))],
                name,
            )
    report = traceback.TracebackException.from_exception(error)
    frames: list = []
    link: Any = report
    while link is not None:
        own = [
            frame
            for frame in link.stack
            if not frame.filename.startswith("<frozen") and not _package.any_copy_contains(frame.filename)
        ]
        link.stack = traceback.StackSummary.from_list(own)
        frames = frames or own
        link = link.__cause__ or link.__context__
    sys.stderr.write("".join(report.format()).replace(f'File "{_shipped("")}', 'File "'))
    is_own = type(error) in (DefinitionError, TooManyErrors)
    text = (str(error) if is_own else f"{type(error).__name__}: {error}")[:_MAX_MESSAGE_LENGTH] + _advice(error)
    if isinstance(error, SystemExit):
        text = f"the job's code called sys.exit({error.code!r}), which would cut off the output"
    users = [frame for frame in frames if not frame.filename.startswith((sys.prefix, sys.base_prefix))]
    if users:
        text += f", at {_profile.line_name(users[-1].filename, users[-1].lineno)}"
    subject = getattr(error, "_jangada_subject", "")
    if subject:
        text += f", on {subject}"
    elif hasattr(error, "_jangada_reads_ahead"):
        text += "".join(
            f", in map_partitions or before it; the last record read was {describe(each)}{task.place()}, but the cause"
            " may be an earlier one"
            for each in task.record()
        )
    elif not is_own:
        for each in task.record():
            subject = f"the {'key' if reads == 'groups' else 'record'} {describe(each)}{task.place()}"
            text += f", on {subject}"
    return {
        "error": text.encode("utf-8", "backslashreplace").decode(),
        "record": subject.removeprefix("the record ").encode("utf-8", "backslashreplace").decode(),
        "permanent": isinstance(error, DefinitionError),
        "requirement": isinstance(error, TooManyErrors),
    }


def _check(reads: _reads.Reads, libraries: dict[str, str]) -> None:
    """Refuses to let a cache without a version hold the results of a task."""
    service = "uses the network" if reads.uses_network else "starts a program" if reads.has_children else ""
    problem = f"a function before cache {service}" if service else reads.native(libraries)
    if problem:
        raise DefinitionError(
            f"{problem}, so the cache cannot tell when its results are out of date: give the cache a version, and"
            ' change that when they are, as in cache(version="1")'
        )


def _dependencies(reads: _reads.Reads, task: _task.Task, cache: str, call: dict) -> dict:
    """Returns the members of the end frame that tell a cache and a resume for how long the results are valid.

    Args:
        cache: That member of the task's header. It is ``versioned`` in a session, where a service may be used.
        call: The settings of the task's functions.
    """
    if cache == "tracked":
        _check(reads, call["libraries"])
    has_version = cache and call["has_version"]
    files, native = ([], "") if has_version else (reads.files(), reads.native(call["libraries"]))
    members: dict[str, Any] = {"reads": files or []}
    if native or files is None:
        members["unobserved"] = native or f"a function reads more than {_reads.MAX_FILES:,} files"
    elif reads.has_children and not has_version:
        members["unobserved"] = "a function may read files through a program that it starts"
    if cache and (task.has_failed_calls or native or files is None):
        members["unstored"] = "skipped" if task.has_failed_calls else "native" if native else "files"
    elif cache:
        members["reads"] += [*reads.libraries(), *([["lines", "", ""]] if task.has_bad_rows else ())]
    return members


def main(settings: dict) -> int:
    sys.stdout.reconfigure(line_buffering=True)  # type: ignore
    engine = _Engine()
    threading.Thread(target=_watch, daemon=True).start()
    instances: dict = {}
    job = None
    outside = _reads.Reads(os.getcwd(), settings["is_packed"])
    state = None  # Of the modules at the start. A process in which that has changed serves only its own call.
    for letter, payload in iter(engine.receive, (b"", b"")):
        if letter == b"X":
            _forks.end_child()
        header = json.loads(payload)
        task = _task.Task(engine.store, instances, header["code"])
        task.secrets = header["secrets"]
        reads = ""
        try:
            if job is None:
                _check_libraries(settings["libraries"])
                if not settings["only_computes"]:
                    outside.observe()
                with outside.loading():
                    job = _load(True)
                state = _restore.state(job)
                if settings["directory"] and os.path.isdir(settings["directory"]):
                    with contextlib.suppress(OSError):
                        os.chdir(settings["directory"])
            elif not instances:  # Each task starts with the submitter's values, unless an object must live on.
                with outside.loading():
                    job = _load(False)
            chain = job.chains[header["functions"]]
            reads = chain.reads
            sides = [_unlisted(engine.receive()[1])[0] for function in chain.functions for _ in function.sides]
            call = settings["calls"][header["functions"]]
            if header["cache"] == "tracked":
                _check(outside, call["libraries"])
            task.reads = outside
            _task.enter(task)
            batches = engine.batches(task, header["store"], header["may_stop"])
            count = engine.send_all(chain.run(batches, sides, {}), task)
            collections.deque(batches, 0)
            is_marked = outside.uses_network or outside.has_children  # That would count for the other calls too.
            if instances or is_marked or (state is not None and state != _restore.state(job)):
                state = None
            last = {"count": count, "counters": task.counters, "reusable": True, "shared": state is not None}
            last["forked"] = _forks.is_child() and not outside.has_children
            last.update(_dependencies(outside, task, header["cache"], call))
        except BaseException as error:
            last = _failure(error, task, reads)
        with _reporting:
            _task.enter(None)
        last["lines"] = dict(task.line_millis.most_common(_REPORTED_LINES))
        for stream in (sys.stdout, sys.stderr):
            stream.flush()
        os.write(2, b"\nreporter:idle\n")
        engine.send(b"E", json.dumps(last).encode())
        if "error" in last:
            return 1
    return 0
