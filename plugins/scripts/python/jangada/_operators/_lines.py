"""Encodes rows without a declared schema as CSV or JSON files, in the pieces that the engine stores."""

from __future__ import annotations

import base64
import dataclasses
import decimal
import itertools
import math
from typing import Any, Callable, Iterable, Iterator, Sequence

from .._errors import DefinitionError, describe
from .._records import _columns, _paths, _text, _values
from .._records._recorded import Infinity, RecordedTypes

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
        values = [None if _is_nan(value) else value for value in map(row.pop, names)]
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


def _pieces(
    header: bytes, rows: Iterator[dict], encode: Callable[[Any], tuple], directory: str, separator: str = ""
) -> Iterator[bytes]:
    """Yields the pieces of a file. ``encode`` returns a row as it is written, and its line."""
    types = RecordedTypes()
    if separator:
        types.add_csv_layout(separator)

    def lines() -> Iterator[bytes]:
        for row in rows:
            row, line = encode(row)
            types.add(row)
            yield line

    position, remaining = 0, lines()
    for chunk in itertools.chain([[]], iter(lambda: list(itertools.islice(remaining, _ROWS_OF_PIECE)), [])):
        content = b"".join(chunk) if chunk else header
        yield _values.joined(f"{position} {len(chunk)} {directory}".encode() + types.take(), content)
        position += len(content)


def write_csv(separator: str, records: Iterator[Any], columns: Sequence[str], directory: str = "") -> Iterator[bytes]:
    header = _csv_line(columns, separator) if columns else b""

    def encode(record: Any) -> tuple[dict, bytes]:
        row = {name: None if _is_nan(value) else value for name, value in as_row(record).items()}
        return row, _csv_line(map(row.get, columns), separator)

    return _pieces(header, records, encode, directory, separator)


def _is_nan(value: Any) -> bool:
    """Pandas has NaN for a missing value of any type. As text, it would become the string "nan"."""
    return isinstance(value, float) and value != value


def _finite(value: Any) -> Any:
    """Replaces the floats that JSON lacks. NaN is missing, as in pandas, and an infinity is a string, as in Java."""
    if isinstance(value, float):
        if math.isinf(value):
            return Infinity("Infinity" if value > 0 else "-Infinity")
        return None if value != value else value
    if type(value).__module__ == "numpy" and value.dtype.kind in "fO":
        return _finite(value.tolist())
    if dataclasses.is_dataclass(value):
        value = _columns.as_row(value)
    if isinstance(value, dict):
        return {name: _finite(each) for name, each in value.items()}
    return [_finite(each) for each in value] if isinstance(value, (list, tuple)) else value


def _as_json(record: Any) -> tuple[Any, bytes]:
    """Returns a record as it is written, and its JSON."""
    text = _text.dumps(record)
    if b"NaN" in text or b"Infinity" in text:
        record = _finite(record)
        text = _text.dumps(record)
    return record, text


def write_csv_groups(separator: str, keys: list, groups: Iterator[tuple], columns: Sequence[str]) -> Iterator[bytes]:
    for directory, rows in groups:
        yield from write_csv(separator, iter(rows), [name for name in columns if name not in keys], directory)


def write_json_groups(groups: Iterator[tuple]) -> Iterator[bytes]:
    def encode(record: Any) -> tuple[Any, bytes]:
        row, text = _as_json(record)
        return row, text + b"\n"

    for directory, rows in groups:
        yield from _pieces(b"", iter(rows), encode, directory)


def write_json(records: Iterator[Any]) -> Iterator[bytes]:
    """Yields the JSON of each record. The types that it is the first to have are on the lines before it."""
    types = RecordedTypes()
    for record, line in map(_as_json, records):
        types.add(record)
        yield types.take() + b"\n" + line if types.new else line
