"""The state of the task that runs in this process. A process runs one task at a time."""

from __future__ import annotations

import collections
import contextlib
import operator
import threading
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Optional, Sequence

from .._errors import DefinitionError, describe
from ._reads import Reads

#: Reads the entry with a name, or creates it if a content is given. Returns the content of the entry, or None.
Store = Callable[[str, Optional[bytes]], Optional[bytes]]


class Label(str):
    """Names an operator and its line. It is not part of the hash of a function, so lines may move before a resume."""


class Place(NamedTuple):
    """The position of a record. The offset counts bytes, or rows in a Parquet file."""

    file: str | None = None
    offset: int | None = None

    def __str__(self) -> str:
        return (
            ""
            if self.file is None
            else f" (file {self.file}{'' if self.offset is None else f', offset {self.offset}'})"
        )


class Task:
    """What the functions of a task share.

    Attributes:
        instances: The objects of the classes of ``map_batches``. They outlive the task.
        rejects: The skipped records that have not been sent yet, as pairs of a label and a description.
        line_millis: The sampled time in each line of the job's own code.
        ticks: Changes whenever a function makes progress without taking a record.
        file: The file from which the current records come.
        first_row: The index in that file of the first row of the current Arrow table.
        code: The hash of the task's functions.
        column_types: The types of the columns of the table that the task reads, by their names.
        wrappers: For some of these columns, what gives their values in the current file a class of their own.
        reads: What the process has read, if that is observed.
        has_failed_calls: Whether a record was skipped because a function has failed.
        has_bad_rows: Whether a record was skipped because it could not be read.
        secrets: The values of the job's secrets, by their names.
        parsed: Holds the record that a reader has made of the last input record, if it has made one.
    """

    def __init__(self, store: Store, instances: dict, code: str) -> None:
        self.code = code
        self.first_row = 0
        self.column_types: dict[str, str] = {}
        self.wrappers: dict[str, Any] = {}
        self.store = store
        self.instances = instances
        self.counters: dict[str, int] = {}
        self.line_millis: collections.Counter[str] = collections.Counter()
        self.rejects: list[tuple[Any, dict]] = []
        self.reads: Reads | None = None
        self.has_failed_calls = False
        self.has_bad_rows = False
        self.secrets: Mapping[str, str] = {}
        self.ticks = 0
        self.file: str | None = None
        self.parsed: Sequence[Any] = ()
        self._records: Sequence[Any] = ()
        self._offsets: Sequence[int] = ()
        self._rest: Iterator[Any] = iter(())

    def follow(self, records: list, offsets: Sequence[int] = ()) -> Iterator[Any]:
        """Returns an iterator over the next input records, and knows from then on which of them is being processed."""
        self._records, self._offsets, self._rest = records, offsets, iter(records)
        self.parsed = ()
        self.ticks += 1
        return self._rest

    @contextlib.contextmanager
    def inside(self, records: list, offsets: Sequence[int]) -> Iterator[Iterator[Any]]:
        """Like `follow`, for the records that the last input record contains. A failure stays at its record."""
        outer = self._records, self._offsets, self._rest
        yield self.follow(records, () if self.place().offset is None else offsets)
        self._records, self._offsets, self._rest = outer

    def _index(self) -> int:
        return len(self._records) - operator.length_hint(self._rest) - 1

    def progress(self) -> tuple[int, int]:
        return self.ticks, self._index()

    def record(self) -> Sequence[Any]:
        """Returns a list with the record that was taken last, or an empty list after the end of the input."""
        return self.parsed or self._records[self._index() : self._index() + 1]

    def place(self) -> Place:
        index = self._index()
        has_offset = self.file is not None and 0 <= index < len(self._offsets) and self._offsets[index] >= 0
        return Place(self.file, self._offsets[index] if has_offset else None)


_current: Task | None = None
#: Async functions run in another thread than the other functions of their task.
_counting = threading.Lock()


def current() -> Task:
    assert _current is not None
    return _current


def is_running() -> bool:
    return _current is not None


def enter(task: Task | None) -> None:
    global _current
    _current = task


class Secret:
    """A password, a token or a key of the user who submits the job. Its text and its pickle have only the name."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._label = f"<secret {name}>"

    def get(self) -> str:
        """Returns the value. Call this in a function of the job, or in a thread that the function waits for."""
        if _current is None:
            raise DefinitionError(
                f"the secret {self._name} has a value only in a task: call get() in a function of the job"
            )
        if self._name not in _current.secrets:
            raise DefinitionError(f"the secret {self._name} belongs to another job: call secret() of this one")
        return _current.secrets[self._name]

    def __repr__(self) -> str:
        return self._label


def secrets_in(pickled: bytes, names: Sequence[str]) -> list[str]:
    """Returns the names of the secrets that some pickled functions hold. A session may have declared others."""
    return [name for name in names if repr(Secret(name)).encode() in pickled]


class Counter:
    """A sum over all tasks that the job reports. Each task is counted once, however many attempts it needs."""

    def __init__(self, name: str) -> None:
        self._name = name

    def add(self, amount: int = 1) -> None:
        """Adds to the counter. Call this in a function of the job, or in a thread that the function waits for."""
        if _current is None:
            raise DefinitionError(
                f"counter '{self._name}' can be added to only in a function of the job, in the task's own process"
            )
        if not hasattr(amount, "__index__"):
            raise TypeError(f"counter '{self._name}' takes integers, not {describe(amount)}")
        with _counting:
            _current.counters[self._name] = _current.counters.get(self._name, 0) + operator.index(amount)
