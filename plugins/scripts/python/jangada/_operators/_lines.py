"""Encodes rows without a declared schema as CSV or JSON files, in the pieces that the engine stores."""

from __future__ import annotations

import base64
import decimal
import itertools
from typing import Any, Callable, Iterable, Iterator, Sequence

from .._errors import DefinitionError, describe
from .._records import _columns, _paths, _text, _values
from .._records._recorded import RecordedTypes

_MAX_COLUMNS = 10_000
_ROWS_OF_PIECE = 1000


def as_row(record: Any) -> dict:
    row = record if type(record) is dict else _columns.as_row(record)
    if not isinstance(row, dict):
        raise DefinitionError(
            f"the record {describe(record)} has no columns: map it to a dict or a dataclass, or give a schema"
        )
    return row


def positions(records: Iterator[Any]) -> Iterator[dict]:
    """Yields the last position that each column has in the records of a task."""
    found: dict[str, int] = {}
    previous = None
    for record in records:
        names = list(as_row(record))
        if names != previous:
            previous = names
            found.update({name: max(index, found.get(name, 0)) for index, name in enumerate(names)})
            if len(found) > _MAX_COLUMNS:
                raise DefinitionError(f"the rows have more than {_MAX_COLUMNS:,} different columns: write JSON")
    yield found


def columns_of(found: list) -> list[str]:
    """Returns the columns of all tasks, in an order that does not depend on how the rows were divided."""
    last: dict[str, int] = {}
    for name, index in itertools.chain.from_iterable(_values.unpack(each).items() for each in found):
        last[name] = max(index, last.get(name, 0))
    return sorted(last, key=lambda name: (last[name], str(name)))


def _type_of(value: Any) -> str:
    if isinstance(value, decimal.Decimal) and value.is_finite():
        return f"decimal(38,{max(0, -int(value.as_tuple().exponent))})"
    return _columns.type_of(value)


def partition(names: list[str], records: Iterator[Any]) -> Iterator[tuple]:
    """Yields each row with its directory, and without the columns that name it."""
    for record in records:
        row = dict(as_row(record))
        if not set(names) < set(row):
            raise DefinitionError(f"partition_by needs some, but not all, of the columns {list(row)}, and not {names}")
        values = [row.pop(name) for name in names]
        yield _paths.directories(names, values, [_type_of(value) for value in values]), row


def _field(value: Any, separator: str) -> str:
    """Quotes a field as the engine does, so that text is read back as text."""
    if isinstance(value, (list, tuple, dict, set)):
        raise TypeError(f"CSV cannot hold the {type(value).__name__} {describe(value)}: use write_json")
    if type(value).__name__ in ("NaTType", "NAType"):
        return ""
    is_text = isinstance(value, (str, bytes))
    text = base64.b64encode(value).decode() if isinstance(value, bytes) else _text.column(value)
    if any(each in text for each in ('"', "\n", "\r", separator)) or (
        is_text and (not text or text[0] == "#" or _paths.looks_typed(text))
    ):
        return '"' + text.replace('"', '""') + '"'
    return text


def _csv_line(values: Iterable[Any], separator: str) -> bytes:
    return separator.join([_field(value, separator) for value in values]).encode() + b"\n"


def _pieces(header: bytes, rows: Iterator[dict], line_of: Callable[[dict], bytes], directory: str) -> Iterator[bytes]:
    types = RecordedTypes()

    def lines() -> Iterator[bytes]:
        for row in rows:
            types.add(row)
            yield line_of(row)

    position, remaining = 0, lines()
    for chunk in itertools.chain([[]], iter(lambda: list(itertools.islice(remaining, _ROWS_OF_PIECE)), [])):
        content = b"".join(chunk) if chunk else header
        yield _values.joined(f"{position} {len(chunk)} {directory}".encode() + types.take(), content)
        position += len(content)


def write_csv(separator: str, records: Iterator[Any], columns: Sequence[str], directory: str = "") -> Iterator[bytes]:
    header = _csv_line(columns, separator) if columns else b""
    return _pieces(header, map(as_row, records), lambda row: _csv_line(map(row.get, columns), separator), directory)


def write_csv_groups(separator: str, keys: list, groups: Iterator[tuple], columns: Sequence[str]) -> Iterator[bytes]:
    for directory, rows in groups:
        yield from write_csv(separator, iter(rows), [name for name in columns if name not in keys], directory)


def write_json_groups(groups: Iterator[tuple]) -> Iterator[bytes]:
    for directory, rows in groups:
        yield from _pieces(b"", iter(rows), lambda row: _text.dumps(row) + b"\n", directory)


def write_json(records: Iterator[Any]) -> Iterator[bytes]:
    """Yields the JSON of each record. The types that it is the first to have are on the lines before it."""
    types = RecordedTypes()
    for record in records:
        line = _text.dumps(record)
        types.add(record)
        yield types.take() + b"\n" + line if types.new else line
