"""Encodes rows without a declared schema as CSV or JSON files, in the pieces that the engine stores."""

from __future__ import annotations

import base64
import datetime
import decimal
import enum
import itertools
import numbers
import re
from typing import Any, Callable, Iterable, Iterator, Mapping, NamedTuple

from .._errors import DefinitionError, describe
from .._records import _columns, _paths, _text, _values
from .._records._recorded import RecordedTypes

_MAX_COLUMNS = 20_000
_ROWS_OF_PIECE = 1000
#: A field that a spreadsheet takes for a formula; see the engine's class SpreadsheetText.
_FORMULA = re.compile(r"(?!-[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?\Z)([\t\r\n]| *[-+=@\uff0d\uff0b\uff1d\uff20])")
_SEPARATORS = re.compile("[,;|\t]")


class Style(NamedTuple):
    """How CSV files are written."""

    separator: str
    is_for_spreadsheet: bool


class _Content(enum.IntEnum):
    """What a column holds. If its values differ, the last of these counts."""

    NOTHING = 0
    NUMBERS = 1
    TYPED = 2
    TEXT = 3


def _content(kind: type) -> _Content:
    if kind.__name__ in ("NoneType", "NaTType", "NAType"):
        return _Content.NOTHING
    if issubclass(kind, (bool, datetime.date, datetime.time)):
        return _Content.TYPED
    return _Content.NUMBERS if issubclass(kind, numbers.Number) else _Content.TEXT


def as_row(record: Any) -> dict:
    row = record if type(record) is dict else _columns.as_row(record)
    if not isinstance(row, dict):
        raise DefinitionError(
            f"the record {describe(record)} has no columns: map it to a dict or a dataclass, or give a schema"
        )
    return row


def _add_columns(known: dict[str, tuple], more: Iterable[tuple]) -> None:
    for name, facts in more:
        known[name] = tuple(map(max, facts, known.get(name, facts)))
    if len(known) > _MAX_COLUMNS:
        raise DefinitionError(f"the rows have more than {_MAX_COLUMNS:,} different columns: write JSON")


def positions(records: Iterator[Any]) -> Iterator[dict]:
    """Yields the last position and the content that each column has in the records of a task."""
    found: dict[str, tuple] = {}
    layouts: set[tuple] = set()
    for row in map(as_row, records):
        layout = (*row, *map(type, row.values()))
        if layout not in layouts:
            if len(layouts) * len(layout) < 100 * _MAX_COLUMNS:
                layouts.add(layout)
            _add_columns(found, ((name, (index, int(_content(type(row[name]))))) for index, name in enumerate(row)))
    yield found


def columns_of(found: list) -> dict[str, int]:
    """Returns the contents of the columns of all tasks, in an order that is the same however rows are divided."""
    known: dict[str, tuple] = {}
    for each in found:
        _add_columns(known, _values.unpack(each).items())
    return {name: known[name][1] for name in sorted(known, key=lambda name: (known[name][0], str(name)))}


def stored_columns(schemas: list) -> dict[str, int]:
    """Returns the columns of the tables from which no row has come. A schema is a dict, or one of Arrow."""
    names = (getattr(schema, "names", schema) for schema in map(_values.unpack, schemas))
    return dict.fromkeys(itertools.chain.from_iterable(names), _Content.NOTHING)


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


def _field(value: Any, style: Style) -> str:
    """Quotes a field as the engine does, so that text is read back as text."""
    if isinstance(value, (list, tuple, dict, set)):
        raise TypeError(f"CSV cannot hold the {type(value).__name__} {describe(value)}: use write_json")
    if type(value).__name__ in ("NaTType", "NAType"):
        return ""
    is_text = isinstance(value, (str, bytes))
    text = base64.b64encode(value).decode() if isinstance(value, bytes) else _text.column(value)
    if "\0" in text:  # Readers take such a file for a binary one.
        raise ValueError(f"CSV cannot hold the NUL character in {describe(text)}: remove it, or use write_json")
    if style.is_for_spreadsheet and _FORMULA.match(text):
        text = "'" + text
    if (
        any(each in text for each in ('"', "\n", "\r", style.separator))
        or (is_text and (not text or text[0] in "#\ufeff" or _paths.looks_typed(text)))
        or (style.is_for_spreadsheet and _SEPARATORS.search(text))
    ):
        return '"' + text.replace('"', '""') + '"'
    return text


def _csv_line(values: Iterable[Any], style: Style) -> bytes:
    return style.separator.join([_field(value, style) for value in values]).encode() + b"\n"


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


def write_csv(
    style: Style,
    records: Iterator[Any],
    columns: Mapping[str, int],
    stored: Mapping[str, int] | None = None,
    directory: str = "",
) -> Iterator[bytes]:
    """Yields the pieces of a file. If no task has rows, it has the `stored` columns."""
    columns = columns or stored or {}
    header = _csv_line(columns, style) if columns else b""
    # Pandas has NaN for a missing value of any type. Only among numbers can it be a value.
    others = [name for name, content in columns.items() if content > _Content.NUMBERS]
    # Most readers skip a blank line. Only a missing text has no other form.
    blank = b'""\n' if list(columns.values()) in ([_Content.NUMBERS], [_Content.TYPED]) else b"\n"

    def encode(record: Any) -> tuple[dict, bytes]:
        row = as_row(record)
        row = {**row, **{name: None for name in others if _is_nan(row.get(name))}}
        line = _csv_line(map(row.get, columns), style)
        return row, blank if line == b"\n" else line

    mark = "\ufeff".encode() if header and style.is_for_spreadsheet else b""
    return _pieces(mark + header, records, encode, directory, style.separator)


def _is_nan(value: Any) -> bool:
    return isinstance(value, float) and value != value


def write_csv_groups(style: Style, keys: list, groups: Iterator[tuple], columns: Mapping[str, int]) -> Iterator[bytes]:
    in_files = {name: content for name, content in columns.items() if name not in keys}
    for directory, rows in groups:
        yield from write_csv(style, iter(rows), in_files, None, directory)


def write_json_groups(groups: Iterator[tuple]) -> Iterator[bytes]:
    def encode(row: Any) -> tuple[Any, bytes]:
        return row, _text.dumps(row) + b"\n"

    for directory, rows in groups:
        yield from _pieces(b"", iter(rows), encode, directory)


def write_json(records: Iterator[Any]) -> Iterator[bytes]:
    """Yields the JSON of each record. The types that it is the first to have are on the lines before it."""
    types = RecordedTypes()
    for record in records:
        line = _text.dumps(record)
        types.add(record)
        yield types.take() + b"\n" + line if types.new else line
