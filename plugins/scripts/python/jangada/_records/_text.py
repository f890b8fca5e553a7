"""Converts values to and from the text of files: lines, JSON, and the rows that the engine reads and writes as JSON."""

from __future__ import annotations

import base64
import dataclasses
import datetime
import decimal
import enum
import functools
import json
import pathlib
import re
import struct
import uuid
from typing import Any, Callable, Iterator

from .._errors import describe

#: JSON has no way to emit the digits of a decimal, so they pass the encoder inside a string with this mark.
_DECIMAL_MARK = "\0decimal\0"
_MARKED_DECIMAL = re.compile(r'"\\u0000decimal\\u0000([-+.\w]+)"')
#: Python before 3.11 parses only fractions of 3 or 6 digits.
_FRACTION = re.compile(r"\.(?!(?:\d{3}|\d{6})(?!\d))(\d+)")


def _plain(value: Any) -> Any:
    """Converts a value that the JSON encoder does not know."""
    if isinstance(value, decimal.Decimal):
        return f"{_DECIMAL_MARK}{value:f}"
    if type(value).__name__ in ("NaTType", "NAType"):
        return None
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if isinstance(value, (bytes, bytearray)):
        return base64.b64encode(value).decode("ascii")
    if isinstance(value, (uuid.UUID, pathlib.PurePath)):
        return str(value)
    if isinstance(value, enum.Enum):
        return value.value
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {each.name: getattr(value, each.name) for each in dataclasses.fields(value)}
    if type(value).__module__ == "numpy":
        return value.astype(str).tolist() if value.dtype.kind == "M" else value.tolist()
    advice = (
        "convert it with sorted()"
        if isinstance(value, (set, frozenset))
        else "convert it with map, or use write_parquet"
    )
    raise TypeError(f"the {type(value).__name__} {describe(value)} has no form in JSON: {advice}")


_encode = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"), default=_plain).encode
_encode_as_ascii = json.JSONEncoder(separators=(",", ":"), default=_plain).encode


def dumps(value: Any) -> bytes:
    """Returns one line of JSON. A decimal is a number, a date has the form of ISO 8601, and bytes are Base64."""
    text = _encode(value)
    try:
        result = text.encode()
    except UnicodeEncodeError:  # Only an escape can hold half of a character.
        text = _encode_as_ascii(value)
        result = text.encode()
    return _MARKED_DECIMAL.sub(r"\1", text).encode() if "\\u0000decimal" in text else result


def _iso(parse: Callable[[str], Any]) -> Callable[[str], Any]:
    def fraction(match: re.Match) -> str:
        if match[1][6:].strip("0"):
            raise ValueError(
                f"the time {match.string} has nanoseconds, which Python lacks: read the file with pyarrow and pandas"
            )
        return "." + match[1][:6].ljust(6, "0")

    return lambda text: parse(_FRACTION.sub(fraction, text).replace("Z", "+00:00"))


parse_date_time = _iso(datetime.datetime.fromisoformat)


def _duration(nanoseconds: int) -> datetime.timedelta:
    if nanoseconds % 1000:
        raise ValueError(
            f"a duration has {nanoseconds} nanoseconds, which Python lacks: read the file with pyarrow and pandas"
        )
    return datetime.timedelta(microseconds=nanoseconds // 1000)


@functools.lru_cache(maxsize=100)
def _zone(name: str) -> datetime.tzinfo | None:
    """Arrow names a time zone as the IANA database does, or by its offset."""
    if name.startswith(("+", "-")):
        return datetime.datetime.strptime(name, "%z").tzinfo
    import zoneinfo

    return zoneinfo.ZoneInfo(name)


#: The tags of the engine; see docs/internals/formats/scripts.md. The results are those of pyarrow.
_TAGS: dict[str, Callable[[Any], Any]] = {
    "\0decimal": decimal.Decimal,
    "\0bytes": base64.b64decode,
    "\0double": float,
    "\0exact_sum": float,
    "\0float": lambda text: struct.unpack("f", struct.pack("f", float(text)))[0],
    "\0date": datetime.date.fromisoformat,
    "\0time": _iso(datetime.time.fromisoformat),
    "\0date_time": parse_date_time,
    "\0instant": parse_date_time,
    "\0duration": _duration,
    "\0map": lambda entries: [tuple(entry) for entry in entries],
}


def _untag(members: dict) -> Any:
    if len(members) == 1:
        ((name, value),) = members.items()
        if name in _TAGS:
            return _TAGS[name](value)
    elif "\0zone" in members:
        return parse_date_time(members["\0instant"]).astimezone(_zone(members["\0zone"]))
    return members


#: With a hook, ``json.loads`` would build a decoder for each row.
_TAGGED = json.JSONDecoder(object_hook=_untag)


def loads(row: bytes, errors: str = "surrogateescape") -> Any:
    """Parses JSON that the engine has written."""
    text = row.decode("utf-8", errors)
    return _TAGGED.decode(text) if '{"\\u0000' in text else json.loads(text)


def elements(content: bytes) -> Iterator[Any]:
    """Parses the values between commas. If Python lacks one of them, the iterator first yields those before it."""
    try:
        return iter(loads(b"[%b]" % content, "strict"))
    except ValueError:
        return _one_by_one(content.decode())


def _one_by_one(text: str) -> Iterator[Any]:
    end = -1
    while end < len(text):
        value, end = _TAGGED.raw_decode(text, end + 1)
        yield value


def line(record: Any) -> bytes:
    """Returns the line that ``write_text`` writes for a record."""
    text = joined(record)
    if text[-1:] == b"\r":
        raise ValueError(f"{describe(record)} ends with a CR, which a reader would drop: strip it, or use write_json")
    return text


def joined(record: Any) -> bytes:
    if not isinstance(record, (tuple, list)):
        return column(record).encode("utf-8", "surrogateescape")
    columns = _columns(record, [])
    if any("\t" in each for each in columns):
        raise ValueError(f"a column of {describe(record)} has a tab: replace it, or use write_json")
    return "\t".join(columns).encode("utf-8", "surrogateescape")


def pair_line(pair: Any) -> bytes:
    """Returns the line that ``write_text`` writes for a pair. A value that is a string may contain tabs."""
    key, value = pair
    return joined((key,)) + b"\t" + line(value)


def _columns(record: Any, columns: list[str]) -> list[str]:
    for item in record:
        if isinstance(item, (tuple, list)):
            _columns(item, columns)
        else:
            columns.append(column(item))
    return columns


def column(value: Any) -> str:
    if type(value) is str:
        return value
    if value is None:
        return ""
    if type(value) is bool:
        return "true" if value else "false"
    if isinstance(value, bytes):
        return value.decode("utf-8", "surrogateescape")
    if isinstance(value, enum.Enum):
        return column(value.value)
    if isinstance(value, (str, int, float, decimal.Decimal, uuid.UUID, pathlib.PurePath)):
        return str(value)
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if type(value).__module__ == "numpy" and value.shape == ():
        return column(bool(value)) if value.dtype.kind == "b" else str(value)
    raise TypeError(
        f"the {type(value).__name__} {describe(value)} has no text form: format it with map, or use write_json"
    )
