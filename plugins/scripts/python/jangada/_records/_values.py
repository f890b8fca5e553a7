"""Converts Python values to and from the bytes that pass through the engine.

A record is a pickle. A pair is the length of its key in four bytes, the key, and the value. A value is converted as
soon as a function produces it, so the function may reuse its objects.
"""

from __future__ import annotations

import ast
import collections
import dataclasses
import datetime
import decimal
import itertools
import pickle
import struct
import sys
import types
import uuid
from typing import Any, Callable, Iterator

from .. import _versions
from .._errors import DefinitionError, describe
from . import _keys

try:
    import cloudpickle
except ImportError as _error:
    raise ImportError("jangada needs the package cloudpickle: install it with pip install cloudpickle") from _error
_versions.check(cloudpickle)

SCALARS = frozenset((str, int, float, bool, type(None)))
IMMUTABLE = SCALARS | {bytes, decimal.Decimal, datetime.date, datetime.datetime, datetime.time, datetime.timedelta}
PROTOCOL = 5
#: Common classes that the pickler does not know. cloudpickle's search for a reducer takes longer than pickling them.
_REDUCE_THEMSELVES = frozenset(
    (decimal.Decimal, datetime.date, datetime.datetime, datetime.time, datetime.timedelta, datetime.timezone)
)

_MAX_LIST_BYTES = 8 << 20
#: Follows a pickle of both the key and the value. A pickle itself ends with a full stop.
_HAS_KEY = b"k"
_length = struct.Struct(">I").pack

#: The classes and functions that were shipped by value. A record refers to them by name, so it stays small, and it gets
#: the fixed class after a resume.
_definitions: dict[str, Any] = {}
_names: dict[int, str] = {}


def register(definitions: dict[str, Any]) -> None:
    """Sets the definitions of the job whose records are converted next."""
    global _definitions, _names
    _definitions, _names = definitions, {id(each): name for name, each in definitions.items()}
    _keys.register(_names)


def definition(name: str) -> Any:
    if name not in _definitions:
        raise DefinitionError(
            f"stored records have the class {name}, which the job no longer uses: resume it with --from-step 1"
        )
    return _definitions[name]


#: The names of the objects that the module dataclasses recognizes by their identity, such as MISSING and the kinds of
#: fields.
_MARKERS = {id(value): name for name, value in vars(dataclasses).items() if type(value).__module__ == "dataclasses"}


def _marker(name: str) -> Any:
    return getattr(dataclasses, name)


def _reduce_count(count: Any) -> tuple:
    """Python 3.14 no longer pickles an ``itertools.count``. Only its text shows its position and its step."""
    return itertools.count, ast.literal_eval(repr(count)[len("count") : -1] + ",)")


def _set_enum_state(kind: Any, state: tuple) -> None:
    """Completes a copied enum.

    cloudpickle creates the members from their values alone, and so loses what ``__init__`` has set.
    """
    set_class_state, class_state, members = state
    set_class_state(kind, class_state)
    for name, attributes in members.items():
        vars(kind[name]).update(attributes)
    for member in list(kind._value2member_map_.values()):  # A mixin may have wrapped the value again.
        kind._value2member_map_.setdefault(member._value_, member)


class BasePickler(cloudpickle.Pickler):
    """The base of all our picklers.

    It makes a copied class behave like its original, with every version of cloudpickle.

    cloudpickle before 3.0 copies the marker of a field, after which a dataclass has no fields. All its objects would
    then be one key, and ``dataclasses.asdict`` would return nothing. Later versions still copy ``MISSING``.
    """

    dispatch_table = collections.ChainMap(
        {itertools.count: _reduce_count} if sys.version_info >= (3, 14) else {}, cloudpickle.Pickler.dispatch_table
    )

    def reducer_override(self, value: Any) -> Any:
        if id(value) in _MARKERS:
            return _marker, (_MARKERS[id(value)],)
        reduced = super().reducer_override(value)
        maker = "" if reduced is NotImplemented else reduced[0].__name__
        if maker == "_make_skeleton_enum":
            members = {
                each.name: {name: item for name, item in vars(each).items() if name != "__objclass__"} for each in value
            }
            return (*reduced[:2], (reduced[5], reduced[2], members), None, None, _set_enum_state)
        if maker == "_make_skeleton_class":
            self.prepare_namespace(value, reduced[1][3])
        return reduced

    def prepare_namespace(self, kind: type, namespace: dict) -> None:
        """Corrects the namespace from which a class is created again.

        cloudpickle before 2.2.1 includes the slots and leaves out the module. typing.NamedTuple refuses both.
        """
        namespace.pop("__slots__", None)
        namespace.setdefault("__module__", kind.__module__)


_PROCESS = uuid.uuid4().hex


class _Pickler(BasePickler):
    """Pickles records. In fast mode it ignores which objects are identical, so equal records have equal bytes."""

    def __init__(self, is_fast: bool) -> None:
        self.pieces: list = []
        super().__init__(types.SimpleNamespace(write=self.pieces.append), PROTOCOL)
        self.fast = is_fast

    def prepare_namespace(self, kind: type, namespace: dict) -> None:
        super().prepare_namespace(kind, namespace)
        if dataclasses.is_dataclass(kind):
            namespace[_keys.ORIGIN] = _PROCESS

    def reducer_override(self, value: Any) -> Any:
        kind = type(value)
        if kind in _REDUCE_THEMSELVES:
            return value.__reduce_ex__(PROTOCOL)
        if kind is type and value in _REDUCE_THEMSELVES:
            return NotImplemented
        if id(value) in _names:
            return definition, (_names[id(value)],)
        if kind.__name__ == "Table" and kind.__module__ == "pyarrow.lib":
            from . import _ipc

            return _ipc.reduce_table(value)
        reduced = super().reducer_override(value)
        if reduced is not NotImplemented and self.fast:
            raise RecursionError  # A class or function that is pickled by value refers to itself.
        return reduced


#: Picklers that are not in use. Each call takes its own, because other threads and ``__reduce__`` may call `pack`
#: meanwhile.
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
        return _pack_carefully(value)
    result = b"".join(fast.pieces)
    fast.pieces.clear()
    _idle.append(fast)
    return result


def _pack_carefully(value: Any) -> bytes:
    """Pickles each object once, however often the value refers to it."""
    careful = _Pickler(False)
    try:
        careful.dump(value)
    except Exception as error:
        raise TypeError(
            f"the {type(value).__name__} {describe(value)} cannot be pickled ({error}), so it cannot leave its"
            " task: convert it to plain data, as with list(...) for an iterator"
        ) from None
    return b"".join(careful.pieces)


def pack_together(items: list, convert: Callable[[list], Any] = list) -> Iterator[bytes]:
    """Packs what a function makes of a list, or of its parts if that would be too large for a record.

    The items share the names of their columns and classes, which is faster than packing each.
    """
    content = _pack_carefully(convert(items))
    if len(content) <= _MAX_LIST_BYTES or len(items) == 1:
        yield content
    else:
        yield from pack_together(items[: len(items) // 2], convert)
        yield from pack_together(items[len(items) // 2 :], convert)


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
    start = 8 + int.from_bytes(pair[:4], "big")  # As two calls of `split`, without the copy between them.
    middle = start + int.from_bytes(pair[start - 4 : start], "big")
    key, left, right = pair[4 : start - 4], pair[start:middle], pair[middle:]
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
        if IMMUTABLE.issuperset(map(type, value.values())):
            return value.copy()
        return {name: item if type(item) in IMMUTABLE else snapshot(item) for name, item in value.items()}
    if kind is list or kind is tuple:
        return kind(value if IMMUTABLE.issuperset(map(type, value)) else [snapshot(item) for item in value])
    return value.copy() if kind is set else unpack(pack(value))
