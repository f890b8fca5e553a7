"""The functions of a job as they run in a task: each turns an iterator of records into another.

They use generators and never the built-in ``map``, which would take a StopIteration from user code for the end of the
input.
"""

from __future__ import annotations

import itertools
from typing import Any, Callable, Iterable, Iterator, Mapping, NamedTuple, Sequence

from .._errors import DefinitionError, advise, blame, describe
from .._records import _keys, _table_values, _text, _values, _vectors
from . import _calls, _checks, _task

Stage = Callable[..., Iterable[Any]]

#: The table of `merge_early` is emptied when it has this many keys, or after this many pairs.
_MAX_KEYS = 100_000
_MAX_PAIRS = 2_000_000
_PEEKED_VALUES = 100
_MAX_SHAPES = 100
#: The values of a key are decoded in pieces of about this size.
_PIECE_BYTES = 64 << 10
#: The flags CO_GENERATOR and CO_VARARGS of the module inspect.
_GENERATOR_FLAG = 0x20
_VARIABLE_ARGUMENTS_FLAG = 0x04


class Function(NamedTuple):
    """One function of a job.

    Attributes:
        stage: Receives an iterator of records and the values of the broadcast variables, and returns the output
            records.
        pack: Converts an output record to bytes. It matters only for the last function of a process.
        sides: For each broadcast variable, the function that computes its value from its records.
        watch: Checks the job's function on a few records.
        caller: Has the options of the call, if there are any.
        skips: Whether the function may add rejects.
        uses_store: Whether the function needs the job's store.
        runs_empty: Whether it runs without records if its first broadcast variable has none, to write an empty table.
    """

    stage: Stage
    pack: Callable[[Any], bytes]
    sides: tuple = ()
    watch: _checks.Watch | None = None
    caller: _calls.Caller | None = None
    skips: bool = False
    uses_store: bool = False
    runs_empty: bool = False


class Chain(NamedTuple):
    """The functions that share a process.

    Attributes:
        reads: The form of the input records, which is a key of `DECODERS`.
        labels: The operator and line of each function.
    """

    reads: str
    functions: tuple
    labels: tuple

    def run(
        self, batches: Iterable[tuple[list, Sequence[int]]], sides: Sequence[list], samples: dict
    ) -> Iterator[bytes]:
        """Passes batches of encoded records and their offsets through the functions, and yields encoded records."""
        task = _task.current()
        decode = DECODERS[self.reads]
        records: Iterator[Any]
        if self.reads == "groups":
            records = _groups(_pieces(itertools.chain.from_iterable(batch for batch, _ in batches)))
        else:
            records = itertools.chain.from_iterable(task.follow(decode(batch), offsets) for batch, offsets in batches)
        stages = []
        side_records = iter(sides)
        for function, label in zip(self.functions, self.labels):
            values = [convert(next(side_records)) for convert in function.sides]
            context = _checks.Context(label, samples, [])
            if function.watch is not None:
                records = function.watch.run(context, records, values)
            records = iter(function.stage(records, *values))
            stages.append(records)
            if context.endings:
                records = itertools.chain(records, *context.endings)
        pack = self.functions[-1].pack
        try:
            if any(function.skips for function in self.functions):
                for record in records:
                    yield b"\0" + pack(record)
                    if task.rejects:
                        yield from _rejects(task)
                yield from _rejects(task)
            else:
                for record in records:
                    yield pack(record)
        finally:
            for stage in stages:  # A stage before the one that failed must store what it remembers.
                getattr(stage, "close", int)()


def _rejects(task: _task.Task) -> list[bytes]:
    taken, task.rejects = task.rejects, []
    return [b"\1" + _values.pack_pair(each) for each in taken]


def _each(decode: Callable[[bytes], Any]) -> Callable[[list], list]:
    return lambda batch: [decode(record) for record in batch]


#: Converts a batch of records, by the form in which the engine sends them.
DECODERS: dict[str, Callable[[list], list]] = {
    "bytes": lambda batch: batch,
    "text": lambda batch: [line.decode("utf-8", "surrogateescape") for line in batch],
    "records": _each(_values.unpack),
    "pairs": _each(_values.unpack_pair),
    "matches": _each(_values.unpack_match),
    "groups": lambda batch: batch,
}


def _pieces(pairs: Iterator[bytes]) -> Iterator[tuple]:
    """Yields a key, some of its values, and whether more follow. A pair with an empty key continues the last key."""
    values: list = []
    key, size = None, 0
    for pair in pairs:
        encoded, content = _values.split(pair)
        if values and (encoded or size >= _PIECE_BYTES):
            yield key, values, not encoded
            values, size = [], 0
        if encoded:
            key, value = _values.restore(encoded, content)
        else:
            value = _values.unpack_value(content)
        values.append(value)
        size += len(content)
    if values:
        yield key, values, False


def _groups(pieces: Iterator[Any]) -> Iterator[tuple]:
    task = _task.current()
    for key, first, continues in pieces:
        next(task.follow([key]))
        group = _Group(first, continues, pieces)
        yield key, group
        group.expire()
    task.follow([])


def rows(
    parse: Callable[[bytes], Any], rejects: _calls.Rejects | None, converters: Mapping[str, Callable[[str], Any]]
) -> Stage:
    """Returns the first function after a reader. It acts on the reader's notices, and parses the other records.

    Args:
        parse: Returns a record, or None for a blank line.
        converters: The functions that convert the text of some columns.
    """

    def stage(records: Iterator[bytes]) -> Iterator[Any]:
        notices = Notices(rejects)
        task = notices.task
        for record in records:
            task.parsed = ()
            if record[:1] == b"\n" and not _vectors.is_block(record):
                notices.take(record)
                continue
            try:
                if record[:1] == b"\n":
                    yield from _rows_of_block(record, converters, notices)
                elif (row := parse(record)) is not None:
                    task.parsed = (row,)
                    yield _completed(row, converters, notices) if converters or task.wrappers else row
            except ValueError as error:
                if notices.reject is None:
                    advise(error, 'to leave out bad rows, read with on_error="skip"')
                    raise
                notices.reject(error, record.decode("utf-8", "surrogateescape"), task.place())

    return stage


def _rows_of_block(block: bytes, converters: Mapping[str, Callable[[str], Any]], notices: Notices) -> Iterator[dict]:
    task = notices.task
    good, offsets, problem = _vectors.rows(block)
    with task.inside(good, offsets) as each:
        yield from (_completed(row, converters, notices) for row in each) if converters or task.wrappers else each
    if problem:
        place = task.place()
        blame(problem, f"a row{place if place.offset is None else place._replace(offset=offsets[len(good)])}")
        raise problem


def _completed(row: Any, converters: Mapping[str, Callable[[str], Any]], notices: Notices) -> Any:
    for name in converters.keys() & row.keys():
        try:
            row[name] = None if row[name] in ("", None) else converters[name](row[name])
        except (ArithmeticError, KeyError, ValueError) as error:
            raise ValueError(
                f"the value {describe(row[name])} of the column '{name}' cannot be converted: {error}"
            ) from None
    return _table_values.wrapped(row, notices.task.wrappers) if notices.columns else row


class Notices:
    """Acts on the notices of the engine's reader; see docs/internals/formats/scripts.md."""

    def __init__(self, rejects: _calls.Rejects | None) -> None:
        self.task = _task.current()
        self.reject = rejects.recorder(False) if rejects else None
        #: The columns of the table. Those that the path of the current file provides have a value.
        self.columns: list[dict] = []

    def take(self, notice: bytes) -> None:
        text = notice[2:].decode("utf-8", "replace")
        if notice[1:2] == b"T":
            self.columns = _text.loads(notice[2:])
            self.task.column_types = {column["name"]: column["type"] for column in self.columns}
            self.task.wrappers = _table_values.wrappers(self.columns)
        elif self.reject:
            self.reject(text, None, self.task.place() if notice[1:2] == b"R" else _task.Place(self.task.file))


def described_columns(converted: Iterable[str], notices: Iterator[bytes]) -> Iterator[dict[str, str]]:
    """Yields the type of each column of a table, once. That of a column which a function converts is not known."""
    types = None
    for notice in notices:
        if types is None and notice[1:2] == b"T":
            types = {
                each["name"]: each["type"] if each["has_type"] and each["name"] not in converted else ""
                for each in _text.loads(notice[2:])
            }
            yield types


def table_row(line: bytes) -> dict | None:
    """Parses a row of a table. Without detected types, the engine passes on JSON lines unchecked."""
    if not line.strip():
        return None
    row = _text.loads(line, "strict")
    if type(row) is not dict:
        raise ValueError("the row is not a JSON object")
    return row


def lists(records: Iterator[Any], size: int) -> Iterator[list]:
    """Collects copies of records in lists of a size. The last list may be shorter."""
    return iter(lambda: [_values.snapshot(record) for record in itertools.islice(records, size)], [])


def flat_map_calls(caller: _calls.Caller, kind: Any, items: Iterator[Any], *sides: Any) -> Iterator[Any]:
    for _, results in caller.results(
        items, sides, lambda result: [_values.snapshot(each) for each in several("flat_map", result)], kind
    ):
        yield from results


def map_lists(caller: _calls.Caller, size: int, records: Iterator[Any], *sides: Any) -> Iterator[Any]:
    def convert(result: Any) -> list:
        return list(several("map_batches", result))

    for _, results in caller.results(lists(records, size), sides, convert, _calls.Lists):
        yield from results


def cogroup(groups: Iterator[tuple]) -> Iterator[tuple]:
    for key, values in groups:
        both: tuple[list, list] = [], []
        for side, value in values:
            both[side].append(value)
        yield key, both


def join_keys(stage: Stage, label: str, name: str, records: Iterator[Any], *sides: Any) -> Iterator[tuple]:
    """Runs a stage whose pairs reach a join, and fails unless all keys of both sides are of one kind, such as numbers.

    The first task to see a key puts its kind into the store, so the outcome does not depend on the order of the tasks.
    """
    store = _task.current().store
    shapes: set = set()
    for pair in stage(records, *sides):
        shape = _keys.shape(pair[0])
        if shape not in shapes and len(shapes) < _MAX_SHAPES:
            shapes.add(shape)
            for position, aspect, letter, part in _keys.kinds(pair[0]):
                own = f"{letter}the {type(part).__name__} {describe(part)}".encode("utf-8", "backslashreplace")
                other = store(f"{name}-{position}-{aspect}", None) or store(f"{name}-{position}-{aspect}", own) or own
                if other[0] != own[0]:
                    where = f"element {position - 1} of the keys" if position else "the keys"
                    raise DefinitionError(
                        f"{label} compares values of different types in {where}, such as"
                        f" {' and '.join(sorted(each[1:].decode() for each in (own, other)))}: convert all keys to one"
                        " type"
                    )
        yield pair


def count_early(keys: Iterator[Any]) -> Iterator[tuple]:
    """Counts equal keys before the shuffle."""
    counts: dict = {}
    unhashable: dict[bytes, list] = {}
    for key in keys:
        try:
            count = counts[key] = counts.get(key, 0) + 1
        except TypeError:
            entry = unhashable.setdefault(_keys.encode(key), [_values.snapshot(key), 0])
            count = entry[1] = entry[1] + 1
        if count == 1 and len(counts) + 10 * len(unhashable) >= _MAX_KEYS:
            yield from itertools.chain(counts.items(), map(tuple, unhashable.values()))
            counts, unhashable = {}, {}
    yield from itertools.chain(counts.items(), map(tuple, unhashable.values()))


class _Group:
    """The values of one key. A second loop over them would silently find nothing, so it is refused."""

    __slots__ = ("_first", "_current", "_continues", "_pieces", "_is_spent", "_is_iterated")

    def __init__(self, first: list, continues: bool, pieces: Iterator[Any]) -> None:
        self._first = first
        self._current = iter(first)
        self._continues = continues
        self._pieces = pieces
        self._is_spent = self._is_iterated = False

    def __iter__(self) -> Iterator[Any]:
        self._is_spent |= self._is_iterated  # A second loop would miss what the first has taken.
        self._is_iterated = True
        self._check()
        return self._rest()

    def _rest(self) -> Iterator[Any]:
        self._check()
        while True:
            for value in self._current:
                yield value
                if self._is_spent:
                    self._check()
            if not self._advance():
                self._is_spent = True
                return

    def __next__(self) -> Any:
        return next(self._rest())

    def peek(self) -> list:
        """Returns the first values without reading them."""
        return self._first[:_PEEKED_VALUES]

    def __len__(self) -> int:
        raise TypeError("the values of a key are an iterator and have no length: use list(values)")

    def __bool__(self) -> bool:
        return True

    def _check(self) -> None:
        if self._is_spent:
            raise RuntimeError(
                "the values of a key can be read only once, and only during the call: keep them with list(values)"
            )

    def _advance(self) -> bool:
        if not self._continues:
            return False
        _, values, self._continues = next(self._pieces)
        self._current = iter(values)
        return True

    def expire(self) -> None:
        self._is_spent = True
        while self._advance():
            pass


def several(method: str, result: Any) -> Iterable[Any]:
    """Checks the result of a function that returns any number of records."""
    if hasattr(result, "columns"):
        raise TypeError(f"the function of {method} returned a table, not records: return its rows, or use map_batches")
    if result is None or isinstance(result, (str, bytes, dict)):
        raise TypeError(
            f"the function of {method} must return a list or yield its records, but returned {describe(result)}"
        )
    return result


def flat_map(function: Callable[..., Any]) -> Stage:
    def stage(records: Iterator[Any], *sides: Any) -> Iterator[Any]:
        for record in records:
            result = function(record, *sides)
            yield from result if type(result) is list else several("flat_map", result)

    return stage


def as_pair(record: Any) -> tuple:
    if not isinstance(record, (tuple, list)) or len(record) != 2:
        raise TypeError(f"as_pairs needs records of a key and a value, but got {describe(record)}")
    return record[0], record[1]


def merge_early(merge: Callable[[Any, Any], Any]) -> Stage:
    """Merges the values of equal keys before the shuffle.

    Stored values are copies, so `merge` may change its arguments.
    """

    def stage(pairs: Iterator[tuple]) -> Iterator[tuple]:
        table: dict[Any, list] = {}
        count = 0
        for key, value in pairs:
            identity = key if type(key) is str else _keys.encode(key)
            if type(value) not in _values.IMMUTABLE:
                value = _values.snapshot(value)
            entry = table.get(identity)
            if entry is None:
                table[identity] = [_values.snapshot(key), value]
            else:
                entry[1] = merge(entry[1], value)
                if entry[1] is None:
                    _check_merged_to_none(value)
            count += 1
            if len(table) == _MAX_KEYS or count == _MAX_PAIRS:
                yield from ((key, value) for key, value in table.values())
                table.clear()
                count = 0
        yield from ((key, value) for key, value in table.values())

    return stage


def _check_merged_to_none(value: Any) -> None:
    if isinstance(value, (list, dict, set)):
        raise TypeError("the function of reduce returned None, as extend and update do: return the merged value")


def merge_after_join(merge: Callable[[Any, Any], Any], first: Any, second: Any) -> Any:
    """In Spark, the tuples that a function makes of a join's matches are new pairs.

    Here, adding them would concatenate them.
    """
    result = merge(first, second)
    if type(first) is type(second) is type(result) is tuple and (len(first), len(second), len(result)) == (2, 2, 4):
        raise DefinitionError(
            f"reduce has concatenated {describe(first)} and {describe(second)}, because the results of a join keep its"
            " key: to take them as new pairs, call values().as_pairs() first; to concatenate them, use lists"
        )
    return result


def merge_groups(merge: Callable[[Any, Any], Any]) -> Stage:
    def stage(groups: Iterator[tuple]) -> Iterator[tuple]:
        for key, group in groups:
            values = iter(group)
            result = next(values)
            for value in values:
                result = merge(result, value)
                if result is None:
                    _check_merged_to_none(value)
            yield key, result

    return stage


def check(function: Any, may_be_async: bool = False) -> Any:
    if not callable(function):
        raise DefinitionError(f"an operator needs a function, but got {describe(function)}")
    if not may_be_async and _calls.is_async(function):
        raise DefinitionError("the function of this operator cannot be async: use map, flat_map, filter or map_batches")
    return function


def check_for_pairs(function: Any, owner: str = "pairs", form: str = "key, value: ..., or call items() first") -> Any:
    """Refuses a function of one tuple, as Spark has them."""
    if (
        getattr(getattr(function, "__code__", None), "co_argcount", 0) == 1
        and not _flags(function) & _VARIABLE_ARGUMENTS_FLAG
    ):
        raise DefinitionError(f"a function of {owner} gets two arguments: write lambda {form}")
    return function


def check_condition(condition: Any) -> None:
    if _flags(check(condition, may_be_async=True)) & _GENERATOR_FLAG:
        raise DefinitionError("the condition of filter yields, so it would always be true: use return, or flat_map")


def _flags(function: Any) -> int:
    return getattr(getattr(function, "__code__", None), "co_flags", 0)


def as_dict(pairs: list) -> dict:
    result = {}
    for key, value in pairs:
        if key in result:
            raise ValueError(f"broadcast_map has two values for the key {describe(key)}: reduce them to one first")
        result[key] = value
    return result
