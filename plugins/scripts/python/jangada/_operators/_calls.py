"""Calls functions that are slow or may fail: with retries, several at once, or only once across attempts."""

from __future__ import annotations

import collections
import functools
import hashlib
import re
import threading
import time
import types
from typing import Any, Callable, Iterable, Iterator, Literal, Mapping, NamedTuple, TypedDict

from .._errors import DefinitionError, TooManyErrors, blame, describe
from .._records import _text, _values
from . import _task
from ._task import Label, Place

DEFAULT_MAX_ERRORS = 1000

_FIRST_PAUSE_SECONDS = 1.0
_MAX_PAUSE_SECONDS = 60.0
_DEFAULT_ASYNC_CALLS = 16
_MAX_ASYNC_CALLS_OF_TASK = 64
#: Calls go on behind a slow one, until this many times the number of concurrent calls wait for it.
_WINDOW_FACTOR = 4
_MAX_REJECT_LENGTH = 10_000
#: Remembered results are stored after this time or size. A killed task loses at most that much.
_STORE_SECONDS = 2.0
_STORE_BYTES = 4 << 20
_CACHED_ENTRIES = 2
#: The key under which an entry lists the files that its results depend on. No record has it.
_FILES = b""
#: The flags CO_COROUTINE and CO_ASYNC_GENERATOR of the module inspect.
_ASYNC_FLAGS = 0x80 | 0x200
_UNITS = {"": 1, "k": 10**3, "m": 10**6, "g": 10**9, "t": 10**12, "ki": 2**10, "mi": 2**20, "gi": 2**30, "ti": 2**40}
#: What users of Ray Data try first.
_EQUIVALENTS = {
    "batch_size": "use size",
    "batch_format": "use format",
    "num_gpus": "use gpus",
    **dict.fromkeys(
        ("fn_args", "fn_kwargs", "fn_constructor_args", "fn_constructor_kwargs"),
        "pass functools.partial(function, arguments)",
    ),
}


class Needs(TypedDict, total=False):
    """What each task of an operator needs.

    Attributes:
        gpus: The number of GPUs. The task finds them in ``CUDA_VISIBLE_DEVICES``.
        memory: The memory of the Python process, as bytes or as a text such as ``"16GiB"``.
        resources: Amounts of other resources that workers declare with ``--resource``.
        concurrency: The most calls that may run at once in the whole job.
    """

    gpus: int
    memory: int | str
    resources: Mapping[str, int]
    concurrency: int


class Options(Needs, total=False):
    """How an operator calls its function.

    Attributes:
        retries: How often a call that raises an exception is repeated. The pauses start at 1 s, and double up to 60 s.
        on_error: With ``"skip"``, a record whose last call fails is left out and listed in the output ``_rejects``.
        max_errors: The job fails if the operator skips more records than this. The default is 1,000.
        remember: Stores each result, so that later attempts and a resumed job do not repeat the call for an equal
            record. With True, the function's code and the files that it opens must be the same too. With a version
            such as ``"v1"``, only the version and the function's name must, so results outlive a fix. Change the
            version if they should not.
    """

    retries: int
    on_error: Literal["fail", "skip"]
    max_errors: int
    remember: bool | str


def _count(options: Mapping[str, Any], name: str, default: int, least: int) -> int:
    value = options.get(name, default)
    if type(value) is not int or value < least:
        raise DefinitionError(f"{name} must be a whole number of at least {least}, not {describe(value)}")
    return value


def _bytes(size: Any) -> int:
    match = re.fullmatch(r"(\d+(?:\.\d+)?) ?(|[kmgt]i?)b?", str(size).lower())
    if not match or float(match[1]) * _UNITS[match[2]] < 2**20:
        raise DefinitionError(f'memory={size!r} is not a size of at least 1 MiB: write, for example, "16GiB"')
    return int(float(match[1]) * _UNITS[match[2]])


def finished(result: Any) -> Any:
    """Refuses a coroutine, which a plain function has returned without awaiting it."""
    if type(result) is types.CoroutineType:
        result.close()
        raise DefinitionError(
            "a plain function has returned a coroutine: pass the async function itself, or functools.partial of it"
        )
    return result


def callee(function: Any) -> Any:
    """Returns the function or class behind a partial function."""
    while isinstance(function, functools.partial):
        function = function.func
    return function


def is_async(function: Any, is_class: bool = False) -> bool:
    function = callee(function)
    code = None if is_class else getattr(function, "__code__", None)
    owner = function if is_class else type(function)
    code = code or getattr(owner.__call__, "__code__", None)  # Every class has this method, at least through its type.
    return code is not None and bool(code.co_flags & _ASYNC_FLAGS)


class Rejects:
    """Lists the records that one operator skips."""

    def __init__(self, label: Label, options: Mapping[str, Any]) -> None:
        self.label = label
        self.limit = _count(options, "max_errors", DEFAULT_MAX_ERRORS, 0)

    @staticmethod
    def of(label: Label, options: Mapping[str, Any]) -> Rejects | None:
        """Returns None unless the options ask for skipping."""
        choice = options.get("on_error", "fail")
        if choice not in ("fail", "skip"):
            raise DefinitionError(f'on_error must be "fail" or "skip", not {describe(choice)}')
        if choice == "fail" and options.get("max_errors", DEFAULT_MAX_ERRORS) != DEFAULT_MAX_ERRORS:
            raise DefinitionError('max_errors has no effect without on_error="skip"')
        return Rejects(label, options) if choice == "skip" else None

    def recorder(self, is_of_calls: bool) -> Callable[[Any, Any, Place], None]:
        """Returns a function that takes the errors of one task, each with its record and its place."""
        task = _task.current()
        count = 0

        def record(error: Any, item: Any, place: Place) -> None:
            nonlocal count
            count += 1
            task.has_failed_calls |= is_of_calls
            task.has_bad_rows |= not is_of_calls
            reason = error if isinstance(error, str) else f"{type(error).__name__}: {error}"
            check_limit(self.label, count, self.limit, reason)
            entry = {
                "operator": str(self.label),
                "file": place.file,
                "offset": place.offset,
                "reason": reason[:_MAX_REJECT_LENGTH],
            }
            task.rejects.append(((str(self.label), self.limit), {**entry, "record": _shown(item)}))

        return record


def _shown(item: Any) -> Any:
    """Returns a record as JSON values if it is small, and otherwise as the start of its text."""
    try:
        text = _text.dumps(item)
    except (TypeError, ValueError):
        return repr(item)[:_MAX_REJECT_LENGTH]
    return _text.loads(text) if len(text) <= _MAX_REJECT_LENGTH else text[:_MAX_REJECT_LENGTH].decode("utf-8", "ignore")


def check_limit(label: str, count: int, limit: int, reason: str) -> None:
    if count > limit:
        raise TooManyErrors(
            f"{label} has skipped more than {limit:,} records, the last because of {reason}: fix the cause, or raise"
            " max_errors"
        )


def list_rejects(groups: Iterator[tuple]) -> Iterator[dict]:
    """Counts the rejects of each operator in the whole job."""
    for (label, limit), entries in groups:
        for count, entry in enumerate(entries, 1):
            check_limit(label, count, limit, entry["reason"])
            _task.Counter("rejected").add()
            yield entry


class _Outcome(NamedTuple):
    result: Any = None
    error: Exception | None = None


class Caller:
    """Calls the function of one operator.

    Attributes:
        needs: The resources of each task, in the form of the plan.
        identity: Distinguishes the remembered results of this function from others. It is set when the job is
            submitted.
    """

    def __init__(
        self, function: Any, label: Label, options: Mapping[str, Any], is_located: bool, is_class: bool = False
    ) -> None:
        unknown = sorted(set(options) - set(Options.__annotations__))
        if unknown:
            advice = (
                _EQUIVALENTS.get(unknown[0])
                or f"its options are {', '.join(Options.__annotations__)}, and for batches size and format"
            )
            raise DefinitionError(f"{label} has no option '{unknown[0]}': {advice}")
        self.function = function
        self.is_class = is_class
        self.is_async = is_async(function, is_class)
        self.is_located = is_located
        self.retries = _count(options, "retries", 0, 0)
        self.rejects = Rejects.of(label, options)
        self.remember = options.get("remember", False)
        if not isinstance(self.remember, (bool, str)):
            raise DefinitionError(
                'remember finds results by the whole record: pass True, or a version such as "v1" to keep them after'
                " a fix"
            )
        self.identity = ""
        self.needs = {name: _count(options["resources"], name, 0, 1) for name in options.get("resources", ())}
        if type(options.get("gpus")) is float and 0 < options["gpus"] < 1:
            raise DefinitionError(
                f"{label} cannot share a GPU with other tasks: use gpus=1, and larger batches to keep it busy"
            )
        if _count(options, "gpus", 0, 0):
            self.needs["gpu"] = options["gpus"]
        if "memory" in options:
            self.needs["memory"] = _bytes(options["memory"])
        self.calls_at_once = _DEFAULT_ASYNC_CALLS
        if "concurrency" in options:
            calls = _count(options, "concurrency", 1, 1)
            self.needs["max_tasks"] = -(-calls // _MAX_ASYNC_CALLS_OF_TASK) if self.is_async else calls
            self.calls_at_once = calls // self.needs["max_tasks"]

    def is_plain(self) -> bool:
        """Returns whether the function can simply be called."""
        return not (self.is_class or self.is_async or self.retries or self.rejects or self.remember)

    def results(
        self, items: Iterable[Any], sides: tuple, convert: Callable[[Any], Any], kind: Any = None
    ) -> Iterator[tuple]:
        """Yields each item with its result, in order, and leaves out the skipped items.

        Args:
            convert: Completes the result of a call, such as a generator. Its exceptions count as those of the call.
            kind: Says how to pass and divide the items if they are not single arguments; see `Records`.
        """
        kind = kind or Records
        function = self._instance() if self.is_class else self.function
        task = _task.current()
        reject = self.rejects and self.rejects.recorder(True)
        memory = _Memory(self, sides) if self.remember else None

        def call(item: Any) -> Any:
            return function(*kind.arguments(item), *sides)

        def settle(item: Any, outcome: _Outcome, place: Place) -> Iterator[tuple]:
            task.ticks += 1
            if outcome.error is None:
                yield item, outcome.result
            elif not reject or isinstance(outcome.error, (DefinitionError, ImportError, MemoryError, NameError)):
                blame(outcome.error, kind.describe(item) + str(place))
                raise outcome.error
            elif kind.parts(item):
                for part in kind.parts(item):
                    yield from settle(part, self._start(call, convert, part, 0)(), place)
            else:
                reject(outcome.error, kind.record(item), place)

        window: collections.deque = collections.deque()
        self._gate: Any = None
        self._is_stopping = False

        def take() -> Iterator[tuple]:
            item, key, wait, place = window.popleft()
            outcome = wait()
            if memory and key:
                memory.add(key, outcome)
            return settle(item, outcome, place)

        try:
            for item in items:
                item = kind.keep(item) if self.is_async or self.retries or reject else item
                key, known = memory.find(item) if memory else (None, None)
                wait = (
                    self._start(call, convert, item, self.retries)
                    if known is None
                    else functools.partial(_Outcome, known[0])
                )
                window.append(
                    (item, key if known is None else None, wait, task.place() if self.is_located else Place())
                )
                if len(window) >= (self.calls_at_once * _WINDOW_FACTOR if self.is_async else 1):
                    yield from take()
            while window:
                yield from take()
        finally:
            self._is_stopping = True
            if memory:
                for _, key, wait, _ in window:  # The calls that have started are paid for.
                    if key:
                        memory.add(key, wait())
                memory.store()

    def _instance(self) -> Any:
        instances = _task.current().instances
        if id(self) not in instances:

            async def create() -> Any:  # Clients of asynchronous libraries need a running loop.
                return self.function()

            instances[id(self)] = self, _submit(create()).result() if self.is_async else self.function()
        return instances[id(self)][1]

    def _start(self, call: Callable, convert: Callable, item: Any, retries: int) -> Callable[[], _Outcome]:
        """Starts a call, and returns a function that waits for it.

        A call that may fail gets a copy, which it may change.
        """
        argument = _values.snapshot if retries or self.rejects else lambda same: same
        if self.is_async:
            return _submit(self._call_async(lambda: call(argument(item)), convert, retries)).result
        for attempt in range(retries + 1):
            if attempt:
                _task.current().ticks += 1
                time.sleep(_pause(attempt))
            try:
                outcome = _Outcome(convert(finished(call(argument(item)))))
                break
            except Exception as error:
                outcome = _Outcome(error=error)
        return lambda: outcome

    async def _call_async(self, call: Callable, convert: Callable, retries: int) -> _Outcome:
        import asyncio

        task = _task.current()
        self._gate = self._gate or asyncio.Semaphore(self.calls_at_once)
        outcome = _Outcome(error=InterruptedError())
        async with self._gate:  # A call that pauses keeps its place, so a failing service gets fewer requests.
            for attempt in range(retries + 1):
                if attempt:
                    await asyncio.sleep(_pause(attempt))
                if self._is_stopping:
                    break
                task.ticks += 1
                try:
                    started = call()
                    return _Outcome(
                        convert([each async for each in started] if hasattr(started, "__aiter__") else await started)
                    )
                except Exception as error:
                    outcome = _Outcome(error=error)
                except asyncio.CancelledError as error:  # Nothing here cancels a call, so the function has done it.
                    outcome = _Outcome(error=RuntimeError("the call was cancelled").with_traceback(error.__traceback__))
                except SystemExit as error:  # It would end the loop's thread.
                    return _Outcome(error=DefinitionError(f"the job's code called sys.exit({error.code!r})"))
        return outcome


class Records:
    """Describes items that are single records. Pairs and batches have descriptions of their own."""

    keep: Any = staticmethod(_values.snapshot)
    arguments: Any = staticmethod(lambda item: (item,))
    record: Any = staticmethod(lambda item: item)
    describe: Any = staticmethod(lambda item: f"the record {describe(item)}")
    parts: Any = staticmethod(lambda item: ())


class Values(Records):
    arguments = staticmethod(lambda pair: (pair[1],))


class Pairs(Records):
    arguments = staticmethod(tuple)


class Lists(Records):
    """A failed batch is divided until its bad records are found."""

    keep = staticmethod(lambda batch: batch)
    record = staticmethod(lambda batch: batch[0])
    describe = staticmethod(lambda batch: f"a batch of {len(batch):,} records that starts with {describe(batch[0])}")
    parts = staticmethod(lambda batch: (batch[: len(batch) // 2], batch[len(batch) // 2 :]) if len(batch) > 1 else ())


def _pause(attempt: int) -> float:
    return min(_MAX_PAUSE_SECONDS, _FIRST_PAUSE_SECONDS * 2 ** min(attempt - 1, 16))


@functools.lru_cache(maxsize=None)
def _loop() -> Any:
    """Returns the event loop of this process. It has its own thread, so calls go on while later functions run."""
    import asyncio

    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, name="jangada-async", daemon=True).start()
    return loop


def _submit(coroutine: Any) -> Any:
    import asyncio

    return asyncio.run_coroutine_threadsafe(coroutine, _loop())


def _digest(value: Any) -> bytes:
    return hashlib.sha256(_values.pack(value)).digest()[:16]


class _Memory:
    """The remembered results of one task, as a sequence of entries in the job's store.

    The names of the entries follow from the task's first key. Each attempt gets its records in the same order, so it
    reads the entries in order, and appends to them. A failed call is stored without a result, so that the search stops
    there. Without a version, an entry is valid only while the files that the process had read are unchanged.
    """

    def __init__(self, caller: Caller, sides: tuple) -> None:
        self._identity = caller.identity, _digest(sides)
        self._store = _task.current().store
        self._reads = _task.current().reads if caller.remember is True else None
        self._name = ""
        self._next = 0
        self._has_more = True
        self._cached: collections.deque = collections.deque(maxlen=_CACHED_ENTRIES)
        self._new: dict[bytes, bytes | None] = {}
        self._size = 0
        self._stored_at = time.monotonic()

    def find(self, item: Any) -> tuple[bytes, tuple | None]:
        """Returns the key of an item, and a tuple with its result if that is known."""
        key = _digest(item)
        self._name = self._name or _digest((self._identity, key)).hex()
        while self._has_more and not any(key in entry for entry in self._cached):
            content = self._store(f"{self._name}-{self._next}", None)
            self._has_more = content is not None
            if content is not None:
                self._next += 1
                self._cached.extend(filter(None, [self._decode(content)]))
        known = (
            next((entry[key] for entry in self._cached if entry.get(key)), None)
            or self._new.get(key)
            or self._retried(key)
        )
        if known:
            _task.Counter("remembered").add()
        return key, (_values.unpack(known),) if known else None

    def _retried(self, key: bytes) -> bytes | None:
        """Returns the result of a call that failed at first. It has an entry of its own, because it is out of order."""
        content = self._store(f"{self._name}-{key.hex()}", None) if any(key in each for each in self._cached) else None
        return self._decode(content).get(key) if content and self._reads else content

    def _encode(self, results: Mapping[bytes, bytes | None]) -> bytes:
        return _values.pack({**results, _FILES: self._reads.known()} if self._reads else results)

    def _decode(self, content: bytes) -> dict:
        entry = _values.unpack(content)
        files = entry.pop(_FILES, {})
        return entry if not self._reads or self._reads.adopt(files) else {}

    def add(self, key: bytes, outcome: _Outcome) -> None:
        result = None if outcome.error else _values.pack(outcome.result)
        if any(key in entry for entry in self._cached):
            if result:
                self._store(f"{self._name}-{key.hex()}", self._encode({key: result}) if self._reads else result)
            return
        self._new[key] = result
        self._size += len(key) + len(result or b"")
        if self._size >= _STORE_BYTES or time.monotonic() - self._stored_at >= _STORE_SECONDS:
            self.store()

    def store(self) -> None:
        content = self._encode(self._new)
        while self._new:
            if (
                self._store(f"{self._name}-{self._next}", content) == content
            ):  # Another attempt may have taken the name.
                self._new = {}
            self._next += 1
        self._size = 0
        self._stored_at = time.monotonic()
