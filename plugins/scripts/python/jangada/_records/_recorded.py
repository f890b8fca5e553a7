"""Records the types of the values in CSV and JSON rows, so that a later job reads the same types.

docs/internals/formats/output.md describes the entries, and the engine's class RecordedTypes has the same limits.
"""

from __future__ import annotations

import dataclasses
import datetime
import decimal
import re
from typing import Any, Mapping

from . import _table_values

_MAX_ENTRIES = 2_000
_MAX_PATH_LENGTH = 250
_MAX_DEPTH = 9
_MAX_DIGITS = 38
_LONG = 1 << 63
#: The number of combinations of names and classes that are remembered.
_MAX_LAYOUTS = 10_000
_ESCAPED = re.compile(r"[^!-~]|[/*%]")

#: The classes that alone decide the type of their values. A missing value has none.
_PLAIN = {
    type(None): "",
    str: "string",
    float: "double",
    bool: "boolean",
    bytes: "bytes",
    bytearray: "bytes",
    datetime.date: "date",
    datetime.time: "time",
    _table_values.Ambiguous: "string",
    _table_values.DirectoryDate: "date",
    _table_values.DirectoryNumber: "long",
}


def _escape(match: re.Match) -> str:
    return "%" + match[0].encode("utf-16-be", "surrogatepass").hex("%", 2)


def _name_of(value: Any) -> str:
    """Returns the type of a single value whose class is not plain."""
    if type(value).__name__ in ("NaTType", "NAType"):
        return ""
    if isinstance(value, datetime.datetime):
        return "date_time" if value.utcoffset() is None else "instant"
    if type(value) is int:
        return "long" if -_LONG <= value < _LONG else "integer" if abs(value) < 10**_MAX_DIGITS else "other"
    if type(value).__module__ == "numpy" and value.shape == () and value.dtype.kind in "biufU":
        return _PLAIN.get(type(value.item())) or ("other" if value.dtype.kind == "f" else _name_of(value.item()))
    return "other"


class RecordedTypes:
    """The types in the rows of one task."""

    def __init__(self) -> None:
        self._known: set[str] = set()
        #: Entries from this one on cannot be among the first of the table.
        self._limit = "~"
        #: For each place with its names and classes, the members whose values must be examined.
        self._layouts: dict[tuple, list[tuple[Any, str]]] = {}
        #: The entries that `take` has not returned yet.
        self.new: list[str] = []

    def add(self, row: Any) -> None:
        """Examines a row. A record without named members has no columns."""
        if isinstance(row, dict):
            self._add_members(1, "", row)
        elif dataclasses.is_dataclass(row):
            self._add_members(1, "", {each.name: getattr(row, each.name) for each in dataclasses.fields(row)})

    def add_columns(self, columns: Mapping[Any, list]) -> None:
        """Examines the values of some rows, by the names of their columns."""
        for name, values in columns.items():
            self._add_elements(1, "/" + _ESCAPED.sub(_escape, str(name)), values)

    def add_csv_layout(self, separator: str) -> None:
        """Records the layout of a CSV file, so that a reader need not guess it."""
        self._record(0, "", f"separator {ord(separator)}")
        self._record(0, "", "header true")

    def take(self) -> bytes:
        """Returns the new entries, each after a line feed."""
        taken, self.new = self.new, []
        return "".join(["\n" + entry for entry in taken]).encode()

    def _record(self, depth: int, path: str, name: str) -> None:
        entry = f"{depth}{path} {name}"
        if name and entry not in self._known and entry < self._limit and len(path) < _MAX_PATH_LENGTH:
            self._known.add(entry)
            self.new.append(entry)
            if len(self._known) > 2 * _MAX_ENTRIES:
                *first, self._limit = sorted(self._known)[: _MAX_ENTRIES + 1]
                self._known = set(first)

    def _add_members(self, depth: int, path: str, members: dict) -> None:
        layout = (path, *members, *map(type, members.values()))
        others = self._layouts.get(layout)
        if others is None:
            others = []
            for name, value in members.items():
                place = path + "/" + _ESCAPED.sub(_escape, str(name))
                if type(value) in _PLAIN:
                    self._record(depth, place, _PLAIN[type(value)])
                else:
                    self._record(depth, place, "long" if type(value) is int else "")
                    others.append((name, place))
            if len(self._layouts) == _MAX_LAYOUTS:
                self._layouts.clear()
            self._layouts[layout] = others
        for name, place in others:
            value = members[name]
            if type(value) is not int or not -_LONG <= value < _LONG:
                self._add_value(depth, place, value)

    def _add_value(self, depth: int, path: str, value: Any) -> None:
        if dataclasses.is_dataclass(value):
            value = {each.name: getattr(value, each.name) for each in dataclasses.fields(value)}
        if isinstance(value, dict):
            self._record(depth, path, "record")
            if depth < _MAX_DEPTH:
                self._add_members(depth + 1, path, value)
        elif isinstance(value, (list, tuple)):
            self._record(depth, path, "list")
            if depth < _MAX_DEPTH:
                self._add_elements(depth + 1, path + "/*", value)
        elif isinstance(value, decimal.Decimal) and value.is_finite():
            self._record(depth, path, "decimal")
            for fact, count in (("digits", value.adjusted() + 1), ("scale", -int(value.as_tuple().exponent))):
                self._record(depth, path, f"{fact} {max(0, min(_MAX_DIGITS + 1, count))}")
        else:
            self._record(depth, path, _name_of(value))

    def _add_elements(self, depth: int, path: str, elements: Any) -> None:
        for kind in set(map(type, elements)):
            if kind in _PLAIN:
                self._record(depth, path, _PLAIN[kind])
            elif kind is int:
                numbers = [each for each in elements if type(each) is int]
                for name in ("long", _name_of(min(numbers)), _name_of(max(numbers))):
                    self._record(depth, path, name)
            else:
                for element in elements:
                    if type(element) is kind:
                        self._add_value(depth, path, element)
