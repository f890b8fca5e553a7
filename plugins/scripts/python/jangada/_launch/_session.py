"""A session, which keeps one JVM and runs a job for each action; see docs/internals/formats/session.md."""

from __future__ import annotations

import atexit
import base64
import hashlib
import itertools
import json
import os
import re
import sys
import threading
import time
import warnings
from typing import Any, Callable, Iterable, Iterator, Mapping, Sequence

from .._definition import _plan
from .._definition._builder import Input, Sources, T, check_write_options
from .._definition._graph import DataSet
from .._definition._plan import Node
from .._errors import DefinitionError, JobFailed, describe
from .._operators._functions import Function
from .._records import _values
from . import _command, _submit
from ._submit import Result

#: A job that ends sooner shows no progress bar.
_QUIET_SECONDS = 1.0
_CLOSE_SECONDS = 60
_BAR_WIDTH = 24
_MAX_MESSAGES = 1000
_CHECKED_PATHS = 20
#: The lines of a job's summary that a session shows.
_NOTES = ("  input ", "  table ")
#: A line of collected records ends after so many of them, or after so many bytes of those that are packed singly.
_LINE_RECORDS = 1000
_LINE_BYTES = 64 << 10


def connect(
    masters: str | None = None,
    *,
    python: str | None = None,
    environment: Input | None = None,
    files: Iterable[Input] = (),
    resources: Mapping[str, int] | None = None,
    warehouse: Input | None = None,
    cache: Input | None = None,
    options: Iterable[str] = (),
    progress: bool = True,
) -> Session:
    """Starts a session. Close it when you are done, or use it in a ``with`` statement.

    Args:
        masters: The profile or the addresses of a cluster. The default is ``JANGADA_MASTERS``, or else a cluster in the
            session's JVM.
        python: The interpreter on the workers. The default is this one if they have it, or else ``python3``.
        environment: A packed environment for the workers, as from conda-pack.
        files: Files and directories that the functions find in their working directory.
        resources: The resources of this machine, such as ``{"gpu": 2}``, if there is no cluster.
        warehouse: The directory of named data sets, and on a cluster of collected records.
        cache: The directory in which `DataSet.cache` keeps records for later sessions and jobs. By default, it keeps
            them until the session ends, on a cluster in the warehouse.
        options: Further options of ``jangada run`` for each job, such as ``["--priority", "high"]``.
        progress: Whether terminals and notebooks show a progress bar.

    Raises:
        JobFailed: If the JVM cannot start.
    """
    _submit.check_not_in_task()
    own = [f"--masters={masters}"] if masters else []
    own += [f"--resource={name}={count}" for name, count in (resources or {}).items()]
    own += [f"--warehouse={absolute(warehouse)}"] if warehouse else []
    words = [f"--file={absolute(file)}" for file in ([files] if isinstance(files, (str, os.PathLike)) else files)]
    words += [f"--python={python}"] if python else []
    words += [f"--environment={absolute(environment)}"] if environment else []
    words += [f"--cache={absolute(cache)}"] if cache else []
    return Session(own, [*words, *options], progress)


def absolute(path: Input) -> str:
    text = os.fspath(path)
    return text if re.match(r"\w\w+:/", text) else os.path.abspath(os.path.expanduser(text))


class _Request:
    """One command in the session's JVM. The reading thread writes the fields, and sets the events afterwards."""

    def __init__(self) -> None:
        self.job: str | None = None
        self.progress: dict = {}
        self.messages: list[str] = []
        self.exit_code = 0
        self.output = ""
        self.has_started = threading.Event()
        self.has_ended = threading.Event()

    def take(self, answer: dict) -> None:
        self.job = answer.get("job", self.job)
        self.progress = answer.get("progress", self.progress)
        if "message" in answer:
            self.messages[:] = [*self.messages[-_MAX_MESSAGES:], answer["message"]]
        if "exit" in answer:
            self.exit_code, self.output = answer["exit"], answer.get("output", "")
            self.has_ended.set()
        if "job" in answer or "exit" in answer:
            self.has_started.set()

    def check(self) -> str:
        """Waits for the end, and returns what the command has printed."""
        self.has_ended.wait()
        if self.exit_code != 0:
            message = (
                "\n".join(self.messages).removeprefix("jangada: ").replace("give --overwrite", "pass overwrite=True")
            )
            raise JobFailed(message or "the job has failed", self.exit_code, self.job)
        return self.output


class JobHandle:
    """A job of a session. Thread-safe.

    Attributes:
        id: The id of the job, such as ``job-7``.
    """

    def __init__(self, session: Session, request: _Request) -> None:
        self._session = session
        self._request = request
        self._is_reported = False
        request.has_started.wait()
        if request.job is None:
            request.check()
        self.id: str = request.job or ""

    def done(self) -> bool:
        """Returns whether the job has succeeded, failed or been cancelled."""
        return self._request.has_ended.is_set()

    def wait(self, timeout: float | None = None) -> Result:
        """Waits for the end of the job, and shows its progress meanwhile.

        Raises:
            JobFailed: If the job has failed or was cancelled.
            TimeoutError: If it has not ended after `timeout` seconds. It keeps running.
        """
        start = time.monotonic()
        bar = _Bar(self._session, self.id)
        try:
            while not self._request.has_ended.wait(0.2 if timeout is None else min(0.2, timeout)):
                waited = time.monotonic() - start
                if timeout is not None and waited >= timeout:
                    raise TimeoutError(f"{self.id} is still running")
                if waited >= _QUIET_SECONDS and self._session._shows_progress:
                    bar.show(self._request.progress, waited)
        finally:
            bar.close()
        counters = {name: int(count) for name, count in json.loads(self._request.check()).get("counters", {}).items()}
        if not self._is_reported:
            self._is_reported = True
            shown = [line for line in self._request.messages if "warning" in line or line.startswith(_NOTES)]
            sys.stderr.writelines(f"{line}\n" for line in shown)
            if counters.get("rejected"):
                print(
                    f"jangada: {self.id} has skipped {counters['rejected']:,} records; a written output lists them in"
                    " _rejects",
                    file=sys.stderr,
                )
        return Result(self.id, counters)

    @property
    def counters(self) -> dict[str, int]:
        """The totals of the counters. This waits for the job."""
        return self.wait().counters

    def status(self) -> dict[str, Any]:
        """Returns what ``jangada jobs status --json`` prints."""
        return json.loads(self._session._command("jobs", "status", self.id, "--json").check())

    def cancel(self) -> None:
        """Cancels the job unless it has ended, and waits until it has."""
        if not self.done():
            self._session._command("jobs", "cancel", self.id).has_ended.wait()
            self._request.has_ended.wait()

    def __repr__(self) -> str:
        state = "running" if not self.done() else "succeeded" if self._request.exit_code == 0 else "failed or cancelled"
        return f"<{self.id}: {state}>"


class _Bar:
    """Shows the progress of a job in a terminal or a notebook, and nothing elsewhere."""

    def __init__(self, session: Session, job: str) -> None:
        self._session = session
        self._job = job
        self._display: Any = None
        self._is_drawn = False

    def show(self, progress: dict, seconds: float) -> None:
        done, total = progress.get("done", 0), progress.get("total", 0)
        text = f"{done} of {total} tasks, {seconds:.0f} s, step {progress.get('step', '1')}"
        if "ipykernel" in sys.modules:
            import html

            from IPython.display import HTML, display  # type: ignore

            link = f'<a href="{html.escape(self._session.console_url)}" target="_blank">{self._job}</a>'
            page = HTML(f'{link} <progress value="{done}" max="{max(1, total)}"></progress> {html.escape(text)}')
            self._display = self._display or display(page, display_id=True)
            self._display.update(page)
        elif sys.stderr.isatty():
            import shutil

            line = f"{self._job} [{'#' * (_BAR_WIDTH * done // max(1, total)):{_BAR_WIDTH}}] {text}"
            print(f"\r{line[: shutil.get_terminal_size().columns - 1]}\033[K", end="", file=sys.stderr, flush=True)
            self._is_drawn = True

    def close(self) -> None:
        if self._display:  # The link may carry a login, which must not be saved with the notebook.
            self._display.update({"text/plain": ""}, raw=True)
        elif self._is_drawn:
            print("\r\033[K", end="", file=sys.stderr, flush=True)


def _lines(records: Iterator[Any]) -> Iterator[bytes]:
    """Yields the lines for `_records`. Each record is copied or packed at once, because its function may change it."""
    items: list = []
    size = 0
    for record in records:
        kind = type(record)
        if kind is dict and _values.IMMUTABLE.issuperset(map(type, record.values())):
            items.append(record.copy())
        elif kind in _values.SCALARS:
            items.append(record)
        else:
            items.append(_values.pack(record))
            size += len(items[-1])
        if size >= _LINE_BYTES or len(items) == _LINE_RECORDS:
            yield from _values.pack_together(items)
            items, size = [], 0
    if items:
        yield from _values.pack_together(items)


def _records(line: bytes) -> list:
    return [_values.unpack(each) if type(each) is bytes else each for each in _values.unpack(base64.b64decode(line))]


class Session(Sources):
    """The connection to a cluster, or a cluster on this machine. Create it with `connect`.

    Its read methods take paths. Each of ``collect``, ``take``, ``first``, ``to_pandas``, ``to_arrow`` and the write
    methods runs one job, which computes the data set from its sources. Define data sets in one thread at a time.
    """

    def __init__(self, own_options: list[str], job_options: list[str], shows_progress: bool) -> None:
        import subprocess
        import tempfile

        super().__init__()
        self._job_options = job_options
        self._shows_progress = shows_progress
        self._requests: dict[int, tuple[_Request, Callable[[], object]]] = {}
        self._numbers = itertools.count()
        self._lock = threading.Lock()
        self._is_open = True
        self._unused_requirements: dict[str, Node] = {}
        self._console: str | None = None
        self._directory = tempfile.TemporaryDirectory(prefix="jangada-python-")
        pipe = subprocess.PIPE
        self._process: Any = subprocess.Popen(
            [_command.launcher(), "session", *own_options],
            stdin=pipe,
            stdout=pipe,
            stderr=pipe,
            start_new_session=True,
            encoding="utf-8",
            errors="replace",
        )
        self._echo = threading.Thread(target=self._copy_errors, daemon=True)
        self._echo.start()
        atexit.register(self.close)
        answers: Any = self._process.stdout
        ready = answers.readline()
        if not ready:
            answers.close()
            self.close()
            raise JobFailed("the session has not started; see the message above", self._process.returncode)
        self._is_remote = not json.loads(ready)["embedded"]
        threading.Thread(target=self._read_answers, daemon=True).start()

    def _copy_errors(self) -> None:
        with self._process.stderr as lines:
            for line in lines:
                sys.stderr.write(line)

    def _read_answers(self) -> None:
        with self._process.stdout as lines:
            for answer in map(json.loads, lines):
                with self._lock:
                    request, clean_up = self._requests.get(answer["id"], (_Request(), int))
                    if "exit" in answer:
                        self._requests.pop(answer["id"], None)
                request.take(answer)
                if "exit" in answer:
                    clean_up()
        with self._lock:
            self._is_open = False
        for request, _ in self._requests.values():
            outcome = "a job on the cluster keeps running" if self._is_remote else "its jobs have ended with it"
            request.take({"message": f"the session has ended, and {outcome}", "exit": 7})

    def _command(self, *words: str, clean_up: Callable[[], None] = lambda: None) -> _Request:
        request = _Request()
        with self._lock:
            if not self._is_open:
                raise DefinitionError("the session is closed: run actions inside its with statement, or connect again")
            number = next(self._numbers)
            self._requests[number] = request, clean_up
            print(json.dumps({"id": number, "args": words}), file=self._process.stdin, flush=True)
        return request

    @property
    def console_url(self) -> str:
        """The address of the web console. The first use starts the console."""
        self._console = self._console or self._command("console").check().strip()
        return self._console

    def close(self) -> None:
        """Ends the session. Jobs on this machine are cancelled, and jobs on a cluster keep running."""
        import subprocess

        atexit.unregister(self.close)
        with self._lock:
            self._is_open = False
            self._process.stdin.close()
        try:
            self._process.wait(_CLOSE_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
        self._echo.join(1)
        self._directory.cleanup()

    def __enter__(self) -> Session:
        return self

    def __exit__(self, *error: Any) -> None:
        self.close()
        for name in self._unused_requirements if error[0] is None else ():
            warnings.warn(f"the check {name!r} has not run: call require before the write method", stacklevel=2)

    def _inputs(self, inputs: Sequence[Any]) -> dict[str, Any]:
        paths = [absolute(path) for each in inputs for path in (each if isinstance(each, (list, tuple)) else [each])]
        if not paths:
            raise DefinitionError(f"{_plan.label()} needs the path of its input")
        name = re.sub(r"[^A-Za-z0-9]+", "-", os.path.basename(paths[0]))[:20].strip("-")
        title = "".join(filter(str.isprintable, os.path.basename(paths[0]))).strip()[:30] or None
        name = f"in-{name}-{hashlib.sha256(ascii(paths).encode()).hexdigest()[:8]}"
        return {"names": [name], "paths": [f"{name}={path}" for path in paths], "title": title}

    def _ask(self, *words: str) -> Any:
        return json.loads(self._command(*words).check())

    def _resolve(self, query: str, tables: list[str], options: dict[str, str]) -> dict:
        request = {"language": "sql", "text": query, "tables": tables, "options": {**options, "directory": os.getcwd()}}
        try:
            return self._ask("package-query", json.dumps(request))
        except JobFailed as failure:
            raise DefinitionError(str(failure)) from None

    def of(self, records: Iterable[T]) -> DataSet[T]:
        if (
            self._is_remote
            and isinstance(records, (list, tuple))
            and not any(word.startswith("--file") for word in self._job_options)
        ):
            for path in (each for each in records[:_CHECKED_PATHS] if isinstance(each, (str, os.PathLike))):
                if os.sep in os.fspath(path) and not os.path.isabs(path) and os.path.exists(path):
                    warnings.warn(
                        f"tasks on a cluster will not find the relative path {os.fspath(path)!r}: use absolute paths on"
                        " shared storage, or ship the files with connect(files=...)",
                        stacklevel=2,
                    )
                    break
        return super().of(records)

    of.__doc__ = Sources.of.__doc__

    def _require(self, check: Node) -> None:
        name = check.members["name"]
        self._requirements = [each for each in self._requirements if each.members["name"] != name] + [check]
        self._unused_requirements[name] = check

    def _requirements_of(self, sink: Node) -> list[Node]:
        """Returns the checks that no job has had yet, and those of the sources of an output."""
        nodes = set(_plan.ancestors([sink]))
        unused = self._unused_requirements
        return [
            check
            for check in self._requirements
            if check.members["name"] in unused or not nodes.isdisjoint(_plan.ancestors([check]))
        ]

    def _start(self, sink: Node, words: list[str], requirements: Sequence[Node] = ()) -> tuple[JobHandle, dict]:
        import shutil
        import tempfile

        from ._shipping import Shipment, take

        if self._loop:
            raise DefinitionError(
                f"{sink.label} runs a job, so it cannot be in the body of iterate: call it on the result of the loop"
            )
        plan = _plan.Plan([sink], self._suppressed, requirements)
        inputs = dict.fromkeys(path for node in plan.nodes for path in node.pop("paths", ()))
        words = [*self._job_options, *words]
        shipment = Shipment(plan, take(words, "--file", removes=False))
        directory = tempfile.mkdtemp(dir=self._directory.name)
        needs_cache = bool(plan.before_caches()) and not take(words, "--cache", removes=False)
        name = f"{_submit.name_of(None)}-{sink.method}"
        words = shipment.write(
            directory, name, self._options, words, self._is_remote, self._own_cache() if needs_cache else None
        )
        request = self._command(
            "run", "--json", *words, "--", *inputs, clean_up=lambda: shutil.rmtree(directory, ignore_errors=True)
        )
        return JobHandle(self, request), shipment.definitions

    def _own_cache(self) -> str | None:
        """Returns the directory that lasts as long as the session, or None if a cluster has no place for it."""
        if not self._is_remote:
            return os.path.join(self._directory.name, "cache")
        try:
            return self._command("cache").check()
        except JobFailed as failure:
            warnings.warn(f"cache keeps nothing for later actions, because {failure}", stacklevel=4)
            return None

    @staticmethod
    def _await(handle: JobHandle) -> None:
        try:
            handle.wait()
        except KeyboardInterrupt:
            print(f"jangada: cancelling {handle.id}", file=sys.stderr)
            handle.cancel()
            raise

    def _finish(self, sink: Callable[[str | None], Node], output: Any, options: Mapping[str, Any]) -> JobHandle:
        check_write_options(options)
        if output is not NotImplemented and not isinstance(output, (str, os.PathLike)):
            raise DefinitionError(f"{_plan.label()} needs the path of its output directory, not {describe(output)}")
        if output is not NotImplemented and "*" in os.fspath(output):
            raise DefinitionError(
                f"{_plan.label()} names its files itself: pass a directory without *, not {os.fspath(output)!r}"
            )
        words = [] if output is NotImplemented else [f"--output={absolute(output)}"]
        words += ["--overwrite"] if options.get("overwrite") else []
        words += [f"--compress={options['compression']}"] if options.get("compression") else []
        words += [f"--resume={options['resume']}"] if options.get("resume") else []
        node = sink(None)
        handle, _ = self._start(node, [*words, *options.get("options", ())], self._requirements_of(node))
        self._unused_requirements = {}
        if options.get("wait", True):
            self._await(handle)
        return handle

    def _collect(self, records: Node) -> list:
        import glob
        import tempfile

        sink = self._add("write", self._call(records, Function(_lines, base64.b64encode), "bytes"), format="text")
        with tempfile.TemporaryDirectory(dir=self._directory.name) as directory:
            result = os.path.join(directory, "result")
            handle, definitions = self._start(
                sink, [f"--collect={result}"] if self._is_remote else [f"--output={result}", "--hold-for=0s"]
            )
            try:
                self._await(handle)
            except JobFailed as failure:  # The user knows nothing of this directory.
                failure.args = (str(failure).replace(" This job published nothing.", ""),)
                raise
            collected: list = []
            with self._lock:
                _values.register(definitions)
                for part in (
                    [result] if self._is_remote else sorted(glob.glob(os.path.join(glob.escape(result), "part-*")))
                ):
                    with open(part, "rb") as lines:
                        for line in lines:
                            collected += _records(line)
            return collected
