"""Turns the declared types of columns into schemas, and converts values to those types."""

from __future__ import annotations

import dataclasses
import datetime
import decimal
import math
import re
import types
import typing
from typing import Any, Mapping

from .._errors import DefinitionError, describe
from ._table_values import base_of

_SCHEMAS = {
    str: "string",
    int: "long",
    float: "double",
    bool: "boolean",
    bytes: "bytes",
    decimal.Decimal: "decimal",
    datetime.date: "date",
    datetime.datetime: "date_time",
}
#: A decimal in the text of a schema, and its optional precision and scale.
DECIMAL = re.compile(r"(?<=[(:,])decimal(?:\((\d+), ?(\d+)\))?(?=[,)])")
#: What a column accepts besides its own type. The strings are those of CSV and JSON files.
_OTHER_FORMS: dict[type, tuple] = {
    float: (int,),
    decimal.Decimal: (str, int, float),
    datetime.date: (str,),
    datetime.datetime: (str,),
}


def type_of(value: Any) -> str:
    """Returns the name that the engine has for the type of a value, or else the name of its class."""
    if isinstance(value, datetime.datetime):
        return "date_time" if value.utcoffset() is None else "instant"
    if type(value).__module__ == "numpy" and value.shape == ():
        value = value.item()
    if type(value) is int and value.bit_length() > 63:
        return "decimal(38,0)"
    return {**_SCHEMAS, datetime.time: "time"}.get(base_of(value), type(value).__name__.lower())


def declared(kind: Any) -> Any:
    """Turns annotations and the classes of records into plain types, lists and dicts."""
    origin, arguments = typing.get_origin(kind), [each for each in typing.get_args(kind) if each is not type(None)]
    if origin is typing.Annotated:
        return next((each for each in arguments[1:] if isinstance(each, str)), None) or declared(arguments[0])
    if origin in (typing.Union, getattr(types, "UnionType", typing.Union), list) and len(arguments) == 1:
        return [declared(arguments[0])] if origin is list else declared(arguments[0])
    if (
        isinstance(kind, type)
        and (dataclasses.is_dataclass(kind) or issubclass(kind, (tuple, dict)))
        and kind not in (tuple, dict)
    ):
        hints = typing.get_type_hints(kind, include_extras=True)
        kind = (
            {each.name: hints[each.name] for each in dataclasses.fields(kind)}
            if dataclasses.is_dataclass(kind)
            else hints
        )
    if isinstance(kind, Mapping):
        return {name: declared(each) for name, each in kind.items()}
    return [declared(each) for each in kind] if isinstance(kind, list) else kind


def as_row(record: Any, names: Any = None) -> Any:
    """Returns a record as a dict if it has named fields, or is a tuple with a value for each name."""
    if isinstance(record, dict):
        return record
    if hasattr(record, "_asdict"):
        return record._asdict()
    if dataclasses.is_dataclass(record):
        return {each.name: getattr(record, each.name) for each in dataclasses.fields(record)}
    if names is not None and isinstance(record, (tuple, list)) and len(record) == len(names):
        return dict(zip(names, record))
    return record


def schema_of(kind: Any) -> str:
    if isinstance(kind, str):
        return kind
    if isinstance(kind, Mapping):
        return record_schema(kind, "{}")
    if isinstance(kind, list) and len(kind) == 1:
        return f"list({schema_of(kind[0])})"
    if isinstance(kind, type) and kind in _SCHEMAS:
        return _SCHEMAS[kind]
    raise DefinitionError(
        f"{kind!r} is not a type that can be stored: use str, int, float, bool, [TYPE] or {{NAME: TYPE}}"
    )


def record_schema(columns: Mapping[str, Any], wrapper: str) -> str:
    fields = []
    for name, kind in columns.items():
        if not isinstance(name, str) or not name or set(name) & set("(),:"):
            raise DefinitionError(f"{name!r} cannot be the name of a column: leave out parentheses, commas and colons")
        schema = schema_of(kind)
        fields.append(f"{name}:{schema if schema.startswith('optional(') else wrapper.format(schema)}")
    return f"record({','.join(fields)})"


def typed(value: Any, kind: Any, column: str = "value") -> Any:
    """Checks a value against its declared type, and prepares it for JSON.

    The engine would drop a member that the type does not have.
    """
    if type(value).__module__ == "numpy":
        value = value.tolist()
    if isinstance(kind, Mapping) and value is not None:
        value = as_row(value, kind)
        if not isinstance(value, dict) or value.keys() != kind.keys():
            raise ValueError(f"{describe(value)} does not have exactly the columns {list(kind)}")
        return {name: typed(item, kind[name], name) for name, item in value.items()}
    if isinstance(kind, list) and isinstance(value, (tuple, list)):
        return [typed(item, kind[0], column) for item in value]
    if value is not None and isinstance(kind, type):
        if kind is datetime.datetime and getattr(value, "tzinfo", None) is not None:
            raise TypeError(
                f'{column!r} has a time zone, which the type datetime cannot store: declare it as "instant"'
            )
        if base_of(value) is not kind and base_of(value) not in _OTHER_FORMS.get(kind, ()):
            raise TypeError(
                f"{column!r} is declared as {kind.__name__}, but is the {type(value).__name__} {describe(value)}"
            )
    if type(value) is float and not math.isfinite(value):
        return "NaN" if value != value else "Infinity" if value > 0 else "-Infinity"
    return value
