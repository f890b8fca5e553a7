"""Carries the guard of an ambiguous column through Arrow tables, as metadata of its field that never reaches a file."""

from __future__ import annotations

from typing import Any, Iterable, Mapping

from .._errors import DefinitionError
from .._records import _table_values

_KEY = b"jangada.doubt"


def of_values(columns: Iterable[tuple[Any, Any]]) -> dict[str, str]:
    """Returns the message of each column that has a guarded value. Only lists and arrays of objects can."""
    return {
        str(name): next(value.doubt for value in values if type(value) is _table_values.Ambiguous)
        for name, values in columns
        if (isinstance(values, (list, tuple)) or str(getattr(values, "dtype", "")) == "object")
        and _table_values.Ambiguous in set(map(type, values))
    }


def of_tables(*tables: Any) -> dict[str, str]:
    """Returns the message of each column that `marked` has marked in one of some tables."""
    fields = (field for table in tables for field in table.schema)
    return {field.name: field.metadata[_KEY].decode() for field in fields if _KEY in (field.metadata or ())}


def marked(table: Any, doubts: Mapping[str, str]) -> Any:
    """Marks the columns that have a message, unless they have been converted from text."""
    for index, field in enumerate(table.schema if doubts else ()):
        if field.name in doubts and "string" in str(field.type):
            table = table.set_column(index, field.with_metadata({_KEY: doubts[field.name]}), table.column(index))
    return table


def unmarked(table: Any) -> Any:
    for index, field in enumerate(table.schema):
        if _KEY in (field.metadata or ()):
            table = table.set_column(index, field.remove_metadata(), table.column(index))
    return table


def checked(table: Any) -> Any:
    """Returns a table for the user's code, unless it has an ambiguous column."""
    for doubt in of_tables(table).values():
        raise DefinitionError(
            f"{doubt}. Arrow and NumPy would treat it as plain text, so choose one of these, or leave the column out"
        )
    return table
