"""Encodes rows without a declared schema as CSV or JSON files, in the pieces that the engine stores."""

from __future__ import annotations

import base64
import datetime
import decimal
import enum
import itertools
import numbers
import re
from typing import Any, Iterable, Iterator, Mapping, NamedTuple

from .._errors import DefinitionError, blame, describe
from .._records import _columns, _paths, _text, _values, _vectors
from .._records._recorded import RecordedTypes
from . import _functions

_MAX_COLUMNS = 20_000
_ROWS_OF_PIECE = 1000
#: A field that a spreadsheet takes for a formula; see the engine's class SpreadsheetText.
_FORMULA = re.compile(r"(?!-[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?\Z)([\t\r\n]| *[-+=@\uff0d\uff0b\uff1d\uff20])")
_SEPARATORS = re.compile("[,;|\t]")


class Style(NamedTuple):
    """How CSV files are written."""

    separator: str
    is_for_spreadsheet: bool


class Batch(NamedTuple):
    """Some rows, column by column.

    Attributes:
        columns: The values by their names, with None for a row that lacks the column.
        places: The last position that each column has in a row.
    """

    rows: int
    columns: dict[Any, list]
    places: dict[Any, int]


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
    _check_width(len(known))


def _check_width(columns: int) -> None:
    if columns > _MAX_COLUMNS:
        raise DefinitionError(f"the rows have more than {_MAX_COLUMNS:,} different columns: write JSON")


def _batch(rows: list[dict]) -> Batch:
    places: dict[Any, int] = {}
    for names in dict.fromkeys(map(tuple, rows)):
        places.update((name, max(index, places.get(name, 0))) for index, name in enumerate(names))
    _check_width(len(places))
    return Batch(len(rows), {name: [row.get(name) for row in rows] for name in places}, places)


def _lists(records: Iterator[Any]) -> Iterator[list[dict]]:
    return _functions.lists((as_row(record) for record in records), _ROWS_OF_PIECE)


def batches(records: Iterator[Any]) -> Iterator[Batch]:
    return (_batch(rows) for rows in _lists(records))


def packed_batches(records: Iterator[Any]) -> Iterator[bytes]:
    """Like `batches`, for the way to the next pass."""
    for rows in _lists(records):
        yield from _values.pack_together(rows, _batch)


def positions(all_batches: Iterator[Batch]) -> Iterator[dict]:
    """Yields the last position and the content that each column has in the rows of a task."""
    found: dict[str, tuple] = {}
    for _, columns, places in all_batches:
        contents = {name: int(max(map(_content, set(map(type, values))))) for name, values in columns.items()}
        _add_columns(found, ((name, (place, contents[name])) for name, place in places.items()))
    yield found


def positions_in_rows(records: Iterator[Any]) -> Iterator[dict]:
    return positions(batches(records))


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


def _fields(values: list, style: Style) -> list[str]:
    """Returns the `_field` of each value. Numbers, dates and most texts need no look at each single one."""
    classes = set(map(type, values))
    plain = None if style.is_for_spreadsheet else _plain_fields(values, classes, style.separator)
    if plain is not None:
        return plain
    if classes <= {str, type(None)}:
        known = {value: _field(value, style) for value in dict.fromkeys(values)}
        return [known[value] for value in values]
    return [_field(value, style) for value in values]


def _plain_fields(values: list, classes: set[type], separator: str) -> list[str] | None:
    """Returns the fields of a column if all are just the texts of their values."""
    if classes <= {int, float, datetime.date, type(None)}:
        texts = ["" if value is None else str(value) for value in values]
        return None if separator in "".join(texts) else texts
    if not classes <= {str, type(None)} or "" in values:
        return None
    texts = [value or "" for value in values]
    whole = "".join(texts)
    if any(each in whole for each in ('"', "\n", "\r", "\0", "#", "\ufeff", separator)):
        return None
    return None if _paths.any_looks_typed(texts) else texts


def _pieces(
    header: bytes, chunks: Iterable[tuple[int, bytes]], types: RecordedTypes, directory: str
) -> Iterator[bytes]:
    """Yields the pieces of a file. A chunk has a number of rows and their lines, whose types are recorded by then."""
    position = 0
    for count, content in itertools.chain([(0, header)], chunks):
        yield _values.joined(f"{position} {count} {directory}".encode() + types.take(), content)
        position += len(content)


def write_csv(
    style: Style,
    all_batches: Iterator[Batch],
    columns: Mapping[str, int],
    stored: Mapping[str, int] | None = None,
    directory: str = "",
) -> Iterator[bytes]:
    """Yields the pieces of a file. If no task has rows, it has the `stored` columns."""
    columns = columns or stored or {}
    header = style.separator.join([_field(name, style) for name in columns]).encode() + b"\n" if columns else b""
    # Pandas has NaN for a missing value of any type. Only among numbers can it be a value.
    others = {name for name, content in columns.items() if content > _Content.NUMBERS}
    # Most readers skip a blank line. Only a missing text has no other form.
    blank = '""' if list(columns.values()) in ([_Content.NUMBERS], [_Content.TYPED]) else ""
    types = RecordedTypes()
    types.add_csv_layout(style.separator)

    def lines(count: int, lists: Mapping[Any, list]) -> bytes:
        fields = [_fields(lists[name], style) if name in lists else [""] * count for name in columns]
        texts = map(style.separator.join, zip(*fields)) if fields else [""] * count
        return "\n".join([*[text or blank for text in texts], ""]).encode()

    def encode(batch: Batch) -> tuple[int, bytes]:
        lists = {name: _without_nan(values) if name in others else values for name, values in batch.columns.items()}
        types.add_columns(lists)
        try:
            return batch.rows, lines(batch.rows, lists)
        except (TypeError, ValueError):
            for row in _vectors.as_rows(batch.rows, lists):  # The message names the first row that fails.
                try:
                    lines(1, {name: [value] for name, value in row.items()})
                except (TypeError, ValueError) as error:
                    blame(error, f"the record {describe(row)}")
                    raise error from None
            raise

    mark = "\ufeff".encode() if header and style.is_for_spreadsheet else b""
    return _pieces(mark + header, (encode(batch) for batch in all_batches), types, directory)


def _without_nan(values: list) -> list:
    has_floats = any(issubclass(kind, float) for kind in set(map(type, values)))
    return [None if _is_nan(value) else value for value in values] if has_floats else values


def _is_nan(value: Any) -> bool:
    return isinstance(value, float) and value != value


def write_csv_groups(style: Style, keys: list, groups: Iterator[tuple], columns: Mapping[str, int]) -> Iterator[bytes]:
    in_files = {name: content for name, content in columns.items() if name not in keys}
    for directory, rows in groups:
        yield from write_csv(style, batches(iter(rows)), in_files, None, directory)


def write_json_groups(groups: Iterator[tuple]) -> Iterator[bytes]:
    def chunks(rows: Iterator[Any], types: RecordedTypes) -> Iterator[tuple[int, bytes]]:
        def encode(row: Any) -> bytes:
            line = _text.dumps(row) + b"\n"
            types.add(row)
            return line

        while lines := [encode(row) for row in itertools.islice(rows, _ROWS_OF_PIECE)]:
            yield len(lines), b"".join(lines)

    for directory, rows in groups:
        types = RecordedTypes()
        yield from _pieces(b"", chunks(iter(rows), types), types, directory)


def write_json(records: Iterator[Any]) -> Iterator[bytes]:
    """Yields the JSON of each record. The types that it is the first to have are on the lines before it."""
    types = RecordedTypes()
    for record in records:
        line = _text.dumps(record)
        types.add(record)
        yield types.take() + b"\n" + line if types.new else line
