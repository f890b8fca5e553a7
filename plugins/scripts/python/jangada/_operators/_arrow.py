"""Reads, converts and writes Arrow tables. It imports pyarrow, so it is imported only when a job needs it.

pyarrow converts some values silently, such as the float 1.5 to the integer 1. Each conversion is therefore checked
first.
"""

from __future__ import annotations

import base64
import bisect
import collections
import contextlib
import datetime
import decimal
import itertools
import re
import sys
import types
from typing import Any, Callable, Iterable, Iterator, Mapping, Sequence

import pyarrow as pa  # type: ignore
import pyarrow.parquet as pq  # type: ignore

from .. import _versions
from .._errors import DefinitionError, advise, blame, describe
from .._records import _columns, _paths, _table_values, _values, _vectors
from . import _calls, _doubts, _functions, _task

_versions.check(pa, DefinitionError)

FORMATS = ("arrow", "pandas", "numpy")

_BATCH_BYTES = 8 << 20
_UNTYPED = {b"jangada.untyped": b""}
_ROWS_AT_ONCE = 1000
_ROW_GROUP_BYTES = 64 << 20
_ROW_GROUP_ROWS = 1 << 20
_PIECE_BYTES = 1 << 20
_MAX_SCHEMAS = 1000
#: The most digits that Spark and DuckDB support in a decimal.
_MAX_DIGITS = 38
#: NumPy has no missing float. As in R, one of the many NaNs stands for it, and arithmetic passes that NaN on.
_MISSING_BITS = {4: 0x7FC5_5000, 8: 0x7FF8_AA00_0000_0000}
_NO_COLUMNS = "the records have no columns, so they cannot be written as a table"
_ERRORS = (pa.ArrowException, TypeError, ValueError, OverflowError)
_PLAIN_TYPES = {
    "string": pa.string(),
    "long": pa.int64(),
    "int": pa.int32(),
    "double": pa.float64(),
    "float": pa.float32(),
    "short": pa.int16(),
    "byte": pa.int8(),
    "time": pa.time64("us"),
    "boolean": pa.bool_(),
    "bytes": pa.binary(),
    "date": pa.date32(),
    "date_time": pa.timestamp("us"),
    "instant": pa.timestamp("us", "UTC"),
}
_TYPES_OF_CLASSES = {kind: _PLAIN_TYPES[_columns.schema_of(kind)] for kind in (str, int, float, bool, datetime.date)}
_LAYOUTS = {_PLAIN_TYPES[name]: name for name in ("string", "long", "double", "date", "date_time")}


class _SentBytes:
    """A file of which only the parts exist that the engine has sent."""

    closed = False

    def __init__(self) -> None:
        self._pieces: dict[int, memoryview] = {}
        #: The sorted starts of the pieces that no other one contains, or None after a change.
        self._starts: list[int] | None = None
        self._position = 0

    def add(self, start: int, piece: memoryview) -> None:
        self._pieces[start], self._starts = piece, None

    def clear(self) -> None:
        self._pieces, self._starts = {}, None

    def _sorted_starts(self) -> list[int]:
        if self._starts is None:
            self._starts, end = [], 0
            for start in sorted(self._pieces):  # Pieces may overlap.
                if start + len(self._pieces[start]) > end:
                    self._starts.append(start)
                    end = start + len(self._pieces[start])
        return self._starts

    def seek(self, position: int, whence: int = 0) -> None:
        self._position = position if whence == 0 else sys.maxsize

    def tell(self) -> int:
        return self._position

    def read(self, count: int) -> bytes:
        parts, end, starts = [], self._position + count, self._sorted_starts()
        for index in range(max(0, bisect.bisect_right(starts, self._position) - 1), len(starts)):
            start, piece = starts[index], self._pieces[starts[index]]
            if not start <= self._position < min(end, start + len(piece)):
                break
            parts.append(piece[self._position - start : end - start])
            self._position += len(parts[-1])
        return b"".join(parts)


def named_type(name: str) -> Any:
    """Returns the Arrow type of single values that the engine has named, or None."""
    size = re.fullmatch(r"decimal\((\d+), ?(\d+)\)", name)
    return pa.decimal128(int(size[1]), int(size[2])) if size and int(size[1]) <= 38 else _PLAIN_TYPES.get(name)


def described_type(name: str) -> Any:
    """Like `named_type`, but also for nested values."""
    word, _, rest = name.partition("(")
    if word not in ("list", "map", "record"):
        return pa.string() if name == "uuid" else named_type(name)
    parts, depth, start = [], 0, 0
    for mark in re.finditer("[(),]", rest):
        depth += {"(": 1, ")": -1, ",": 0}[mark[0]]
        if depth < 0 or (depth == 0 and mark[0] == ","):
            parts.append(rest[start : mark.start()])
            start = mark.end()
    fields = [part.partition(":")[::2] if word == "record" else ("", part) for part in parts]
    kinds = [described_type(kind) for _, kind in fields]
    if not kinds or any(kind is None for kind in kinds):
        return None
    if word == "record":
        return pa.struct(zip((each for each, _ in fields), kinds))
    return pa.list_(kinds[0]) if word == "list" else pa.map_(kinds[0], kinds[-1])


def _with_leaves(kind: Any, convert: Callable[[Any], Any]) -> Any:
    """Returns a type in which the types of all single values are converted."""
    if pa.types.is_map(kind):
        return pa.map_(_with_leaves(kind.key_type, convert), _with_leaves(kind.item_type, convert))
    if pa.types.is_list(kind):
        return pa.list_(kind.value_field.with_type(_with_leaves(kind.value_type, convert)))
    if pa.types.is_struct(kind):
        return pa.struct([field.with_type(_with_leaves(field.type, convert)) for field in kind])
    return convert(kind)


def _with_widest_decimals(column: Any) -> Any:
    """pyarrow gives decimals just the digits that their values need, so the type would change from day to day."""
    if "decimal128" not in str(column.type):
        return column
    return column.cast(
        _with_leaves(
            column.type, lambda kind: pa.decimal128(_MAX_DIGITS, kind.scale) if pa.types.is_decimal128(kind) else kind
        )
    )


def _with_decimals_of(kinds: Mapping[str, Any], table: Any) -> Any:
    """Gives each column of decimals the size that it had in the input, if its values still fit."""
    columns, fields = table.columns, list(table.schema)
    for index, field in enumerate(fields):
        wanted = kinds.get(field.name)
        if wanted is not None and pa.types.is_decimal(wanted) and pa.types.is_decimal(field.type):
            with contextlib.suppress(pa.ArrowInvalid):
                if field.type.scale <= wanted.scale:
                    columns[index], fields[index] = columns[index].cast(wanted), field.with_type(wanted)
    return pa.Table.from_arrays(columns, schema=pa.schema(fields, table.schema.metadata)) if columns else table


def type_name(kind: Any) -> str:
    """Returns the name that the engine has for an Arrow type."""
    kind = kind.value_type if pa.types.is_dictionary(kind) else kind
    word = _kind(kind)
    if word == "extension":
        name = kind.extension_name.removeprefix("arrow.")
        return name if name in ("uuid", "json") else type_name(kind.storage_type)
    if word == "list":
        return f"list({type_name(kind.value_type)})"
    if word == "map":
        return f"map({type_name(kind.key_type)},{type_name(kind.item_type)})"
    if word == "struct":
        return f"record({','.join(f'{field.name}:{type_name(field.type)}' for field in kind)})"
    if word == "decimal" or kind == pa.uint64():
        return f"decimal({kind.precision},{kind.scale})" if word == "decimal" else "decimal(20,0)"
    others = {"int": "long", "binary": "bytes", "timestamp": "date_time"}
    return next((name for name, each in _PLAIN_TYPES.items() if each == kind), others.get(word, word))


def _with_instants(kind: Any, described: str) -> Any:
    """Returns a type whose local times are in UTC where the engine has found instants. Spark writes those as INT96."""
    found = re.findall(r"(?:^|[(:,])(instant|date_time)(?=$|[,)])", described)
    wanted = itertools.repeat("instant") if set(found) == {"instant"} else iter(found)

    def convert(part: Any) -> Any:
        is_instant = pa.types.is_timestamp(part) and next(wanted, "") == "instant"
        return pa.timestamp(part.unit, "UTC") if is_instant and not part.tz else part

    return _with_leaves(kind, convert) if "instant" in found else kind


def _completed(table: Any, columns: list[dict], wanted: list | None, file: str | None) -> Any:
    """Gives a table from one file the columns and the types that all files have."""
    arrays, stored, chosen = {}, set(table.schema.names), set(wanted or ())
    for column in (each for each in columns if wanted is None or each["name"] in chosen):
        name, kind = column["name"], named_type(column["type"])
        if column["conflict"]:
            raise DefinitionError(column["conflict"])
        if name not in stored:
            value = column.get("value")
            arrays[name] = (
                pa.nulls(len(table), kind or pa.null())
                if value is None
                else pa.repeat(pa.scalar(value, kind), len(table))
            )
            continue
        arrays[name] = table[name]
        if "value" in column and set(table[name].unique().to_pylist()) - {column["value"]}:
            raise DefinitionError(
                f"the file {file} has other values in the column '{name}' than its key=value directory: rename the"
                " directory, or read with partitions=False"
            )
        own = table[name].type
        zoned = _with_instants(own, column["type"])
        if zoned != own:
            arrays[name] = table[name].cast(zoned)
        elif kind and type_name(own) != column["type"] and not pa.types.is_unsigned_integer(own):
            if _kind(own) in ("int", "float", "decimal", "null") or (_kind(own), kind) == ("binary", pa.string()):
                arrays[name] = table[name].cast(kind)
    for name in set(wanted or table.schema.names) - set(arrays):
        raise DefinitionError(
            f"the table has no column '{name}': its columns are {describe([each['name'] for each in columns])}"
            if wanted
            else f"the file {file} has the column '{name}', which the sampled files lack: read with sample=\"all\""
        )
    if list(arrays) == table.schema.names and all(table[name].type == arrays[name].type for name in arrays):
        return table if wanted is None else table.select(wanted)
    fields = [
        table.schema.field(name).with_type(array.type).with_nullable(True) if name in stored else (name, array.type)
        for name, array in arrays.items()
    ]
    result = pa.Table.from_arrays(list(arrays.values()), schema=pa.schema(fields, table.schema.metadata))
    return result if wanted is None else result.select(wanted)


def read(columns: list | None, rejects: Any, footers: bool, pieces: Iterator[bytes]) -> Iterator[Any]:
    """Decodes the pieces of Parquet files.

    It yields a table without rows for each file, and then tables of a few megabytes.
    """
    notices = _functions.Notices(None if footers else rejects)
    task, sent = notices.task, _SentBytes()
    file = names = None

    def completed(table: Any) -> Any:
        if not notices.columns or len(set(table.schema.names)) < table.num_columns:
            return table
        return _completed(table, notices.columns, columns, task.file)

    for piece in pieces:
        letter = piece[:1]
        try:
            if letter == b"\n":
                notices.take(piece)
            elif letter == b"D":
                sent.add(int.from_bytes(piece[1:9], "big"), memoryview(piece)[9:])
            elif letter == b"F":
                metadata = pq.read_metadata(pa.BufferReader(b"PAR1" + piece[1:]))
                file = pq.ParquetFile(
                    sent,
                    metadata=metadata,
                    pre_buffer=False,
                    page_checksum_verification=True,
                    coerce_int96_timestamp_unit="us",  # Nanoseconds would wrap around after the year 2262.
                )
                schema = file.schema_arrow
                stored = set(schema.names)
                names = None if columns is None else [name for name in columns if name in stored]
                yield completed(pa.Table.from_batches([], schema))
            elif file is not None:
                for table, first in _row_group(file, names, *map(int, piece[1:].split())):
                    task.follow([], [])
                    task.first_row = first
                    yield completed(table)
        except (pa.ArrowException, OSError) as error:
            file = None
            if isinstance(error, MemoryError) or not rejects:
                raise DefinitionError(
                    f'the file {task.file} cannot be read ({error}): restore it, or read with on_error="skip"'
                ) from None
            elif notices.reject:
                notices.reject(error, None, _task.Place(task.file))
        if letter == b"G":
            sent.clear()


def _row_group(file: Any, names: list | None, index: int, start: int, end: int) -> Iterator[tuple]:
    """Yields some rows of a group as tables, each with the index of its first row in the file."""
    group = file.metadata.row_group(index)
    before = sum(file.metadata.row_group(each).num_rows for each in range(index))
    size = max(1, min(1 << 16, _BATCH_BYTES * group.num_rows // max(1, group.total_byte_size)))
    position = 0
    for batch in file.iter_batches(size, [index], names, use_threads=False):
        first, last = max(start, position), min(end, position + len(batch))
        if first < last:
            yield pa.Table.from_batches([batch.slice(first - position, last - first)]), before + first
        position += len(batch)
        if position >= end:
            return
    raise pa.ArrowInvalid(f"a row group has {position} rows instead of {group.num_rows}")


def schemas(tables: Iterator[Any]) -> Iterable[Any]:
    return {table.schema.serialize().to_pybytes(): table.schema for table in tables}.values()


def _values_of(column: Any) -> Iterable[Any]:
    """Returns what ``to_pylist`` does. That makes a scalar of each value first, which takes several times as long."""
    layout = None if column.null_count or isinstance(column.type, pa.BaseExtensionType) else _LAYOUTS.get(column.type)
    if layout is None:
        return column.to_pylist()
    return itertools.chain.from_iterable(
        _vectors.decoded(layout, chunk.buffers()[1], chunk.buffers()[-1] or b"", chunk.offset, len(chunk))
        for chunk in column.chunks
        if len(chunk)
    )


def _dicts_of(table: Any) -> list[dict]:
    return _vectors.as_rows(len(table), dict(zip(table.schema.names, map(_values_of, table.columns))))


def rows(is_located: bool, tables: Iterator[Any]) -> Iterator[dict]:
    task = _task.current()
    for table in tables:
        if len(set(table.schema.names)) < table.num_columns:
            raise DefinitionError(
                f"a row cannot be a dict, because two columns have the same name: {describe(table.schema.names)}"
            )
        guards = {name: _table_values.guard(doubt) for name, doubt in _doubts.of_tables(table).items()}
        for start in range(0, len(table), _ROWS_AT_ONCE):
            offsets = range(task.first_row + start, task.first_row + len(table)) if is_located else ()
            records = _dicts_of(table.slice(start, _ROWS_AT_ONCE))
            for record in records if task.wrappers and is_located else ():
                _table_values.wrapped(record, task.wrappers)
            for record in records if guards else ():
                _table_values.wrapped(record, guards)
            yield from task.follow(records, offsets)


def _kind(kind: Any) -> str:
    """Returns a word that is the same for all Arrow types whose values have one class in Python."""
    name = re.sub(r"^(large_|fixed_size_|u(?=int))|_view|\d+$", "", re.split(r"[<(\[]", str(kind))[0])
    name = {"double": "float", "halffloat": "float", "utf8": "string"}.get(name, name)
    return "instant" if name == "timestamp" and kind.tz else name


def _fits(found: Any, wanted: Any, is_declared: bool) -> bool:
    """Returns whether values of one type keep their meaning in another.

    A declared type also takes other numbers, and text.
    """
    if pa.types.is_dictionary(wanted) or pa.types.is_dictionary(found):
        found, wanted = [each.value_type if pa.types.is_dictionary(each) else each for each in (found, wanted)]
    if isinstance(wanted, pa.BaseExtensionType):
        return found == wanted or _fits(found, wanted.storage_type, is_declared)
    kinds = _kind(found), _kind(wanted)
    if kinds == ("struct", "struct"):
        return all(
            wanted.get_field_index(each.name) >= 0 and _fits(each.type, wanted[each.name].type, is_declared)
            for each in found
        )
    if kinds == ("list", "list"):
        return _fits(found.value_type, wanted.value_type, is_declared)
    if kinds[0] in (kinds[1], "null") or kinds in (("list", "map"), ("struct", "map")):
        return True
    return is_declared and kinds in (("int", "float"), ("int", "decimal"))


def _leaf_kind(value: Any) -> str:
    if isinstance(value, datetime.datetime):
        if getattr(value, "nanosecond", 0):
            raise pa.ArrowInvalid("a time has nanoseconds, so its column needs that unit")
        return "times without a zone" if value.utcoffset() is None else "times with a zone"
    if isinstance(value, (int, float, decimal.Decimal)) or (
        type(value).__module__ == "numpy" and value.shape == () and value.dtype.kind in "iuf"
    ):
        return "numbers"
    shape = getattr(value, "shape", ())
    return (
        "lists"
        if isinstance(value, (list, tuple, set)) or shape
        else "str"
        if isinstance(value, str)
        else type(value).__name__
    )


def _check_alike(values: list) -> None:
    """Refuses values of different kinds at any depth. pyarrow would convert some of them to the kind of the first."""
    classes = set(map(type, values)) - {type(None)}
    if classes <= {int, float} or (len(classes) == 1 and classes <= {str, bytes, bool, datetime.date, decimal.Decimal}):
        return
    present = [value for value in values if value is not None]
    kinds = set(map(_leaf_kind, present))
    if len(kinds) > 1:
        raise TypeError(f"it has both {' and '.join(sorted(kinds))}")
    if isinstance(present[0], dict):
        for name in dict.fromkeys(itertools.chain.from_iterable(present)):
            _check_alike([value.get(name) for value in present])
    elif kinds == {"lists"}:
        inner = list(itertools.chain.from_iterable(value for value in present if not hasattr(value, "dtype")))
        is_map = set(map(type, inner)) == {tuple} and set(map(len, inner)) == {2}
        for part in map(list, zip(*inner)) if is_map else [inner]:
            _check_alike(part)


def _unsigned(kind: Any) -> Any:
    """Returns a type with unsigned 64-bit integers in the place of signed ones, also in lists."""
    return (
        pa.list_(_unsigned(kind.value_type)) if pa.types.is_list(kind) else pa.uint64() if kind == pa.int64() else kind
    )


def _small(value: Any) -> Any:
    return [_small(each) for each in value] if isinstance(value, (list, tuple)) else 0 if type(value) is int else value


def _infer(values: list) -> Any:
    _check_alike(values)
    try:
        return pa.array(values)
    except OverflowError:  # A hash may need all 64 bits.
        return pa.array(values, _unsigned(pa.array(_small(values)).type))


def _has_fraction(value: Any) -> bool:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, (list, tuple)) else None
    return type(value) is float if parts is None else any(map(_has_fraction, parts))


def _column(name: str, values: list, wanted: Any, is_declared: bool) -> Any:
    """Converts values to a type, or to the type that they have if that is None."""
    classes = set(map(type, values)) - {type(None)}
    plain = _TYPES_OF_CLASSES.get(next(iter(classes))) if len(classes) == 1 else None
    if plain is not None and (wanted is None or wanted == plain):
        with contextlib.suppress(*_ERRORS):  # Inferring the type takes longer than converting the values.
            return pa.array(values, plain)
    if any(kind.__name__ in ("NaTType", "NAType") for kind in classes):
        values = [None if type(each).__name__ in ("NaTType", "NAType") else each for each in values]
    try:
        if wanted is None:
            found = _with_widest_decimals(_infer(values))
            if (
                _kind(found.type) == "instant"
                and len({str(each.tzinfo) for each in values if hasattr(each, "tzinfo")}) > 1
            ):
                return found.cast(_in_utc(found.type))
            return found
        if is_declared and pa.types.is_decimal(wanted):
            values = [decimal.Decimal(str(each)) if isinstance(each, (str, float)) else each for each in values]
        try:
            found = _infer(values)
        except (
            pa.ArrowException,
            OverflowError,
        ):  # Maps, nanoseconds and large unsigned integers have no inferred type.
            found = None
        if found is None or "map<" in str(wanted):
            if not re.search("float|double", str(wanted)) and _has_fraction(values):
                raise TypeError("they have floats")
            if (
                found is None
                and "map<" not in str(wanted)
                and not re.search(r"uint64|\[ns|extension|decimal", str(wanted))
            ):
                _infer(values)
            return pa.array(values, wanted)
        if found.type == wanted:
            return found
        if is_declared and _kind(found.type) == "string" and _kind(wanted) in ("date", "timestamp", "instant"):
            return found.cast(wanted)
        if not _fits(found.type, wanted, is_declared):
            raise TypeError(f"they are of the type {found.type}")
        if re.search(r"\[m?s[],]", str(wanted)):
            found.cast(wanted)  # Refuses a time that would lose its fraction.
        try:
            return pa.array(values, wanted)
        except _ERRORS:
            return found.cast(wanted)
    except (*_ERRORS, decimal.InvalidOperation) as error:
        target = "one type" if wanted is None else f"the type {wanted}"
        raise ValueError(
            f"the values {describe(values)} of the column '{name}' do not fit {target} ({error}): convert them, or"
            " give a schema"
        ) from None


def _as_rows(records: list, names: Any = None) -> list:
    result = [record if type(record) is dict else _columns.as_row(record, names) for record in records]
    for row in result:
        if not isinstance(row, dict):
            raise DefinitionError(
                f"the record {describe(row)} has no columns: map it to a dict or a dataclass, or give a schema for a"
                " tuple;"
                ' map_batches also takes format="list"'
            )
    return result


def by_column(records: list) -> dict[str, list]:
    all_rows = _as_rows(records)
    names = dict.fromkeys(itertools.chain.from_iterable(all_rows))
    if not all(isinstance(name, str) for name in names):
        raise TypeError(f"the names of columns must be strings, unlike those in {describe(list(names))}")
    return {name: [row.get(name) for row in all_rows] for name in names}


def table_of(records: list) -> Any:
    return table_of_columns(by_column(records), False)


def table_of_columns(lists: Mapping[str, Any], keeps_types: bool) -> Any:
    """Converts columns that are lists or Arrow arrays.

    A list without values, or of decimals, gets the type that it has in the table that the task reads. With
    `keeps_types`, so does any list whose values have that type.
    """
    hints = _task.current().column_types if _task.is_running() else {}
    columns = dict(lists)
    for name, values in lists.items():
        if isinstance(values, list):
            wanted = described_type(hints.get(name, "")) if keeps_types else None
            column = None if wanted is None else _kept(name, values, wanted)
            column = _column(name, values, None, False) if column is None else column
            is_untyped = pa.types.is_null(column.type) and name in hints
            columns[name] = pa.nulls(len(column), named_type(hints[name]) or pa.null()) if is_untyped else column
    sizes = {name: named_type(kind) for name, kind in hints.items() if kind.startswith("decimal(")}
    table = _doubts.marked(pa.table(columns), _doubts.of_values(lists.items()))
    return _with_decimals_of(sizes, table) if sizes else table


def _kept(name: str, values: list, wanted: Any) -> Any:
    """Returns values as a column of a type, or None unless they have that type."""
    try:
        converted = _column(name, values, wanted, False)
    except ValueError:
        return None
    if getattr(wanted, "tz", None) == "UTC":  # The engine has one name for the instants of all time zones.
        is_same = str(getattr(next(filter(None, values), None), "tzinfo", "UTC")) in ("UTC", "None")
    else:
        is_same = "float" not in str(wanted) or repr(converted.to_pylist()) == repr(values)  # Only narrow floats round.
    return converted if is_same else None


def tabulated(records: Iterator[Any], stored: Iterable[Any] = ()) -> Iterator[tuple[int, Any]]:
    """Yields tables with the types that their own values have, each after the number of its rows.

    A table without columns loses that number. A column keeps its type from the job's input if its values still have
    that type.
    """
    hints: dict[str, dict] = {}
    for field in (field for schema in stored for field in schema if not pa.types.is_null(field.type)):
        hints.setdefault(field.name, {})[field.type] = None
    for chunk in _functions.lists(records, _ROWS_AT_ONCE):
        lists, columns = by_column(chunk), {}
        for name, values in lists.items():
            kept = (_kept(name, values, kind) for kind in hints.get(name, ()))
            column = next((each for each in kept if each is not None), None)
            columns[name] = _column(name, values, None, False) if column is None else column
        table = _doubts.marked(pa.table(columns), _doubts.of_values(lists.items()))
        yield from ((len(piece), piece) for piece in _pieces(table)) if columns else [(len(chunk), table)]


def _pieces(table: Any) -> Iterator[Any]:
    """Divides a table, because a record has a limited size."""
    size = max(1, _BATCH_BYTES * len(table) // max(1, table.nbytes))
    return (table.slice(start, size) for start in range(0, len(table), size))


def common_types(tables: Iterable[tuple[int, Any]]) -> Iterator[Any]:
    """Yields the schema that fits some results of `tabulated`."""
    schema = pa.schema([])
    for _, table in tables:
        own = pa.schema(field.remove_metadata() for field in table.schema)
        schema = schema if own.equals(schema) else _unify([schema, own])
    yield schema


def retyped(tables: Iterable[tuple[int, Any]], schema: Any, stored: Sequence[Any] = ()) -> Iterator[Any]:
    """Like `conform_to_side`, for the results of `tabulated`. It converts other types as `conform` does rows."""
    yield from conform_to_side(False, iter(()), schema, stored)
    for count, table in tables:
        if not schema.names:
            raise DefinitionError(_NO_COLUMNS)
        own = dict(zip(table.schema.names, table.columns))
        columns = [own.get(name, pa.nulls(count)) for name in schema.names]
        for index, field in enumerate(schema):
            if columns[index].type != field.type:
                try:
                    columns[index] = _column(field.name, columns[index].to_pylist(), field.type, True)
                except ValueError as error:
                    blame(error, Tables.describe(table))
                    raise
        yield _doubts.marked(pa.Table.from_arrays(columns, schema=schema), _doubts.of_tables(table))


def _in_utc(kind: Any) -> Any:
    """Returns the type for instants with different offsets. A column has only one zone."""
    return pa.timestamp(kind.unit, "UTC")


def _unify(all_schemas: list) -> Any:
    if all(each.equals(all_schemas[0]) for each in all_schemas):
        return all_schemas[0] if all_schemas else pa.schema([])
    kinds = {(field.name, field.type) for field in itertools.chain.from_iterable(all_schemas)}
    zones = {(name, kind.tz) for name, kind in kinds if _kind(kind) == "instant"}
    mixed = {name for name, count in collections.Counter(name for name, _ in zones).items() if count > 1}

    def common(field: Any) -> Any:
        if field.name in mixed and _kind(field.type) == "instant":
            return field.with_type(_in_utc(field.type))
        return field.with_type(_unsigned(field.type)) if (field.name, _unsigned(field.type)) in kinds else field

    all_schemas = [pa.schema(map(common, each), each.metadata) for each in all_schemas]
    try:
        result = pa.unify_schemas([each for each in all_schemas if each.names], promote_options="permissive")
        for field in itertools.chain.from_iterable(all_schemas):
            if not _fits(field.type, result.field(field.name).type, True):
                raise TypeError(f"'{field.name}' is both {field.type} and {result.field(field.name).type}")
    except _ERRORS as error:
        advice = "convert them with map, and replace the NaN that pandas has for a missing text with None"
        raise DefinitionError(f"a column has values of different types ({error}): {advice}") from None
    wide = {name for name, kind in kinds if "decimal256" in str(kind)}

    def narrow(kind: Any) -> Any:  # Two scales would need more digits together. A value that does not fit is refused.
        return pa.decimal128(_MAX_DIGITS, kind.scale) if pa.types.is_decimal256(kind) else kind

    return pa.schema(
        (field if field.name in wide else field.with_type(_with_leaves(field.type, narrow))).with_nullable(True)
        for field in result
    )


def unpacked(records: list) -> list:
    return [_values.unpack(record) for record in records]


def stored_schemas(records: list) -> list:
    """Returns the schemas of a job's inputs. A column whose type only its values show has the type null."""
    return [
        pa.schema((name, described_type(kind) or pa.null()) for name, kind in each.items())
        if isinstance(each, dict)
        else each
        for each in unpacked(list(dict.fromkeys(map(bytes, records))))
    ]


def unified(records: list) -> Any:
    return _unify(unpacked(records))


def _cast(table: Any, schema: Any, is_declared: bool) -> Any:
    if table.schema.equals(schema):
        return table.replace_schema_metadata(schema.metadata)
    names = set(table.schema.names)
    if names - set(schema.names) or (is_declared and set(schema.names) - names):
        raise DefinitionError(
            f"a batch has the columns {table.schema.names} instead of {schema.names}: give all batches the same columns"
        )
    columns = []
    for field in schema:
        has_values = field.name in names and table[field.name].null_count < len(table)
        column = table[field.name] if has_values else pa.nulls(len(table), field.type)
        if not _fits(column.type, field.type, True) and (_kind(column.type), _kind(field.type)) != ("float", "int"):
            raise DefinitionError(
                f"the column '{field.name}' has the type {column.type} instead of {field.type}: convert it"
            )
        has_other_members = column.type != field.type and "struct<" in str(field.type)  # Old pyarrow cannot add any.
        columns.append(pa.array(column.to_pylist(), field.type) if has_other_members else column.cast(field.type))
    return pa.Table.from_arrays(columns, schema=schema)


def conform(are_records: bool, is_declared: bool, schema: Any, items: Iterator[Any]) -> Iterator[Any]:
    """Converts records or tables to tables with a schema.

    The first table has no rows, so that an empty file has its columns.
    """
    yield pa.Table.from_batches([], schema)
    if not are_records:
        yield from (_cast(table, schema, is_declared) for table in items if len(table))
        return
    names = set(schema.names)
    for chunk in _functions.lists(items, _ROWS_AT_ONCE):
        all_rows = _as_rows(chunk, schema.names)
        for row in all_rows:
            if row.keys() != names and (is_declared or not row.keys() <= names):
                raise ValueError(f"{describe(row)} does not have exactly the columns {schema.names}")
        lists = {name: [row.get(name) for row in all_rows] for name in schema.names}
        columns = [_column(field.name, lists[field.name], field.type, True) for field in schema]
        if not columns:
            raise DefinitionError(_NO_COLUMNS)
        yield _doubts.marked(pa.Table.from_arrays(columns, schema=schema), _doubts.of_values(lists.items()))


def conform_to_side(are_records: bool, items: Iterator[Any], schema: Any, stored: Sequence[Any] = ()) -> Iterator[Any]:
    """If no task has rows, the tables have the `stored` columns, provided that all their types are known."""
    if not schema.names and "null" not in {str(field.type) for each in stored for field in each}:
        schema = _unify(list(stored))
    return conform(are_records, False, schema, items)


def column_types(tables: Iterator[Any]) -> Iterator[tuple]:
    """Yields each different schema of a task's tables, whether they have rows, and which columns have values."""
    seen: set[Any] = set()
    for table in tables:
        filled = tuple(column.null_count < len(table) for column in table.columns)
        identity = table.schema.serialize().to_pybytes(), len(table) > 0, filled
        if identity not in seen:
            if len(seen) < _MAX_SCHEMAS:
                seen.add(identity)
            yield table.schema, len(table) > 0, filled


def _common_schema(found: list) -> Any:
    """Only values decide a type, because pandas and NumPy choose any type for a column that has none."""
    found = [each for each in found if each[1]] or found
    typed = {field.name for schema, _, filled in found for field, is_filled in zip(schema, filled) if is_filled}
    first: dict = {}
    for field in (field for schema, _, _ in found for field in schema if not pa.types.is_null(field.type)):
        first.setdefault(field.name, field.type)
    return _unify(
        [
            pa.schema(
                field
                if is_filled
                else (field.name, pa.null() if field.name in typed else first.get(field.name, pa.null()))
                for field, is_filled in zip(schema, filled)
            )
            for schema, _, filled in found
        ]
    )


def unified_columns(records: list) -> Any:
    return _common_schema(unpacked(records))


def _gather(tables: Iterator[Any]) -> list:
    """Takes the tables for one row group."""
    taken, size, count = [], 0, 0
    for table in tables:
        taken.append(table)
        size, count = size + table.nbytes, count + len(table)
        if size >= _ROW_GROUP_BYTES or count >= _ROW_GROUP_ROWS:
            break
    return taken


def codec(name: str) -> str:
    if name != "none" and name not in ("zstd", "snappy", "gzip", "lz4", "brotli"):
        raise DefinitionError(f"{name!r} is no compression of Parquet: use zstd, snappy, gzip, lz4, brotli or none")
    return name


def write(compression: str, tables: Iterator[Any], directory: str = "") -> Iterator[bytes]:
    """Encodes tables as one file, and yields its pieces in the form that the engine stores."""
    written: list[bytes] = []
    position = count = 0
    writer = None
    sample = b""

    def pieces(last_rows: int = 0) -> Iterator[bytes]:
        nonlocal position
        parts, size = [], 0
        for index, content in enumerate(written):
            for start in range(0, len(content), _PIECE_BYTES):
                parts.append(memoryview(content)[start : start + _PIECE_BYTES])
                size += len(parts[-1])
                is_last = index == len(written) - 1 and start + _PIECE_BYTES >= len(content)
                if size >= _PIECE_BYTES // 2 or is_last:
                    heading = f"{position} {last_rows if is_last else 0} {directory}".encode()
                    yield b"".join([_values.joined(heading if position else heading + sample, b""), *parts])
                    position, parts, size = position + size, [], 0
        written.clear()

    # Other programs refuse a table in which a file has no columns, or other types than the rest.
    tables = (
        table
        for table in tables
        if table.num_columns and (len(table) or all(field.metadata != _UNTYPED for field in table.schema))
    )
    for group in iter(lambda: _gather(tables), []):
        table = _doubts.unmarked(pa.concat_tables(group))
        if writer is None:
            sink = pa.PythonFile(
                types.SimpleNamespace(
                    write=lambda content: written.extend(filter(None, [content])), closed=False, close=int, flush=int
                ),
                "w",
            )
            writer = pq.ParquetWriter(sink, table.schema, compression=compression, write_page_checksum=True)
            sample = b"\nempty " + base64.b64encode(empty_file(table.schema)) if directory else b""
        if len(table):
            writer.write_table(table, len(table))
        count += len(table)
        yield from pieces()
    if writer is not None:
        writer.close()
        yield from pieces(count)


def query_schema(name: str, declared: Any) -> Any:
    """Returns the Arrow schema that is declared for a table of a query, or None without a declaration."""
    if declared is None:
        return None
    schema = schema_of(declared)
    if schema is None:
        raise DefinitionError(
            f"the option {name}.schema needs an Arrow schema, or types such as"
            f' {{"word": str, "price": "decimal(18,2)"}}'
        )
    _check_query_columns(name, schema)
    return schema


def _check_query_columns(name: str, fields: Iterable[Any]) -> None:
    """Refuses the types that lose their meaning in Parquet. A query would see plain integers, or rounded numbers."""
    for field in fields:
        kind, path = field.type, f"{name}.{field.name}"
        if pa.types.is_duration(kind):
            raise DefinitionError(f"a query cannot read the durations in {path}: convert them with total_seconds()")
        if "pandas.period" in f"{kind} {field.metadata}":  # The type is only in the metadata until pandas registers it.
            raise DefinitionError(
                f"a query cannot read the periods in {path}: convert them with to_timestamp(), or to text"
            )
        if pa.types.is_decimal(kind) and kind.precision > 38:
            raise DefinitionError(
                f"a query cannot read the decimals in {path}, which need more than 38 digits: round them"
            )
        _check_query_columns(path, [kind.field(index) for index in range(kind.num_fields)])


def query_input(name: str, tables: Iterator[Any]) -> Iterator[bytes]:
    """Encodes tables as one file for a query. The first byte of a piece says whether it starts the file."""

    def checked(table: Any) -> Any:
        _check_query_columns(name, table.schema)
        return table

    for index, piece in enumerate(write("snappy", map(checked, tables))):
        yield bytes([index == 0]) + _values.split(piece)[1]


def query_result(pieces: Iterator[bytes]) -> Iterator[Any]:
    """Parquet has no durations, and no texts that are ambiguous or lack a type, so these come as structs."""
    for table in read(None, None, False, pieces):
        result = table
        for index, field in enumerate(table.schema):
            tags = [each.name for each in field.type] if pa.types.is_struct(field.type) else []
            if tags == ["__microseconds"]:
                result = result.set_column(index, field.name, table.column(index).flatten()[0].cast(pa.duration("us")))
            elif tags == ["__untyped"]:
                plain = pa.field(field.name, pa.string(), metadata=None if len(table) else _UNTYPED)
                result = result.set_column(index, plain, table.column(index).flatten()[0])
            elif tags == ["__doubt", "text"]:
                doubts, texts = table.column(index).flatten()
                result = result.set_column(index, field.name, texts)
                result = _doubts.marked(result, {field.name: doubts[0].as_py()} if len(doubts) else {})
        yield result


def write_groups(compression: str, groups: Iterator[tuple]) -> Iterator[bytes]:
    for directory, tables in groups:
        yield from write(compression, tables, directory)


def partition(names: list[str], tables: Iterator[Any]) -> Iterator[tuple]:
    """Yields the rows for each directory, without the columns that name it."""
    for table in (table for table in tables if len(table)):
        if not set(names) < set(table.schema.names):
            raise DefinitionError(
                f"partition_by needs some, but not all, of the columns {table.schema.names}, and not {names}"
            )
        indexes: dict[tuple, list] = {}
        for index, key in enumerate(zip(*[table[name].to_pylist() for name in names])):
            indexes.setdefault(key, []).append(index)
        rest = table.drop_columns(names).replace_schema_metadata()
        types_of_keys = [type_name(table[name].type) for name in names]
        for key, own in indexes.items():
            yield _paths.directories(names, key, types_of_keys), rest.take(own)


def with_objects(kind: Any, value: Any) -> Any:
    """Turns the maps in a value of an Arrow type from lists of pairs into dicts."""
    if value is None or not pa.types.is_nested(kind):
        return value
    if pa.types.is_map(kind):
        return {str(key): with_objects(kind.item_type, each) for key, each in value}
    if pa.types.is_struct(kind):
        return {field.name: with_objects(field.type, value[field.name]) for field in kind}
    return [with_objects(kind.value_type, each) for each in value]


def empty_file(schema: Any) -> bytes:
    sink = pa.BufferOutputStream()
    pq.ParquetWriter(sink, schema).close()
    return sink.getvalue().to_pybytes()


def schema_of(declared: Any) -> Any:
    """Returns the Arrow schema for a declaration of columns, or None if only the engine knows one of its types."""

    def convert(kind: Any) -> Any:
        if isinstance(kind, Mapping):
            return pa.struct([(name, convert(each)) for name, each in kind.items()])
        if isinstance(kind, list) and len(kind) == 1:
            return pa.list_(convert(kind[0]))
        if isinstance(kind, pa.DataType):
            return kind
        return named_type(_columns.schema_of(kind)) or _PLAIN_TYPES[_columns.schema_of(kind)]

    if isinstance(declared, pa.Schema):
        return declared
    columns = _columns.declared(declared)
    try:
        return pa.schema(convert(columns)) if isinstance(columns, Mapping) and columns else None
    except KeyError:
        return None


def batches(size: int, are_records: bool, items: Iterator[Any]) -> Iterator[Any]:
    """Yields tables with a number of rows. A table has fewer at the end, and before a table with other columns."""
    if are_records:
        yield from (table_of(chunk) for chunk in _functions.lists(items, size))
        return
    rest = None
    for table in (table for table in items if len(table)):
        if rest is not None and len(rest) and not rest.schema.equals(table.schema):
            yield rest
        elif rest is not None and len(rest):
            table = _doubts.marked(pa.concat_tables([rest, table]), _doubts.of_tables(table))
        whole = len(table) - len(table) % size
        yield from (table.slice(start, size) for start in range(0, whole, size))
        rest = table.slice(whole)
    if rest is not None and len(rest):
        yield rest


def _to_numpy(column: Any) -> Any:
    """Lists of one length become a matrix.

    Integers with missing values, nested values and times with a zone stay exact, as objects.
    """
    import numpy as np

    _versions.check(np, DefinitionError)
    column = column.combine_chunks() if isinstance(column, pa.ChunkedArray) else column
    if _kind(column.type) == "list" and not column.null_count and len(set(column.value_lengths().to_pylist())) == 1:
        flat = _to_numpy(column.flatten())
        return flat.reshape(len(column), len(flat) // len(column), *flat.shape[1:])
    if (column.null_count and pa.types.is_integer(column.type)) or _kind(column.type) in (
        "instant",
        "list",
        "struct",
        "map",
    ):
        return np.fromiter(column.to_pylist(), object, len(column))
    array = np.array(column.to_numpy(zero_copy_only=False))
    if column.null_count and array.dtype.kind == "f" and array.itemsize in _MISSING_BITS:
        array.view(f"u{array.itemsize}")[column.is_null().to_numpy(zero_copy_only=False)] = _MISSING_BITS[
            array.itemsize
        ]
    return array


def _from_column(name: str, values: Any) -> Any:
    if isinstance(values, (pa.Array, pa.ChunkedArray)):
        return values
    if type(values).__name__ == "Series":
        column = pa.Array.from_pandas(values)
        return _with_widest_decimals(column) if values.dtype == object else column
    if type(values).__name__ != "ndarray" and not isinstance(values, (list, tuple)):
        raise TypeError(
            f"the column '{name}' of a batch must be a list or a NumPy array, not a {type(values).__name__}"
        )
    if isinstance(values, (list, tuple)) or values.dtype == object:
        return _column(name, list(values), None, False)
    if values.ndim == 1 and values.dtype.kind == "f" and values.itemsize in _MISSING_BITS:
        unsigned = values.copy().view(f"u{values.itemsize}")
        unsigned <<= unsigned.dtype.type(1)  # Arithmetic may change the sign.
        return pa.array(values.copy(), mask=unsigned == unsigned.dtype.type(_MISSING_BITS[values.itemsize] << 1))
    if values.ndim == 1:
        return pa.array(values.copy())
    import numpy as np

    flat = _from_column(name, values.reshape(values.shape[0] * values.shape[1], *values.shape[2:]))
    return pa.ListArray.from_arrays(pa.array(np.arange(len(values) + 1) * values.shape[1], pa.int32()), flat)


def as_table(batch: Any) -> Any:
    """Converts what a function of ``map_batches`` has returned."""
    if isinstance(batch, (pa.Table, pa.RecordBatch)):
        return batch if isinstance(batch, pa.Table) else pa.Table.from_batches([batch])
    if type(batch).__module__.split(".")[0] == "pandas" and type(batch).__name__ == "DataFrame":
        if not any(batch.index.names) and batch.index.dtype.kind not in "iu" and len(batch):
            raise TypeError(
                "a DataFrame has an index without a name, which would be lost: call reset_index(), or name it"
            )
        named = batch.reset_index() if any(batch.index.names) else batch.copy()
        try:
            table = pa.Table.from_pandas(named, preserve_index=False, nthreads=1)
            columns = [
                _with_widest_decimals(column) if str(kind) == "object" else column
                for column, kind in zip(table.columns, named.dtypes)
            ]
            return _doubts.marked(pa.Table.from_arrays(columns, table.schema.names), _doubts.of_values(named.items()))
        except pa.ArrowException as error:
            advise(
                error,
                'a column of a DataFrame needs values of one type, and no maps: convert it, or use format="arrow"',
            )
            raise
    if isinstance(batch, Mapping):
        table = pa.table({name: _from_column(name, values) for name, values in batch.items()})
        return _doubts.marked(table, _doubts.of_values(batch.items()))
    if isinstance(batch, list):
        return table_of(batch)
    if type(batch).__name__ == "DataFrame" and hasattr(batch, "to_arrow"):
        return batch.to_arrow()
    raise TypeError(
        "the function of map_batches must return an Arrow table, a DataFrame, a dict of columns or a list of dicts,"
        f" but returned the {type(batch).__name__} {describe(batch)}"
    )


def as_tables(result: Any) -> list:
    is_several = isinstance(result, Iterator) or (isinstance(result, list) and result and hasattr(result[0], "shape"))
    return [as_table(each) for each in result] if is_several else [as_table(result)]


def to_pandas(table: Any) -> Any:
    """Integers with missing values get the nullable types of pandas, because floats would round large ones."""
    import pandas as pd  # type: ignore

    _versions.check(pd, DefinitionError)
    frame = table.to_pandas(integer_object_nulls=True, ignore_metadata=True, use_threads=False)
    doubts = _doubts.of_tables(table)
    for index, (name, column) in enumerate(zip(table.schema.names, table.columns)):
        if name in doubts:
            guard = _table_values.guard(doubts[name])
            values = [None if text is None else guard(text) for text in column.to_pylist()]
            frame.isetitem(index, pd.Series(values, dtype=object))
        elif column.null_count and pa.types.is_integer(column.type):
            frame.isetitem(
                index, pd.array(column.to_pylist(), str(column.type).replace("ui", "UI").replace("in", "In"))
            )
    return frame


def to_indexed_pandas(table: Any, is_in_order: bool) -> Any:
    """Restores the index that pandas has stored in a file. A range of numbers fits only all its rows, in order."""
    frame, described = to_pandas(table), table.schema.pandas_metadata or {}
    levels = described.get("index_columns", [])
    if levels and all(isinstance(level, str) and level in frame for level in levels):
        names = {column.get("field_name"): column["name"] for column in described["columns"]}
        return frame.set_index(levels).rename_axis([names.get(level, level) for level in levels])
    if is_in_order and len(levels) == 1 and isinstance(levels[0], dict):
        numbers = range(levels[0]["start"], levels[0]["stop"], levels[0]["step"])
        if len(numbers) == len(frame):
            frame.index = numbers
            return frame.rename_axis(levels[0]["name"])
    return frame


class Tables(_calls.Lists):
    """Describes batches that are Arrow tables."""

    arguments: Any = staticmethod(lambda table: (_doubts.checked(table),))
    record: Any = staticmethod(lambda table: table.to_pylist()[0])
    describe: Any = staticmethod(
        lambda table: f"a batch of {len(table):,} rows that starts with {describe(table[:1].to_pylist()[0])}"
    )


class Frames(Tables):
    arguments = staticmethod(lambda table: (to_pandas(table),))


class Arrays(Tables):
    arguments = staticmethod(
        lambda table: ({name: _to_numpy(table[name]) for name in _doubts.checked(table).schema.names},)
    )


def map_batches(
    caller: _calls.Caller, size: int, form: str, are_records: bool, items: Iterator[Any], *sides: Any
) -> Iterator[Any]:
    kind = {"arrow": Tables, "pandas": Frames, "numpy": Arrays}[form]
    has_sent_columns = False
    for batch, tables in caller.results(batches(size, are_records, items), sides, as_tables, kind):
        # Only Arrow keeps the sizes of decimals.
        sizes = (
            {} if form == "arrow" else {each.name: each.type for each in batch.schema if pa.types.is_decimal(each.type)}
        )
        for table in (_with_decimals_of(sizes, table) if sizes else table for table in tables):
            yield from _pieces(table)
            if not len(table) and table.num_columns and not has_sent_columns:  # An empty result has its columns.
                has_sent_columns = True
                yield table


def assembled(tables: list[tuple[int, Any]]) -> Any:
    """Returns one table for all results of `tabulated`."""
    (schema,) = common_types(tables)
    return concatenate(list(retyped(tables, schema))) if schema.names else pa.table({})


def concatenate(tables: list) -> Any:
    filled = [table for table in tables if len(table)] or tables
    is_uniform = all(table.schema.equals(filled[0].schema) for table in filled)
    schema = filled[0].schema if filled and is_uniform else _common_schema(list(column_types(iter(filled))))
    whole = pa.concat_tables([_cast(table, schema, False) for table in filled]) if filled else pa.table({})
    return _doubts.marked(whole, _doubts.of_tables(*filled))
