"""The functions of a job as they run in a task: each turns an iterator of records into another.

They use generators and never the built-in ``map``, which would take a StopIteration from user code for the end of the input.
"""

from __future__ import annotations

from typing import Any, Callable, Iterable, Iterator, NamedTuple

from . import _values
from ._errors import DefinitionError

Stage = Callable[..., Iterable[Any]]

#: The table of `merge_early` is emptied when it has this many keys, or after this many pairs.
_MAX_KEYS = 100_000
_MAX_PAIRS = 2_000_000
_PEEKED_VALUES = 100
#: The flags CO_GENERATOR, CO_COROUTINE and CO_ASYNC_GENERATOR of the module inspect, which is slow to import.
_GENERATOR_FLAG = 0x20
_ASYNC_FLAGS = 0x80 | 0x200


class Function(NamedTuple):
    """One function of a job.

    Attributes:
        stage: Receives an iterator of records and the values of the broadcast variables, and returns the output records.
        reads: ``records``, ``pairs`` or ``groups``. It matters only for the first function of a process.
        pack: Converts an output record to JSON. It matters only for the last function of a process.
        side_inputs: The ids of the broadcast variables, each with the function that converts its JSON value.
        has_tags: False if the input comes from outside the job.
        watch: Receives the input records and the values of the broadcast variables, and returns the same records. It checks
            the job's function on a few of them.
    """

    stage: Stage
    reads: str
    pack: Callable[[Any], Any]
    side_inputs: tuple = ()
    has_tags: bool = True
    watch: Callable[[Any, list], Iterator[Any]] | None = None


def compose(functions: list[Function], records: Iterable[Any], side_values: dict) -> Iterator[Any]:
    """Passes parsed JSON records through functions, and returns records that are ready for `_values.dumps`."""
    records = _READERS[functions[0].reads](iter(records))
    for function in functions:
        sides = [convert(side_values[str(node)]) for node, convert in function.side_inputs]
        if function.watch is not None:
            records = function.watch(records, sides)
        records = iter(function.stage(records, *sides))
    pack = functions[-1].pack
    if pack is _values.pack or pack is _values.pack_key:  # A call for each word would double the time of a word count.
        return (record if type(record) is str else pack(record) for record in records)
    return (pack(record) for record in records)


def _pairs(arrays: Iterator[Any]) -> Iterator[tuple]:
    return ((key if type(key) is str else _values.unpack_key(key), value) for key, value in arrays)


def _groups(pieces: Iterator[Any]) -> Iterator[tuple]:
    for key, first, continues in pieces:
        group = _Group(first, continues, pieces)
        yield _values.unpack_key(key), group
        group.expire()


_READERS: dict[str, Callable[[Iterator[Any]], Iterator[Any]]] = {"records": iter, "pairs": _pairs, "groups": _groups}


class _Group:
    """The values of one key. A second loop over them would silently find nothing, so it is refused."""

    __slots__ = ("_first", "_current", "_continues", "_pieces", "_is_spent")

    def __init__(self, first: list, continues: bool, pieces: Iterator[Any]) -> None:
        self._first = first
        self._current = iter(first)
        self._continues = continues
        self._pieces = pieces
        self._is_spent = False

    def __iter__(self) -> Iterator[Any]:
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
    if result is None or isinstance(result, (str, bytes, dict)):
        raise TypeError(
            f"the function of {method} must return a list or yield its records, but returned {_values.describe(result)}"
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
        raise TypeError(f"as_pairs needs records of a key and a value, but got {_values.describe(record)}")
    return record[0], record[1]


def merge_early(merge: Callable[[Any, Any], Any]) -> Stage:
    """Merges the values of equal keys before the shuffle. Stored values are copies, so `merge` may change its arguments."""

    def stage(pairs: Iterator[tuple]) -> Iterator[tuple]:
        table: dict[Any, list] = {}
        count = 0
        for key, value in pairs:
            identity = key if type(key) is str else key_identity(key)
            if type(value) not in _values.SCALARS:
                value = _copy(value)
            entry = table.get(identity)
            if entry is None:
                table[identity] = [key, value]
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
    if type(value) in (list, dict):
        raise TypeError("the function of reduce returned None, as extend and update do: return the merged value")


def _copy(value: Any) -> Any:
    kind = type(value)
    if kind is list or kind is tuple:
        return kind([item if type(item) in _values.SCALARS else _copy(item) for item in value])
    if kind is dict:
        return {name: _copy(item) for name, item in value.items()}
    _values.pack(value)  # Refuses what could not be shuffled.
    return value


def key_identity(key: Any) -> Any:
    """Returns a hashable value that is equal for equal keys. Unlike Python, the engine distinguishes True from 1."""
    if type(key) is bool:
        return (bool, key)
    if type(key) is tuple:
        return tuple([key_identity(item) for item in key])
    return _values.pack_key(key)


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


def check(function: Any) -> Any:
    if not callable(function):
        raise DefinitionError(f"an operator needs a function, but got {_values.describe(function)}")
    if _flags(function) & _ASYNC_FLAGS:
        raise DefinitionError("a function of a job cannot be async: call it with asyncio.run in a plain function")
    return function


def check_condition(condition: Any) -> None:
    if _flags(check(condition)) & _GENERATOR_FLAG:
        raise DefinitionError("the condition of filter yields, so it would always be true: use return, or flat_map")


def _flags(function: Any) -> int:
    return getattr(getattr(function, "__code__", None), "co_flags", 0)


def as_dict(pairs: list) -> dict:
    result = {}
    for key, value in pairs:
        key = _values.unpack_key(key)
        if key in result:
            raise ValueError(f"broadcast_map has two values for the key {_values.describe(key)}: reduce them to one first")
        result[key] = value
    return result
