"""Describes the first records of a data set to a person."""

from __future__ import annotations

import decimal
from typing import Any

from . import _columns

_MAX_CELL_LENGTH = 40


def _as_rows(records: list) -> list[dict]:
    rows = [_columns.as_row(record) for record in records]
    return rows if all(isinstance(row, dict) for row in rows) else [{"value": record} for record in records]


def _cell(value: Any) -> str:
    text = str(value)
    text = text if text.isprintable() else repr(text)[1:-1]
    return text if len(text) <= _MAX_CELL_LENGTH else text[: _MAX_CELL_LENGTH - 3] + "..."


def table(records: list) -> str:
    """Returns the records in aligned columns, with numbers on the right."""
    rows = _as_rows(records)
    columns = []
    for name in dict.fromkeys(name for row in rows for name in row):
        values = [row.get(name) for row in rows]
        cells = [_cell(each) for each in (name, *values)]
        is_number = all(value is None or type(value) in (int, float, decimal.Decimal) for value in values)
        columns.append([(cell.rjust if is_number else cell.ljust)(max(map(len, cells))) for cell in cells])
    return "\n".join("  ".join(line).rstrip() for line in zip(*columns)) or "(no records)"


def types(records: list) -> dict[str, str]:
    """Returns the type of each column. If its values differ, it has their types with bars between them."""
    found: dict[str, set] = {}
    for row in _as_rows(records):
        for name, value in row.items():
            found.setdefault(name, set()).update(() if value is None else [_columns.type_of(value)])
    return {
        name: "double" if kinds == {"long", "double"} else "|".join(sorted(kinds)) or "null"
        for name, kinds in found.items()
    }
