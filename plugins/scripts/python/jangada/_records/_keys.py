"""Encodes keys. Two keys get equal bytes if and only if they are equal in Python, and the bytes sort as the keys do.

A value for which we cannot tell is refused. The exceptions are NaN and NaT, each of which is one key, as in pandas and
Spark.

A key is never decoded, except for a plain string: any other key also travels inside its value. The first byte names the
kind, so keys that Python cannot compare sort by their kinds, with None first.
"""

from __future__ import annotations

import collections
import dataclasses
import datetime
import decimal
import enum
import functools
import inspect
import math
import numbers
import pathlib
import struct
import uuid
from typing import Any, Iterator, Mapping

from .._errors import describe
from . import _table_values

STRING = b"s"

_NUMBER = struct.Struct(">cdc").pack
_INVERTED = bytes(range(255, -1, -1))
_COMPARED_ELEMENTS = 8
_EXACT_INTEGERS = 2**53
_MICROSECOND = datetime.timedelta(microseconds=1)
_EPOCH = datetime.datetime(1970, 1, 1)
_EPOCH_IN_UTC = _EPOCH.replace(tzinfo=datetime.timezone.utc)
#: The libraries whose subclasses of built-in types compare as those types do.
_KNOWN_LIBRARIES = frozenset(
    "builtins collections datetime _datetime decimal enum numpy pandas pathlib pendulum uuid".split()
)

#: The names of the classes that the job has shipped by value, by their ids, and the other classes that keys have had.
_shipped_names: Mapping[int, str] = {}
_classes: dict[tuple, type] = {}

#: The attribute of a copied class that names the process which has defined it.
ORIGIN = "__jangada_origin__"


def register(names: Mapping[int, str]) -> None:
    """Sets the unique names of the classes of the job whose keys are encoded next."""
    global _shipped_names
    _shipped_names = names
    _classes.clear()


def encode(key: Any, sorts: bool = False) -> bytes:
    """Returns the bytes of a key.

    Args:
        sorts: Whether the key is only used for sorting. It must then have an order.

    Raises:
        TypeError: If the value cannot be a key.
    """
    if not isinstance(key, str):
        return _nested(key, sorts)
    if type(key) is _table_values.Ambiguous:
        key.refuse()
    if type(key) is not str and _compares_itself(type(key), sorts):
        raise _refusal(key)
    return STRING + key.encode("utf-8", "surrogatepass")


def has_none(key: Any) -> bool:
    """Returns whether a key is or contains None, so that it matches nothing in a join."""
    if isinstance(key, (tuple, list)):
        return any(map(has_none, key))
    return key is None or (hasattr(key, "__dataclass_fields__") and has_none(_fields(key)))


def kinds(key: Any) -> Iterator[tuple[int, str, str, Any]]:
    """Yields a position, a property, its letter and the value for a key and its first elements.

    All keys of a join must agree.

    Keys of different kinds are never equal. Floats and decimals are equal only for some values: 0.5, but not 0.1.
    """
    for position, part in enumerate((key, *key[:_COMPARED_ELEMENTS]) if isinstance(key, tuple) else (key,)):
        letter = encode(part)[:1].decode()
        if letter not in ("\1", "3", "4"):  # None, NaN and NaT stand for a missing value of any kind.
            yield position, "kind", "2" if letter == "1" else letter, part
            if isinstance(part, (float, decimal.Decimal)):
                yield position, "fraction", "f" if isinstance(part, float) else "d", part


def shape(key: Any) -> Any:
    """Returns a value that is cheap to compute, and that usually determines the `kinds` of a key."""
    return tuple(map(type, key[:_COMPARED_ELEMENTS])) if type(key) is tuple else type(key)


def _nested(key: Any, sorts: bool) -> bytes:
    """Returns an encoding that is no prefix of another, except for one that continues with the byte 255."""
    kind = type(key)
    if kind is int and 0 <= key <= _EXACT_INTEGERS:
        return _NUMBER(b"2", key, b"=")
    if kind in _table_values.BASES:
        return key.refuse() if kind is _table_values.Ambiguous else _nested(key.plain, sorts)
    if kind is not str and kind is not tuple and _compares_itself(kind, sorts):  # type: ignore[arg-type]
        return _dataclass(key, sorts)
    if isinstance(key, str):
        return STRING + _terminated(key.encode("utf-8", "surrogatepass"))
    if isinstance(key, (tuple, list)):
        return (b"t" if isinstance(key, tuple) else b"v") + b"".join([_nested(item, sorts) for item in key]) + b"\0"
    if key is None:
        return b"\1"
    if isinstance(key, (int, float, decimal.Decimal)):
        return _number(key)
    if isinstance(key, bytes):
        return b"b" + _terminated(key)
    if isinstance(key, (datetime.date, datetime.time, datetime.timedelta)):
        return _time(key)
    return _other(key, sorts)


def _terminated(content: bytes) -> bytes:
    return content.replace(b"\0", b"\0\xff") + b"\0"


def _number(number: Any) -> bytes:
    """Encodes the nearest float, and then the exact digits if that differs. NaN is one key, and the largest."""
    try:
        nearest = float(number)
    except OverflowError:
        nearest = math.inf if number > 0 else -math.inf
    if nearest != nearest:
        return b"3"
    side = b"=" if isinstance(number, float) or nearest == number else b"<" if number < nearest else b">"
    if nearest < 0:
        head = b"1" + struct.pack(">d", -nearest).translate(_INVERTED) + side
    else:
        head = _NUMBER(b"2", nearest + 0.0, side)
    if side == b"=":
        return head
    exact = decimal.Decimal(number)
    digits = (
        struct.pack(">Q", exact.adjusted() + 2**63)
        + bytes([1 + each for each in exact.as_tuple().digits]).rstrip(b"\1")
        + b"\0"
    )
    return head + (digits.translate(_INVERTED) if number < 0 else digits)


def _time(key: Any) -> bytes:
    if key != key:  # pandas.NaT
        return b"4"
    if isinstance(key, datetime.datetime):
        letter, since = (b"e", key - _EPOCH) if key.utcoffset() is None else (b"f", key - _EPOCH_IN_UTC)
    elif isinstance(key, datetime.date):
        letter, since = b"d", key - _EPOCH.date()
    elif isinstance(key, datetime.time):
        since = datetime.datetime.combine(_EPOCH, key.replace(tzinfo=None)) - _EPOCH
        offset = key.utcoffset()
        letter, since = (b"g", since) if offset is None else (b"h", since - offset)
    else:
        letter, since = b"i", key
    nanoseconds = since // _MICROSECOND * 1000 + getattr(since, "nanoseconds", 0)  # pandas has nanoseconds.
    return letter + (nanoseconds + 2**79).to_bytes(10, "big")


def _other(key: Any, sorts: bool) -> bytes:
    kind = type(key)
    if (
        kind.__module__ == "numpy"
        and getattr(key, "shape", None) == ()
        and key.dtype.kind in "biufMm"
        and key.itemsize <= 8
    ):
        if key.dtype.kind in "Mm" and type(key.item()) is int:  # Python has no unit this fine.
            nanoseconds = key.astype(key.dtype.kind + "8[ns]")
            if nanoseconds.astype(key.dtype) != key:
                raise TypeError(f"the {kind.__name__} {describe(key)} cannot be a key: convert it with astype(str)")
            return (b"e" if key.dtype.kind == "M" else b"i") + (nanoseconds.astype("int64").item() + 2**79).to_bytes(
                10, "big"
            )
        return b"4" if key.dtype.kind in "Mm" and key.item() is None else _nested(key.item(), sorts)
    if isinstance(key, uuid.UUID):
        return b"u" + key.bytes
    if isinstance(key, pathlib.PureWindowsPath):
        return b"q" + _nested([part.lower() for part in key.parts], sorts)
    if isinstance(key, pathlib.PurePath):
        return b"p" + _nested(key.parts, sorts)
    if isinstance(key, enum.Enum) and not sorts:
        return b"n" + _nested((_class_name(key, ()), key.value), False)
    if isinstance(key, (frozenset, set, dict)) and not sorts and not isinstance(key, collections.OrderedDict):
        letter, items = (b"y", key.items()) if isinstance(key, dict) else (b"z", key)
        return letter + b"".join(sorted([_nested(item, sorts) for item in items])) + b"\0"
    raise _refusal(key)


# mypy does not accept a class as the hashable argument of a cached function, so the calls suppress that error.
@functools.lru_cache(maxsize=256)
def _compares_itself(kind: type, sorts: bool) -> bool:
    """Returns whether a class compares its objects in a way that its built-in base does not tell. A dataclass does."""
    owners = [next(each for each in kind.__mro__ if name in vars(each)) for name in _comparisons(sorts)]
    return any(
        each.__module__.partition(".")[0] not in _KNOWN_LIBRARIES or hasattr(each, "__dataclass_params__")
        for each in owners
    )


def _comparisons(sorts: bool) -> tuple:
    return ("__eq__", "__lt__") if sorts else ("__eq__",)


def _dataclass(key: Any, sorts: bool) -> bytes:
    kind: Any = type(key)
    options = getattr(kind, "__dataclass_params__", None)
    if options is not None and options.eq and (options.order or not sorts):
        if all(_is_generated(getattr(kind, name)) for name in _comparisons(sorts)):
            return b"o" + _nested((_class_name(key, tuple(kind.__dataclass_fields__)), _fields(key)), sorts)
    raise _refusal(key)


def _class_name(key: Any, fields: tuple) -> str:
    """Returns a name that only the class of this key has.

    Objects of two classes are unequal, even if the classes look alike.

    A class that the job has not shipped may come from a cached function, which each process calls once. Its name and
    its fields therefore identify it, unless one process has defined it twice.
    """
    kind = type(key)
    if id(kind) in _shipped_names:
        return _shipped_names[id(kind)]
    name = " ".join((f"{kind.__module__}:{kind.__qualname__}", *fields))
    if _classes.setdefault((name, vars(kind).get(ORIGIN)), kind) is not kind:
        raise TypeError(
            f"the {kind.__name__} {describe(key)} cannot be a key, because another key has another class of that name"
            " and is never equal to it: define the class once, outside the function"
        )
    return name


def _refusal(key: Any) -> TypeError:
    advice = "use a str, bytes, a number, a date or time, None, or a tuple or dataclass of these"
    if hasattr(key, "tolist"):
        advice = "convert it with tolist()"
    elif hasattr(key, "__dataclass_params__"):
        advice = "use a tuple, or a dataclass with generated comparisons, which has order=True if it is sorted"
    elif isinstance(key, collections.OrderedDict):
        advice = "use dict(key) to ignore its order, or tuple(key.items()) to compare it"
    elif isinstance(key, numbers.Number):
        advice = "convert it to an int, a float or a Decimal"
    elif _compares_itself(type(key), True):  # type: ignore[arg-type]
        advice = "its class has its own __eq__ or __lt__, so use the value that it compares, such as a str or a tuple"
    elif isinstance(key, (frozenset, set, dict, enum.Enum)):
        advice = "it has no order, so sort by a value or a tuple"
    return TypeError(f"the {type(key).__name__} {describe(key)} cannot be a key: {advice}")


def _fields(key: Any) -> tuple:
    return tuple([getattr(key, each.name) for each in dataclasses.fields(key) if each.compare])


def _is_generated(method: Any) -> bool:
    """The module dataclasses compiles a method inside a function. A script of ``python -c`` has the same file name."""
    code = getattr(method, "__code__", None)
    return code is not None and code.co_filename == "<string>" and bool(code.co_flags & inspect.CO_NESTED)
