"""Adds the nodes that write tables and named data sets."""

from __future__ import annotations

import base64
import contextlib
import datetime
import decimal
import functools
import importlib.util
import json
import os
import uuid
from typing import Any, Callable, Iterator, Mapping, NamedTuple, Sequence

from .._errors import DefinitionError, JobFailed, describe
from .._operators import _lines
from .._operators._functions import Function
from .._records import _columns, _text, _values
from ._plan import Node

#: The engine converts to these types. It has no type for both times with and without a zone.
_TYPE_NAMES = {
    str: "string",
    int: "long",
    float: "double",
    bool: "boolean",
    bytes: "bytes",
    decimal.Decimal: "decimal",
    datetime.date: "date",
    datetime.time: "time",
}
#: What users of pandas, DuckDB and Spark try first.
_OTHER_NAMES = {
    **dict.fromkeys(("sep", "delim", "delimiter"), "separator"),
    **dict.fromkeys(("dtype", "dtypes", "converters", "parse_dates", "schema"), "types"),
    **dict.fromkeys(("na_values", "nullstr"), "nulls"),
    **dict.fromkeys(("skiprows", "skip"), "skip_lines"),
    **dict.fromkeys(("ignore_errors", "on_bad_lines"), 'on_error="skip"'),
    **dict.fromkeys(("include_paths", "filename"), "file_column"),
    **dict.fromkeys(("date_format", "dateformat"), "patterns"),
    "skipfooter": 'total_row="skip"',
    "skipinitialspace": "trim_spaces",
    "skip_blank_lines": "empty_rows",
    "names": "columns",
    "comment": "comments",
    "decimal": "decimal_comma=True",
    "nrows": "limit(n)",
    "usecols": "map, after reading",
    "lines": "no option: both layouts are read",
    "union_by_name": "allow_missing_columns",
}


def advice_for(option: str) -> str | None:
    return _OTHER_NAMES.get(option)


def option_text(value: Any) -> str:
    """Returns an option as the engine takes it. A list or a dict is JSON."""
    if isinstance(value, Mapping):
        names = {**_TYPE_NAMES, datetime.datetime: "date_time"}
        return json.dumps({column: names.get(kind, kind) for column, kind in value.items()}, default=str)
    if isinstance(value, (list, tuple, set)):
        return json.dumps(sorted(value) if isinstance(value, set) else list(value))
    return str(value).lower() if isinstance(value, bool) else str(value)


def table_options(options: Mapping[str, Any]) -> tuple[dict[str, str], dict[str, Callable[[str], Any]]]:
    """Returns the options for the engine, and the functions that convert the text of some columns afterwards."""
    given = {name: value for name, value in options.items() if name not in ("on_error", "max_errors")}
    if "header" in given and type(given["header"]) is not bool:
        if given["header"] not in (None, 0):
            raise DefinitionError("header must be True or False: for lines before it, use skip_lines")
        given["header"] = given["header"] == 0  # As in pandas.
    for name in ("nulls", "patterns", "columns"):
        if isinstance(given.get(name), str):
            given[name] = [given[name]]
    types = given.pop("types", None) or {}
    if types is str:
        types, given["detect_types"] = {}, False
    if not isinstance(types, Mapping):
        raise DefinitionError(f'types needs a dict such as {{"zip": str}}, or str for all, not {describe(types)}')
    converters = {}
    for name, kind in types.items():
        if kind is datetime.datetime and not given.get("patterns"):
            converters[name] = _text.parse_date_time
        elif not isinstance(kind, str) and not callable(kind):
            raise DefinitionError(f"types needs a type or a function for each column, not {describe(kind)}")
        elif not isinstance(kind, str) and kind not in (*_TYPE_NAMES, datetime.datetime):
            converters[name] = kind
    given["types"] = {name: str if name in converters else kind for name, kind in types.items()}
    return {name: option_text(value) for name, value in given.items() if value not in (None, {}, [], ())}, converters


def literal(value: Any) -> str:
    """Returns the value of a parameter as SQL."""
    if type(value).__module__ == "numpy":
        value = value.tolist()
    if value is None or isinstance(value, (bool, int)):
        return "NULL" if value is None else str(value)
    if isinstance(value, decimal.Decimal) and value.is_finite():
        return f"{value:f}"
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(map(literal, value))}]"
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{literal(str(name))}: {literal(each)}" for name, each in value.items()) + "}"
    if isinstance(value, bytes):
        return f"unhex('{value.hex()}')"
    if isinstance(value, datetime.timedelta):
        return f"to_microseconds({value // datetime.timedelta(microseconds=1)})"
    casts = {"double": "DOUBLE", "date": "DATE", "time": "TIME", "date_time": "TIMESTAMP", "instant": "TIMESTAMPTZ"}
    cast = "DOUBLE" if isinstance(value, float) else casts.get(_columns.type_of(value))
    if cast is None and not isinstance(value, (str, os.PathLike, uuid.UUID)):
        raise DefinitionError(f"a parameter cannot be the {type(value).__name__} {describe(value)}: convert it")
    return "'" + str(value).replace("'", "''") + "'" + (f"::{cast}" if cast else "")


class Origin(NamedTuple):
    """The tables from which the rows of a data set come.

    Attributes:
        schemas: For each source, a node whose records are the Arrow schemas of its Parquet files, or dicts with the
            name of each column's type.
        is_unchanged: Whether each record is a row of files that have Arrow schemas.
        keeps_columns: Whether each record is a row of these tables.
    """

    schemas: tuple = ()
    is_unchanged: bool = False
    keeps_columns: bool = False

    def changed(self, *others: Origin) -> Origin:
        return Origin(tuple(dict.fromkeys(sum((each.schemas for each in others), self.schemas))))

    def united(self, other: Origin) -> Origin:
        return self.changed(other)._replace(
            is_unchanged=self.is_unchanged and other.is_unchanged,
            keeps_columns=self.keeps_columns and other.keeps_columns,
        )

    def collected(self, job: Any) -> list[Node]:
        """Returns a node that broadcasts all schemas, if there are any."""
        if not self.schemas:
            return []
        return [job._add("collect", functools.reduce(lambda *both: job._add("union", *both), self.schemas))]


def uses_pyarrow(wanted: bool | None) -> bool:
    is_installed = importlib.util.find_spec("pyarrow") is not None
    if wanted and not is_installed:
        raise DefinitionError("this needs pyarrow, which is not installed: install it with pip install pyarrow")
    return is_installed if wanted is None else wanted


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


def is_external(output: object) -> bool:
    """Returns whether an output is a table of Iceberg or PostgreSQL, which knows its partitions itself."""
    return isinstance(output, str) and output.startswith(("iceberg://", "postgresql://", "postgres://"))


def replacing(
    sink: Callable[[str | None], Node],
    partition_by: list[str],
    partitions: bool | str | Sequence[str],
    is_table: bool = False,
) -> Callable[[str | None], Node]:
    """Returns a sink that replaces only some partitions, as the option ``replace_partitions`` says."""
    if partitions is False:
        return sink
    named = [] if partitions is True else [partitions] if isinstance(partitions, str) else partitions
    if not isinstance(named, (list, tuple)) or not all(isinstance(each, str) for each in named):
        raise DefinitionError(
            f'replace_partitions takes True, or directories such as ["day=2026-03-03"], not {describe(partitions)}'
        )
    if not named and partitions is not True:
        raise DefinitionError("replace_partitions names no partition: pass True to replace those that get rows")
    if not partition_by and not is_table:
        raise DefinitionError("only a partitioned table has partitions to replace: add partition_by")

    def add(output: str | None) -> Node:
        node = sink(output)
        node.members.update(replaced=list(named), partition_by=partition_by)
        return node

    return add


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
    rows: Any, schema: Any, partition_by: list[str], compression: str, is_table: bool = False
) -> Callable[[str | None], Node]:
    """Prepares Parquet files that pyarrow encodes in the tasks, and returns the function that adds their sink."""
    from .._operators import _arrow

    job = rows._job
    if is_table:  # The engine decodes the rows again, and encodes them as the table wants.
        encode = Function(functools.partial(_arrow.write, "none"), bytes)
        encoded = job._call(job._call(*conformed(rows, schema)), encode)
        return lambda output: job._add(
            "write", encoded, format="pieces", table=True, output=output, partition_by=partition_by
        )
    write = functools.partial(_arrow.write_groups if partition_by else _arrow.write, _arrow.codec(compression))
    tables = job._call(*conformed(rows, schema))
    if partition_by:
        parts = job._call(
            tables, Function(functools.partial(_arrow.partition, partition_by), _values.pack_pair), "pairs"
        )
        tables = job._add("group", parts, form="groups")
    pieces = job._call(tables, Function(write, bytes), "bytes")
    empty = "" if schema is None else base64.b64encode(_arrow.empty_file(schema)).decode()
    return lambda output: job._add(
        "write",
        pieces,
        format="pieces",
        extension=".parquet",
        output=output,
        empty=empty,
        directories=bool(partition_by),
    )


def write_lines(
    rows: Any, separator: str | None, partition_by: list[str], spreadsheet: bool = False
) -> Callable[[str | None], Node]:
    """Prepares CSV files without a declared schema, or with no separator partitioned JSON files."""
    job, source = rows._job, rows._node
    if separator is not None and (len(separator) != 1 or separator in '"\r\n\0' or not separator.isascii()):
        raise DefinitionError(
            f"{describe(separator)} cannot separate fields: use one ASCII character other than a quote"
        )
    style = _lines.Style(separator or "", spreadsheet)
    if not partition_by:
        source = job._call(source, Function(_lines.packed_batches, bytes))
    positions = Function(_lines.positions_in_rows if partition_by else _lines.positions, _values.pack)
    sides = [] if separator is None else [job._add("collect", job._call(source, positions))]
    write: Any = functools.partial(_lines.write_csv, style)
    if partition_by:
        keyed = Function(functools.partial(_lines.partition, partition_by), _values.pack_pair)
        source = job._add("group", job._call(source, keyed, "pairs"), form="groups")
        write = functools.partial(_lines.write_csv_groups, style, partition_by) if sides else _lines.write_json_groups
    elif rows._origin.keeps_columns:
        sides += rows._origin.collected(job)
    converters = (_lines.columns_of, _lines.stored_columns)[: len(sides)]
    pieces = job._call(source, Function(write, bytes, converters, runs_empty=len(sides) > 1), "bytes", sides)
    extension = ".json" if separator is None else ".tsv.csv" if separator == "\t" else ".csv"
    return lambda output: job._add(
        "write", pieces, format="pieces", extension=extension, output=output, empty="", directories=bool(partition_by)
    )


def copy(rows: Any, output: dict) -> None:
    """Writes the output that the COPY of a query describes."""
    codec = {"uncompressed": "none"}.get(output["compression"], output["compression"])
    options = {"partition_by": output["partitions"], "overwrite": output["overwrites"]}
    if output["replaces"]:
        options["replace_partitions"] = output["replaced"] or True
    if codec and (codec != "none" or output["format"] == "parquet"):
        options["compression"] = codec
    if output["format"] == "csv":
        options.update(separator=output["separator"], spreadsheet=output["spreadsheet"])
    if output["format"] == "json":
        from .._operators import _arrow

        rows = rows.map(functools.partial(_arrow.with_objects, _arrow.pa.struct(rows.limit(0).to_arrow().schema)))
    getattr(rows, f"write_{output['format']}")(output["path"], **options)


def known_columns(name: str, schema: Any, types: Callable[[], dict[str, str]] | None) -> dict[str, str]:
    """Returns an empty file with the columns of a query's table, by its name, if they are known without its rows.

    The engine then finds a mistake in the query before it computes the table.
    """
    from .._operators import _arrow

    if schema is None and types is not None:
        with contextlib.suppress(DefinitionError, JobFailed):  # Only a session can ask, and the job reports the rest.
            columns = {column: _arrow.named_type(kind) for column, kind in types().items()}
            schema = (
                _arrow.pa.schema(columns) if columns and all(each is not None for each in columns.values()) else None
            )
    return {} if schema is None else {name: base64.b64encode(_arrow.empty_file(schema)).decode()}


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
    batches = None if origin.is_unchanged else rows._as_batches(True)
    if batches:
        seen = job._add("collect", job._call(batches, Function(_arrow.column_types, _values.pack)))
        cast = functools.partial(_arrow.conform_to_side, False)
        return batches, Function(cast, _values.pack, (_arrow.unified_columns,)), "records", [seen]
    stored = origin.collected(job)
    stage: Any = functools.partial(_arrow.conform_to_side, rows._batches is None)
    found = stored
    if not origin.is_unchanged:
        tabulate = Function(_arrow.tabulated, _values.pack, (_arrow.stored_schemas,) * len(stored))
        source, stage = job._call(source, tabulate, sides=stored), _arrow.retyped
        inferred = job._call(source, Function(_arrow.common_types, _values.pack))
        found = [job._add("collect", inferred), *(stored if origin.keeps_columns else ())]
    converters = (_arrow.unified, _arrow.stored_schemas)[: len(found)]
    return source, Function(stage, _values.pack, converters, runs_empty=len(found) > 1), "records", found
