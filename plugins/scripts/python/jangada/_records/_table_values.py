"""The values of a table that a plain type would compare wrongly without a word. Each is written as its base is."""

from __future__ import annotations

import datetime
import functools
import operator
from typing import Any, Callable, Mapping, NoReturn

from .._errors import DefinitionError


class Ambiguous(str):
    """A field of a column that has several readings. It can be copied and parsed, but fails as a value."""

    __slots__ = ("doubt",)
    doubt: str

    def refuse(self, *others: object) -> NoReturn:
        raise DefinitionError(self.doubt)

    __lt__ = __le__ = __gt__ = __ge__ = __hash__ = refuse
    __int__ = __float__ = __neg__ = __abs__ = __round__ = refuse
    __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = __rtruediv__ = refuse

    def __eq__(self, other: object) -> bool:
        """Only the same text and a missing value compare alike in all readings."""
        is_same = str.__eq__(self, other) is True
        if not is_same and other is not None and type(other) is not Ambiguous and other != "":
            self.refuse()
        return is_same

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __add__(self, other: object) -> str:
        return str(self) + other if type(other) is str else self.refuse()

    def __radd__(self, other: object) -> str:
        return other + str(self) if type(other) is str else self.refuse()

    def __reduce__(self) -> tuple[Any, ...]:
        return _ambiguous, (self.doubt, str(self))


def _ambiguous(doubt: str, text: str) -> Ambiguous:
    value = Ambiguous(text)
    value.doubt = doubt
    return value


def guard(doubt: str) -> Callable[[str], Ambiguous]:
    """Returns a function that guards the texts of a column."""
    return functools.partial(_ambiguous, doubt)


def _comparison(compare: Callable[[Any, Any], Any]) -> Callable[[Any, Any], Any]:
    def method(self: Any, other: Any) -> Any:
        return compare(self.text if isinstance(other, str) else self.plain, other)

    return method


class _InDirectory:
    """The value of a ``key=value`` directory, which also compares with the text of that directory."""

    text: str
    plain: Any

    __eq__, __ne__, __lt__, __le__, __gt__, __ge__ = map(
        _comparison, (operator.eq, operator.ne, operator.lt, operator.le, operator.gt, operator.ge)
    )

    def __hash__(self) -> int:
        return hash(self.plain)

    def __repr__(self) -> str:
        return repr(self.plain)

    def __reduce_ex__(self, protocol: object) -> tuple[Any, ...]:
        return _in_directory, (self.text, self.plain)


class DirectoryDate(_InDirectory, datetime.date):
    def __new__(cls, *fields: Any, **named: Any) -> Any:
        """Arithmetic and ``replace`` call this, and their results are in no directory."""
        return datetime.date(*fields, **named)

    def replace(self, *fields: Any, **named: Any) -> Any:
        return self.plain.replace(*fields, **named)


class DirectoryNumber(_InDirectory, int):
    pass


def _in_directory(text: str, plain: Any) -> Any:
    value: Any = (
        int.__new__(DirectoryNumber, plain)
        if isinstance(plain, int)
        else datetime.date.__new__(DirectoryDate, plain.year, plain.month, plain.day)
    )
    value.text, value.plain = text, plain
    return value


#: The class that a value of each of these classes is written as.
BASES: Mapping[type, type] = {Ambiguous: str, DirectoryDate: datetime.date, DirectoryNumber: int}


def base_of(value: Any) -> type:
    """Returns the class that a value is written as."""
    kind = type(value)
    return BASES.get(kind, kind)


def _replaced(constant: Any, value: Any) -> Any:
    return constant if type(value) is type(constant.plain) and value == constant.plain else value


def wrappers(columns: list[dict[str, Any]]) -> dict[str, Callable[[Any], Any]]:
    """Returns a function for each column of a description whose values need one of these classes."""
    result: dict[str, Callable[[Any], Any]] = {}
    for column in columns:
        if column["doubt"]:
            result[column["name"]] = guard(column["doubt"])
        elif "directory" in column:
            constant = _in_directory(column["directory"], column["value"])
            result[column["name"]] = functools.partial(_replaced, constant)
    return result


def wrapped(row: dict[str, Any], functions: Mapping[str, Callable[[Any], Any]]) -> dict[str, Any]:
    """Applies the result of `wrappers` to a row that has just been read."""
    for name, function in functions.items():
        if row.get(name) is not None:
            row[name] = function(row[name])
    return row
