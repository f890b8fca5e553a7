"""Copies functions together with their variables, so that a check can call them without any effect on the job.

Only what is known to be harmless is copied. A function that could reach a file, a connection, the clock or random
numbers is refused, and so is an object whose class has such a function.
"""

from __future__ import annotations

import builtins
import collections
import dataclasses
import dis
import itertools
import re
import types
from typing import Any, Iterator

from .._records import _values
from . import _task

_MAX_ELEMENTS = 10_000
_IS_HEAP_TYPE = 1 << 9
_MODULES = frozenset("bisect collections functools heapq itertools json math operator re string".split())
_BUILTINS = frozenset(
    "abs all any bool bytes chr dict divmod enumerate filter float format frozenset hash int isinstance iter len list"
    " map max min next ord pow range repr reversed round set slice sorted str sum tuple type zip".split()
)
_DICTS = (dict, collections.defaultdict, collections.Counter, collections.OrderedDict)
#: The members of a class that only describe it.
_DESCRIPTIONS = re.compile(
    "__(dict|weakref|module|doc|annotat.*|dataclass_.*|match_args|firstlineno|static_attributes|replace|orig_bases)__"
)


class NotCopied(Exception):
    """The value is large, or using a copy of it could have an effect."""


def _ignore(*arguments: Any, **options: Any) -> None:
    pass


def _refuse(*arguments: Any) -> None:
    raise NotCopied


def data(value: Any) -> Any:
    """Copies a value that consists of scalars, standard containers and plain objects.

    The objects keep their classes.
    """
    return Copier(False).copy(value)


class Copier:
    """Makes deep copies that share objects as the originals do.

    In a copied function, counters and ``print`` do nothing.

    Attributes:
        contents: The sizes and scalars that were copied. They show whether a variable has changed between two copies.
        has_state: Whether anything that was copied can change.
    """

    def __init__(self, copies_code: bool) -> None:
        self._copies_code = copies_code
        self._copies: dict[int, Any] = {}
        self._classes: dict[type, type] = {}
        self.contents: list = []
        self.has_state = False

    def fork(self) -> Copier:
        """Returns a copier whose objects get the classes that this one has copied."""
        result = Copier(False)
        result._copies_code, result._classes = self._copies_code, self._classes
        return result

    def copy(self, value: Any) -> Any:
        kind = type(value)
        if len(self.contents) > _MAX_ELEMENTS:
            raise NotCopied
        if kind in _values.IMMUTABLE:
            self.contents.append(value)
            return value
        if kind is _task.Secret:
            self.contents.append(repr(value))
            return value
        if kind in (tuple, frozenset):
            self.contents.append(len(value))
            return kind([self.copy(item) for item in value])
        if id(value) in self._copies:
            self.contents.append(None)
            return self._copies[id(value)]
        if kind in (list, set, collections.deque, *_DICTS):
            return self._container(value)
        if _is_named_tuple(kind):
            return kind._make(self.copy(tuple(value)))
        if _is_plain(kind) and kind is not _task.Counter:
            return self._object(value)
        return self._code(value)

    def _object(self, value: Any) -> Any:
        result = self._copies[id(value)] = object.__new__(self.copy(type(value)) if self._copies_code else type(value))
        vars(result).update(self.copy(vars(value)))
        return result

    def _class(self, kind: type) -> type:
        """Copies a class with its methods. The text and the hash of an object must not show its address."""
        self.has_state = True
        bases = tuple([self.copy(base) for base in kind.__bases__ if base is not object])
        result = self._classes[kind] = type(
            kind.__name__, bases, {} if bases else {"__repr__": _refuse, "__hash__": None}
        )
        fields = dataclasses.fields(kind) if dataclasses.is_dataclass(kind) else ()
        if not all(
            each.default_factory is dataclasses.MISSING or _is_harmless(each.default_factory) for each in fields
        ):
            raise NotCopied
        for name, member in vars(kind).items():
            code = getattr(getattr(member, "__wrapped__", member), "__code__", None)
            is_generated = fields and code is not None and code.co_filename == "<string>"
            if not _DESCRIPTIONS.fullmatch(name):
                setattr(result, name, member if is_generated else self.copy(member))
        return result

    def _container(self, value: Any) -> Any:
        self.has_state = True
        self.contents.append(len(value))
        if len(value) > _MAX_ELEMENTS:
            raise NotCopied
        result = self._copies[id(value)] = value.copy()
        result.clear()
        if type(value) is collections.defaultdict:
            result.default_factory = self.copy(value.default_factory)
        if type(value) in _DICTS:
            for key, item in value.items():
                result[self.copy(key)] = self.copy(item)
        else:
            (result.update if type(value) is set else result.extend)([self.copy(item) for item in value])
        return result

    def _code(self, value: Any) -> Any:
        kind = type(value)
        if not self._copies_code:
            raise NotCopied
        self.contents.append(repr(value) if kind is itertools.count else None)
        if kind is _task.Counter:
            return types.SimpleNamespace(add=_ignore)
        if value is print:
            return _ignore
        if kind is itertools.count:  # Only its text shows its position.
            self.has_state = True
            return self._copies.setdefault(id(value), itertools.count(*[int(n) for n in repr(value)[6:-1].split(",")]))
        if kind in (types.MethodType, types.BuiltinMethodType) and not isinstance(value.__self__, types.ModuleType):
            return getattr(self.copy(value.__self__), value.__name__)
        if _is_harmless(value):
            return value
        if kind is types.FunctionType:
            return self._function(value)
        if kind in (staticmethod, classmethod):
            return kind(self.copy(value.__func__))
        if kind is property:
            return property(self.copy(value.fget), self.copy(value.fset))
        if kind is type and _is_plain(value):
            return self._classes.get(value) or self._class(value)
        raise NotCopied

    def _function(self, function: Any) -> Any:
        variables = self._copies.setdefault(id(function.__globals__), {"__builtins__": builtins})
        cells = function.__closure__ or ()
        closure = tuple([self._copies.setdefault(id(cell), types.CellType()) for cell in cells])
        result = self._copies[id(function)] = types.FunctionType(function.__code__, variables, None, None, closure)
        for own, cell in zip(closure, cells):
            own.cell_contents = self.copy(cell.cell_contents)
        result.__defaults__ = self.copy(function.__defaults__)
        result.__kwdefaults__ = self.copy(function.__kwdefaults__)
        if vars(function):
            vars(result).update(self.copy(vars(function)))
        for instruction in _instructions(function.__code__):
            operation, name = instruction.opname, instruction.argval
            if operation in ("IMPORT_NAME", "LOAD_NAME") or (
                operation in ("LOAD_ATTR", "LOAD_METHOD") and name.startswith("__")
            ):
                raise NotCopied
            if operation in ("STORE_GLOBAL", "STORE_DEREF"):
                self.has_state = True
            if operation == "LOAD_GLOBAL" and name not in variables:
                variables[name] = self.copy(
                    function.__globals__[name] if name in function.__globals__ else getattr(builtins, name)
                )
        return result


def _instructions(code: types.CodeType) -> Iterator[dis.Instruction]:
    yield from dis.get_instructions(code)
    for constant in code.co_consts:
        if isinstance(constant, types.CodeType):
            yield from _instructions(constant)


def _is_plain(kind: type) -> bool:
    """Returns whether a class is written in Python, and its objects keep all their state in a dict."""
    return (
        type(kind) is type
        and "__dict__" in vars(kind.__mro__[-2:][0])
        and all(
            each.__flags__ & _IS_HEAP_TYPE and "__slots__" not in vars(each) and "__new__" not in vars(each)
            for each in kind.__mro__[:-1]
        )
    )


def _is_named_tuple(kind: type) -> bool:
    """Returns whether a class is a named tuple without methods of its own."""
    return (
        kind.__bases__ == (tuple,)
        and hasattr(kind, "_fields")
        and all(name in kind._fields or name.startswith("_") for name in vars(kind))
        and all(each.__module__ == "collections" for each in vars(kind).values() if type(each) is types.FunctionType)
    )


def _is_harmless(value: Any) -> bool:
    """Returns whether a value is a part of the standard library that only computes."""
    kind = type(value)
    if kind is types.ModuleType:
        return value.__name__ in _MODULES
    if kind is types.FunctionType:
        return value.__globals__.get("__name__") in _MODULES and value.__closure__ is None  # It may wrap any function.
    if kind in (types.MethodDescriptorType, types.WrapperDescriptorType):
        return _is_harmless(value.__objclass__)
    if kind is type and _is_named_tuple(value):
        return True
    if kind in (type, types.BuiltinFunctionType):
        if value.__module__ == "builtins":
            return value.__name__ in _BUILTINS or (kind is type and issubclass(value, Exception))
        return value.__module__ in _MODULES or value.__module__ in ("_bisect", "_functools", "_heapq", "_operator")
    return kind is re.Pattern
