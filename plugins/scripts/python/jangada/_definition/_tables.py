"""Adds the nodes that write tables and named data sets."""

from __future__ import annotations

import base64
import datetime
import decimal
import functools
import importlib.util
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Sequence

from .._errors import DefinitionError, describe
from .._operators._functions import Function
from .._records import _columns, _text, _values
from ._plan import Node

_TRUTHS = {"true": True, "false": False, "1": True, "0": False}


class Origin(NamedTuple):
    """The Parquet files from which the rows of a data set come.

    Attributes:
        schemas: For each source, a node whose records are the Arrow schemas of its files.
        is_unchanged: Whether each record is a row of these files.
    """

    schemas: tuple = ()
    is_unchanged: bool = False

    def changed(self, *others: Origin) -> Origin:
        return Origin(tuple(dict.fromkeys(sum((each.schemas for each in others), self.schemas))), False)


def uses_pyarrow(wanted: bool | None) -> bool:
    is_installed = importlib.util.find_spec("pyarrow") is not None
    if wanted and not is_installed:
        raise DefinitionError("this needs pyarrow, which is not installed: install it with pip install pyarrow")
    return is_installed if wanted is None else wanted


def parser_of(kind: Any) -> Callable[[str], Any]:
    """Returns the function that converts the text of a CSV column. ``bool("false")`` would be True."""
    if kind in (datetime.date, datetime.time, datetime.datetime):
        return kind.fromisoformat
    if not callable(kind):
        raise DefinitionError(f"types needs a type or a function for each column, not {describe(kind)}")
    return (lambda text: _TRUTHS[text.lower()]) if kind is bool else kind


def selected(columns: list[str], row: dict) -> dict:
    for name in columns:
        if name not in row:
            raise DefinitionError(f"the table has no column '{name}': its columns are {describe(list(row))}")
    return {name: row[name] for name in columns}


def stored_key(key: Any) -> Any:
    """Returns the JSON value of a key of a named data set, which is the same for equal keys."""
    if isinstance(key, tuple):
        return [stored_key(item) for item in key]
    return int(key) if isinstance(key, (float, decimal.Decimal)) and key == key and key % 1 == 0 else key


def _key(stored: Any) -> Any:
    return tuple([_key(item) for item in stored]) if type(stored) is list else stored


def loaded(pairs: Iterator[bytes]) -> Iterator[tuple]:
    for key, value in map(_values.split, pairs):
        yield _key(_text.loads(key)), _text.loads(value)


def _check_json(value: Any) -> Any:
    """Refuses a value that would come back from JSON with another type. A tuple may become a list."""
    if isinstance(value, (list, tuple, dict)):
        for item in value.items() if isinstance(value, dict) else value:
            _check_json(item)
    if not isinstance(value, (list, tuple, dict, *_values.SCALARS)) or (
        isinstance(value, dict) and set(map(type, value)) - {str}
    ):
        raise TypeError(
            f"JSON would change the {type(value).__name__} {describe(value)}: give its type to save, or convert it"
        )
    return value


def saver(key: Any, value: Any) -> Callable[[tuple], bytes]:
    def pack(pair: tuple) -> bytes:
        stored = _check_json(stored_key(pair[0])) if key in (None, "json") else _columns.typed(pair[0], key, "key")
        content = _check_json(pair[1]) if value in (None, "json") else _columns.typed(pair[1], value)
        return _values.joined(_text.dumps(stored), _text.dumps(content))

    return pack


def write_rows(
    rows: Any, kind: str, schema: Any, partition_by: list[str], **options: Any
) -> Callable[[str | None], Node]:
    """Prepares a table that the engine encodes, and returns the function that adds its sink."""
    columns = _columns.declared(schema)
    if not isinstance(columns, Mapping) or not columns:
        alternative = ", or pyarrow to find them" if kind == "parquet" else ""
        raise DefinitionError(
            f'write_{kind} needs the type of each column, as in schema={{"word": str, "count": int}}{alternative}'
        )
    decimals = []
    for name, column in columns.items():
        sizes = set(_columns.DECIMAL.findall(f"({_columns.schema_of(column)})"))
        if len(sizes) > 1 or (("", "") in sizes and kind != "csv" and name not in partition_by):
            raise DefinitionError(
                f'the decimals in the column {name!r} need one size: give their type as "decimal(18,2)",'
                " which has 18 digits, of which 2 follow the point"
            )
        decimals += [[name, int(precision), int(scale)] for precision, scale in sizes if precision]
    text = _columns.DECIMAL.sub("decimal", _columns.record_schema(columns, "optional({})"))
    return rows._sink(
        kind,
        lambda record: _text.dumps(_columns.typed(record, columns)),
        schema=text,
        partition_by=partition_by,
        decimals=decimals,
        **options,
    )


def write_with_pyarrow(
    rows: Any, schema: Any, partition_by: list[str], compression: str
) -> Callable[[str | None], Node]:
    """Prepares Parquet files that pyarrow encodes in the tasks, and returns the function that adds their sink."""
    from .._operators import _arrow

    job = rows._job
    write = functools.partial(_arrow.write_groups if partition_by else _arrow.write, _arrow.codec(compression))
    tables = job._call(*conformed(rows, schema))
    if partition_by:
        parts = job._call(
            tables, Function(functools.partial(_arrow.partition, partition_by), _values.pack_pair), "pairs"
        )
        tables = job._add("group", parts, form="groups")
    pieces = job._call(tables, Function(write, bytes), "bytes")
    empty = base64.b64encode(_arrow.empty_file(schema)).decode()
    return lambda output: job._add(
        "write", pieces, format="parquet-pieces", output=output, empty=empty, directories=bool(partition_by)
    )


def conformed(rows: Any, schema: Any) -> tuple[Node, Function, str, Sequence[Node]]:
    """Returns the arguments of a call whose records are Arrow tables with one schema in the whole job."""
    from .._operators import _arrow

    job, origin = rows._job, rows._origin
    source = rows._batches or rows._node
    if schema is not None:
        return (
            source,
            Function(functools.partial(_arrow.conform, rows._batches is None, True, schema), _values.pack),
            "records",
            (),
        )
    if rows._batches and not origin.is_unchanged:
        return source, Function(_arrow.agree, _values.pack, uses_store=True), "records", ()
    stored = (
        [job._add("collect", functools.reduce(lambda *both: job._add("union", *both), origin.schemas))]
        if origin.schemas
        else []
    )
    found = stored
    if not origin.is_unchanged:
        inferred = job._call(
            source, Function(_arrow.infer, _values.pack, (_arrow.unpacked,) * len(stored)), sides=stored
        )
        found = [job._add("collect", inferred)]
    stage = functools.partial(_arrow.conform_to_side, rows._batches is None)
    return source, Function(stage, _values.pack, (_arrow.unified,)), "records", found
