"""Converts Python values to and from the bytes that pass through the engine.

A record is a pickle. A pair is the length of its key in four bytes, the key, and the value. A value is converted as soon as a
function produces it, so the function may reuse its objects.
"""

from __future__ import annotations

import datetime
import decimal
import pickle
import struct
import types
from typing import Any

from . import _keys
from ._errors import DefinitionError
from ._task import describe

try:
    import cloudpickle
except ImportError as _error:
    raise ImportError("jangada needs the package cloudpickle: install it with pip install cloudpickle") from _error

SCALARS = frozenset((str, int, float, bool, type(None)))
IMMUTABLE = SCALARS | {bytes, decimal.Decimal, datetime.date, datetime.datetime, datetime.time, datetime.timedelta}
PROTOCOL = 5

#: Follows a pickle of both the key and the value. A pickle itself ends with a full stop.
_HAS_KEY = b"k"
_length = struct.Struct(">I").pack

#: The classes and functions that were shipped by value. A record refers to them by name, so it stays small, and it gets the
#: fixed class after a resume.
_definitions: dict[str, Any] = {}
_names: dict[int, str] = {}


def register(definitions: dict[str, Any]) -> None:
    """Sets the definitions of the job whose records are converted next."""
    global _definitions, _names
    _definitions, _names = definitions, {id(each): name for name, each in definitions.items()}


def definition(name: str) -> Any:
    if name not in _definitions:
        raise DefinitionError(f"stored records have the class {name}, which the job no longer uses: resume it with --from-step 1")
    return _definitions[name]


class _Pickler(cloudpickle.Pickler):
    """Pickles records. In fast mode it ignores which objects are identical, so equal records have equal bytes."""

    def __init__(self, is_fast: bool) -> None:
        self.pieces: list = []
        super().__init__(types.SimpleNamespace(write=self.pieces.append), PROTOCOL)
        self.fast = is_fast

    def reducer_override(self, value: Any) -> Any:
        if id(value) in _names:
            return definition, (_names[id(value)],)
        kind = type(value)
        if kind.__name__ == "Table" and kind.__module__ == "pyarrow.lib":
            from . import _arrow

            return _arrow.reduce_table(value)
        reduced = super().reducer_override(value)
        if reduced is not NotImplemented and self.fast:
            raise RecursionError  # A class or function that is pickled by value refers to itself.
        return reduced


#: Picklers that are not in use. Each call takes its own, because other threads and ``__reduce__`` may call `pack` meanwhile.
_idle: list[_Pickler] = []


def pack(value: Any) -> bytes:
    """Converts a record or a value that a later function will receive. Thread-safe."""
    if type(value) in SCALARS:
        return pickle.dumps(value, PROTOCOL)
    try:
        fast = _idle.pop()
    except IndexError:
        fast = _Pickler(True)
    try:
        pickle.Pickler.dump(fast, value)
    except Exception:  # The value has a cycle, or cannot be pickled.
        careful = _Pickler(False)
        try:
            careful.dump(value)
        except Exception as error:
            raise TypeError(
                f"the {type(value).__name__} {describe(value)} cannot be pickled ({error}), so it cannot leave its task:"
                " convert it to plain data, as with list(...) for an iterator"
            ) from None
        return b"".join(careful.pieces)
    result = b"".join(fast.pieces)
    fast.pieces.clear()
    _idle.append(fast)
    return result


unpack = pickle.loads


def joined(first: bytes, second: bytes) -> bytes:
    return _length(len(first)) + first + second


def split(both: bytes) -> tuple[bytes, bytes]:
    end = 4 + int.from_bytes(both[:4], "big")
    return both[4:end], both[end:]


def pack_pair(pair: Any) -> bytes:
    key, value = pair
    encoded = _keys.encode(key)
    return _length(len(encoded)) + encoded + (pack(value) if type(key) is str else pack((key, value)) + _HAS_KEY)


def restore(key: bytes, value: bytes) -> tuple:
    """Returns the key and the value of a pair."""
    return unpack(value) if value[-1:] == _HAS_KEY else (key[1:].decode("utf-8", "surrogatepass"), unpack(value))


def unpack_pair(pair: bytes) -> tuple:
    return restore(*split(pair))


def unpack_value(value: bytes) -> Any:
    return unpack(value)[1] if value[-1:] == _HAS_KEY else unpack(value)


def unpack_match(pair: bytes) -> tuple:
    """Returns the key and the two values of a match of a join. A side without a match is None."""
    key, both = split(pair)
    left, right = split(both)
    if not left:
        key, value = restore(key, right)
        return key, (None, value)
    key, value = restore(key, left)
    return key, (value, unpack_value(right) if right else None)


def pack_sorted(pair: Any) -> bytes:
    return joined(_keys.encode(pair[0], sorts=True), pack(pair[1]))


def snapshot(value: Any) -> Any:
    """Returns a value that later changes of the original do not affect."""
    kind = type(value)
    if kind in IMMUTABLE:
        return value
    if kind is dict:
        return {name: item if type(item) in IMMUTABLE else snapshot(item) for name, item in value.items()}
    if kind is list or kind is tuple:
        return kind(value if IMMUTABLE.issuperset(map(type, value)) else [snapshot(item) for item in value])
    return value.copy() if kind is set else unpack(pack(value))
