"""The aggregates of ``aggregate``. An accumulator is None until it has seen a value."""

from __future__ import annotations

import decimal
import math
from typing import Any, Callable, Generic, TypeVar

from .._errors import DefinitionError, describe
from .._records._table_values import Ambiguous
from . import _plan

T = TypeVar("T")


class Aggregates(Generic[T]):
    """Lists aggregates, as in ``lambda all: all.count().sum(amount)``. Each method returns a longer list.

    As in SQL, a value that is None is skipped. Without values, a count is 0 and any other aggregate is None.
    """

    def __init__(self, kinds: tuple = (), functions: tuple = (), variables: tuple = ()) -> None:
        self._variables = variables
        self._kinds = kinds
        self._functions = functions

    def count(self, value: Callable[[T], Any] = lambda record: 1) -> Aggregates[T]:
        """Counts the records, or those for which `value` is not None."""
        return self._with("count", value)

    def sum(self, number: Callable[[T], Any]) -> Aggregates[T]:
        """Adds ints, floats or decimals exactly, and rounds once."""
        return self._with("sum", number)

    def average(self, number: Callable[[T], Any]) -> Aggregates[T]:
        """Divides the exact sum by the count, which gives a float, or a decimal for decimals."""
        return self._with("average", number)

    def min(self, value: Callable[[T], Any]) -> Aggregates[T]:
        """Finds the smallest value."""
        return self._with("min", value)

    def max(self, value: Callable[[T], Any]) -> Aggregates[T]:
        """Finds the largest value."""
        return self._with("max", value)

    def _with(self, kind: str, function: Any) -> Aggregates[T]:
        if not callable(function):
            raise DefinitionError(f"{kind} needs a function of a record, but got {describe(function)}")
        return Aggregates(
            (*self._kinds, kind), (*self._functions, function), (*self._variables, *_plan.variables(function))
        )


def listed(describe: Callable[[Aggregates[Any]], Any]) -> tuple[tuple, tuple]:
    """Returns the kinds of the aggregates that a function lists, and the functions that compute their values."""
    result = describe(Aggregates()) if callable(describe) else None
    if not isinstance(result, Aggregates) or not result._kinds:
        raise DefinitionError(
            "aggregate needs a function that lists aggregates, such as lambda all: all.count().sum(amount)"
        )
    _plan.check_variables(result._variables, _plan.caller()[1])
    return result._kinds, result._functions


#: The exact sum of some floats is a list of a numerator, a denominator that is a power of two, and the sum of the
#: infinities and NaNs. Ints and decimals are their own exact sums.
_EXACT = decimal.Context(prec=decimal.MAX_PREC, Emax=decimal.MAX_EMAX, Emin=decimal.MIN_EMIN, traps=[])


def _addend(kind: str, value: Any) -> Any:
    if type(value).__module__ == "numpy" and value.shape == () and value.dtype.kind in "biuf":
        value = value.item()
    if isinstance(value, float):
        return [*value.as_integer_ratio(), 0.0] if math.isfinite(value) else [0, 1, value]
    if isinstance(value, Ambiguous):
        value.refuse()
    if not isinstance(value, (int, decimal.Decimal)):
        raise TypeError(
            f"{kind} needs ints, floats or decimals, but a value is {describe(value)}: convert it, or use reduce"
        )
    return int(value) if isinstance(value, int) else value


def _add(first: Any, second: Any) -> Any:
    kinds = type(first), type(second)
    if kinds == (int, int):
        return first + second
    if decimal.Decimal in kinds:
        if list in kinds:
            raise TypeError("a sum has both floats and decimals: convert the values to one of these")
        return _EXACT.add(first, second)
    first, second = ([each, 1, 0.0] if type(each) is int else each for each in (first, second))
    denominator = max(first[1], second[1])
    numerator = first[0] * (denominator // first[1]) + second[0] * (denominator // second[1])
    return [numerator, denominator, first[2] + second[2]]


def _extreme(kind: str, first: Any, second: Any) -> Any:
    """As in SQL, NaN is larger than any number. Python's own answer would depend on the order."""
    if first != first or second != second:
        return first if (first != first) == (kind == "max") else second
    return min(first, second) if kind == "min" else max(first, second)


def start(kind: str, value: Any) -> Any:
    """Returns the accumulator of one value."""
    if value is None or kind in ("min", "max"):
        return value
    if kind == "count":
        return 1
    addend = value if type(value) is int else _addend(kind, value)
    return addend if kind == "sum" else (addend, 1)


def merge(kind: str, first: Any, second: Any) -> Any:
    if type(first) is type(second) is int and kind in ("sum", "count"):
        return first + second
    if first is None or second is None:
        return second if first is None else first
    if kind in ("min", "max"):
        return _extreme(kind, first, second)
    return (_add(first[0], second[0]), first[1] + second[1]) if kind == "average" else _add(first, second)


def finish(kind: str, total: Any) -> Any:
    if total is None:
        return 0 if kind == "count" else None
    if kind not in ("sum", "average"):
        return total
    total, count = total if kind == "average" else (total, 1)
    if type(total) is not list:
        return total / count if kind == "average" else total
    try:
        return total[2] or total[0] / (total[1] * count)
    except OverflowError:
        return math.inf if total[0] > 0 else -math.inf
