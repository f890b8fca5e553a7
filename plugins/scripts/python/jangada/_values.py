"""Converts Python values to and from the JSON that passes through the engine.

A value comes back as it was sent, or it is refused. Tuples and bytes have no JSON form, so they travel as an object with
one member whose name starts with a dollar sign. Each conversion copies containers, so a function may reuse its objects.
"""

from __future__ import annotations

import base64
import datetime
import decimal
import json
import reprlib
from typing import Any

SCALARS = frozenset((str, int, float, bool, type(None)))

_encode = json.JSONEncoder(ensure_ascii=False, check_circular=False, allow_nan=False, separators=(",", ":")).encode

_short = reprlib.Repr()
_short.maxstring = _short.maxother = 120


class UnsupportedValue(ValueError):
    """Reports a value that JSON cannot carry, when it is too late to tell which record it came from."""


def describe(value: Any) -> str:
    """Returns the start of a value's representation, for messages."""
    return _short.repr(value)


def dumps(value: Any) -> bytes:
    """Returns the JSON of a converted value. Bytes that were not UTF-8 when they were read are restored."""
    try:
        return _encode(value).encode("utf-8", "surrogateescape")
    except UnicodeEncodeError as error:
        raise UnsupportedValue(
            f"a string has the unpaired surrogate {ascii(error.object[error.start])}, which UTF-8 cannot encode"
        ) from None
    except ValueError as error:
        if "float" not in str(error):
            raise
        raise UnsupportedValue(
            "a value is NaN or infinite, which JSON cannot carry: use None, or a large number such as 1e308"
        ) from None


def loads(line: bytes, has_tags: bool) -> Any:
    """Parses JSON. Data that comes from outside the job has no tags, even if it looks so."""
    text = line.decode("utf-8", "surrogateescape")
    return json.loads(text, object_hook=_untag) if has_tags and '{"$' in text else json.loads(text)


def _untag(members: dict) -> Any:
    if len(members) == 1:
        ((name, value),) = members.items()
        if name == "$tuple":
            return tuple(value)
        if name == "$bytes":
            return base64.b64decode(value)
        if name == "$dict":
            return {value[0]: value[1]}
    return members


def pack(value: Any) -> Any:
    """Converts a record or a value that a later function will receive."""
    kind = type(value)
    if kind in SCALARS:
        return value
    if kind is list:
        return [item if type(item) in SCALARS else pack(item) for item in value]
    if kind is tuple:
        return {"$tuple": [item if type(item) in SCALARS else pack(item) for item in value]}
    if kind is dict:
        members = {_name(name): item if type(item) in SCALARS else pack(item) for name, item in value.items()}
        if len(members) == 1 and next(iter(members)).startswith("$"):
            return {"$dict": list(next(iter(members.items())))}
        return members
    if kind is bytes:
        return {"$bytes": base64.b64encode(value).decode("ascii")}
    raise _refusal(value)


def pack_key(key: Any) -> Any:
    """Converts a key. The engine compares numbers by their decimal text, so a whole float becomes an exact integer."""
    kind = type(key)
    if kind is tuple:
        return [item if type(item) is str else pack_key(item) for item in key]
    if kind is float and key.is_integer():
        return int(key)
    if kind in SCALARS:
        return key
    raise TypeError(
        f"the {kind.__name__} {describe(key)} cannot be a key: use a str, int, float, bool or None, or a tuple of these"
    )


def unpack_key(key: Any) -> Any:
    """Restores the tuples of a key."""
    return tuple([unpack_key(item) for item in key]) if type(key) is list else key


def pack_pair(pair: Any) -> list:
    key, value = pair
    return [key if type(key) is str else pack_key(key), value if type(value) in SCALARS else pack(value)]


def export(value: Any, allows_text_forms: bool = False) -> Any:
    """Converts a value to plain JSON for an output, in which a tuple is an array.

    Args:
        allows_text_forms: Whether a schema says how to read the text of a date, a decimal or bytes.
    """
    if type(value) in SCALARS:
        return value
    if isinstance(value, (list, tuple)):
        return [export(item, allows_text_forms) for item in value]
    if isinstance(value, dict):
        return {_name(name): export(item, allows_text_forms) for name, item in value.items()}
    if allows_text_forms:
        if isinstance(value, (datetime.date, datetime.time)):
            return value.isoformat()
        if isinstance(value, decimal.Decimal):
            return str(value)
        if isinstance(value, bytes):
            return base64.b64encode(value).decode("ascii")
    raise _refusal(value)


def line(record: Any) -> str:
    """Returns the line that ``write_text`` writes for a record."""
    if type(record) is str:
        return record
    if not isinstance(record, (tuple, list)):
        return _column(record)
    columns = _columns(record, [])
    if any("\t" in column for column in columns):
        raise ValueError(f"a column of {describe(record)} has a tab: replace it, or use write_json")
    return "\t".join(columns)


def pair_line(pair: Any) -> str:
    """Returns the line that ``write_text`` writes for a pair. A value that is a string may contain tabs."""
    key, value = pair
    return line((key,)) + "\t" + line(value)


def _columns(record: Any, columns: list[str]) -> list[str]:
    for item in record:
        if isinstance(item, (tuple, list)):
            _columns(item, columns)
        else:
            columns.append(_column(item))
    return columns


def _column(value: Any) -> str:
    if value is None:
        return ""
    if type(value) is bool:
        return "true" if value else "false"
    if type(value) is bytes:
        return value.decode("utf-8", "surrogateescape")
    if type(value) in SCALARS or isinstance(value, decimal.Decimal):
        return str(value)
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    raise TypeError(
        f"the {type(value).__name__} {describe(value)} has no text form: format it with map, or use write_json"
    )


def _name(name: Any) -> str:
    if type(name) is not str:
        raise TypeError(
            f"a dict has the key {describe(name)}, but JSON has only strings as keys:"
            " convert the keys with str(), or use a list of pairs"
        )
    return name


def _refusal(value: Any) -> TypeError:
    advice = "convert it to a str, int, float, bool, None, list, tuple or dict"
    for base in (dict, tuple, list, str, float, int):
        if isinstance(value, base):
            advice = f"convert it with {base.__name__}()"
    if isinstance(value, (set, frozenset)):
        advice = "convert it with sorted()"
    elif isinstance(value, (datetime.date, datetime.time)):
        advice = "convert it with isoformat()"
    elif isinstance(value, decimal.Decimal):
        advice = "convert it with str(), or to a whole number of cents"
    elif hasattr(value, "_asdict"):
        advice = "convert it with _asdict()"
    elif hasattr(value, "__dataclass_fields__"):
        advice = "convert it with dataclasses.asdict()"
    return TypeError(f"JSON cannot carry the {type(value).__name__} {describe(value)}: {advice}")
