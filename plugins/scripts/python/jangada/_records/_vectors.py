"""Builds rows from columns in bulk, without pyarrow. docs/internals/formats/scripts.md describes the blocks."""

from __future__ import annotations

import collections
import datetime
import itertools
import operator
from typing import Any, Iterable, Iterator, Mapping, NamedTuple, Sequence

from . import _text

#: The column with the members of JSON objects that the sample has not shown.
REST = "\0rest"

_EPOCH = datetime.datetime(1970, 1, 1)


def is_block(record: bytes) -> bool:
    return record[:2] == b"\nB"


def row_count(block: bytes) -> int:
    return int.from_bytes(block[2:10], "big")


class Column(NamedTuple):
    """A column of a block. Unless its layout is ``json``, the other fields are the buffers of an Arrow array."""

    layout: str
    present: bytes
    numbers: bytes
    text: bytes

    def values(self, count: int) -> Iterator[Any]:
        """Returns the values. The iterator raises ValueError or OverflowError when it reaches one that Python lacks."""
        if self.layout == "json":
            return _text.elements(self.text)
        values = decoded(self.layout, self.numbers, self.text, 0, count)
        bits = int.from_bytes(self.present, "little")
        if bits == (1 << count) - 1:
            return values
        return (value if bit == "1" else None for value, bit in zip(values, reversed(f"{bits:0{count}b}")))


def parts(block: bytes) -> tuple[Sequence[int], dict[str, Column]]:
    """Returns the offset of each row in its file, and the columns by their names."""
    found, end = [], 10
    while end < len(block):
        start = end + 8
        end = start + int.from_bytes(block[end:start], "big")
        found.append(block[start:end])
    columns = zip(*[iter(found[1:])] * 5)
    return memoryview(found[0]).cast("q"), {
        name.decode(): Column(layout.decode(), *buffers) for name, layout, *buffers in columns
    }


def decoded(layout: str, numbers: Any, text: Any, start: int, count: int) -> Iterator[Any]:
    """Returns some values of the buffers of an Arrow array, whose type is one of the engine's layouts."""

    def unpacked(code: Any, size: int, length: int = count) -> list:
        return memoryview(numbers)[start * size : (start + length) * size].cast("B").cast(code).tolist()

    if layout == "string":
        return _strings(unpacked("i", 4, count + 1), text)
    if layout == "date":
        return map(datetime.date.fromordinal, map(_EPOCH.toordinal().__add__, unpacked("i", 4)))
    if layout == "date_time":
        zeros = itertools.repeat(0)
        return map(_EPOCH.__add__, map(datetime.timedelta, zeros, zeros, unpacked("q", 8)))
    return iter(unpacked({"long": "q", "double": "d"}[layout], 8))


def _strings(bounds: list[int], buffer: Any) -> Iterator[str]:
    content = bytes(memoryview(buffer)[bounds[0] : bounds[-1]])
    if bounds[0]:
        bounds = [bound - bounds[0] for bound in bounds]
    if content.isascii():
        text = content.decode()
        return iter([text[start:end] for start, end in zip(bounds, bounds[1:])])
    return iter([content[start:end].decode() for start, end in zip(bounds, bounds[1:])])


def as_rows(count: int, columns: Mapping[str, Iterable[Any]]) -> list[dict[str, Any]]:
    """Returns a dict for each of the first rows. No loop over the rows runs in the interpreter."""
    rows = list(map(dict.copy, itertools.repeat(dict.fromkeys(columns), count)))
    for name, values in columns.items():
        collections.deque(map(operator.setitem, rows, itertools.repeat(name), values), 0)
    return rows


def rows(block: bytes) -> tuple[list[dict[str, Any]], Sequence[int], ValueError | None]:
    """Returns the rows of a block and their offsets. They end before a row that Python cannot hold, with its error."""
    count, (offsets, columns) = row_count(block), parts(block)
    lists: dict[str, list] = {}
    problem = None
    for name, column in columns.items():
        values = lists[name] = []
        try:
            values.extend(itertools.islice(column.values(len(offsets)), count))
        except (OverflowError, ValueError) as error:
            count, problem = len(values), ValueError(f"a value of the column '{name}' cannot be read: {error}")
    rest = lists.pop(REST, [])
    result = as_rows(count, lists)
    for row, members in itertools.compress(zip(result, rest), rest):
        row.update(members)
    return result, offsets, problem
