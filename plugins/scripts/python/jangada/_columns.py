"""Turns the declared types of columns into schemas, and converts values to those types."""

from __future__ import annotations

import datetime
import decimal
import re
from typing import Any, Mapping

from . import _values
from ._errors import DefinitionError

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
#: What a column accepts besides its own type. The strings are those that reading a table gives.
_OTHER_FORMS: dict[type, tuple] = {
    float: (int, str),
    bytes: (str,),
    decimal.Decimal: (str, int, float),
    datetime.date: (str,),
    datetime.datetime: (str,),
}


def schema_of(kind: Any) -> str:
    if isinstance(kind, str):
        return kind
    if isinstance(kind, Mapping):
        return record_schema(kind, "{}")
    if isinstance(kind, list) and len(kind) == 1:
        return f"list({schema_of(kind[0])})"
    if isinstance(kind, type) and kind in _SCHEMAS:
        return _SCHEMAS[kind]
    raise DefinitionError(f"{kind!r} is not a type that can be stored: use str, int, float, bool, [TYPE] or {{NAME: TYPE}}")


def record_schema(columns: Mapping[str, Any], wrapper: str) -> str:
    fields = []
    for name, kind in columns.items():
        if not isinstance(name, str) or not name or set(name) & set("(),:"):
            raise DefinitionError(f"{name!r} cannot be the name of a column: leave out parentheses, commas and colons")
        schema = schema_of(kind)
        fields.append(f"{name}:{schema if schema.startswith('optional(') else wrapper.format(schema)}")
    return f"record({','.join(fields)})"


def typed(value: Any, kind: Any, column: str = "value") -> Any:
    """Converts a value to JSON for a declared type. The engine would drop a member that the type does not have."""
    if isinstance(kind, Mapping) and value is not None:
        if hasattr(value, "_asdict"):
            value = value._asdict()
        elif isinstance(value, (tuple, list)) and len(value) == len(kind):
            value = dict(zip(kind, value))
        if not isinstance(value, dict) or value.keys() != kind.keys():
            raise ValueError(f"{_values.describe(value)} does not have exactly the columns {list(kind)}")
        return {name: typed(item, kind[name], name) for name, item in value.items()}
    if isinstance(kind, list) and isinstance(value, (tuple, list)):
        return [typed(item, kind[0], column) for item in value]
    if value is not None and isinstance(kind, type):
        if kind is datetime.datetime and getattr(value, "tzinfo", None) is not None:
            raise TypeError(f'{column!r} has a time zone, which the type datetime cannot store: declare it as "instant"')
        if type(value) is not kind and type(value) not in _OTHER_FORMS.get(kind, ()):
            raise TypeError(
                f"{column!r} is declared as {kind.__name__}, but is the {type(value).__name__} {_values.describe(value)}"
            )
    return _values.export(value, allows_text_forms=True)
