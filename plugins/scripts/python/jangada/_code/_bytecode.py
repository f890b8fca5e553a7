"""Reads what a code object does and which names it uses, in the bytecode of Python 3.9 and later."""

from __future__ import annotations

import dis
import functools
import hashlib
import types
from typing import Any, Iterator, NamedTuple

#: A variable and the attributes that are then taken of it, such as ``("os", "path", "join")``.
Path = tuple[str, ...]

#: Starts the last element of a path that reads one environment variable, as in ``("os", "getenv", "=HOME")``.
KEY = "="

#: The flag CO_NESTED of the module inspect. It says only where a function is defined.
_NESTED_FLAG = 0x10
_ATTRIBUTES = frozenset(("LOAD_ATTR", "LOAD_METHOD", "STORE_ATTR", "DELETE_ATTR"))
_GLOBALS = frozenset(("LOAD_GLOBAL", "LOAD_NAME", "LOAD_FROM_DICT_OR_GLOBALS"))
_CELLS = frozenset(("LOAD_DEREF", "LOAD_CLASSDEREF", "LOAD_FROM_DICT_OR_DEREF"))
_CALLS = frozenset(("CALL", "CALL_FUNCTION", "CALL_METHOD"))
_PADDING = frozenset(("EXTENDED_ARG", "NOP", "PUSH_NULL", "PRECALL"))


class Import(NamedTuple):
    """One name that an import statement binds.

    Attributes:
        module: The module that is imported. It starts with dots if it is relative.
        target: The module whose member the name stands for, in the same form.
        member: That member, or nothing for the module itself.
    """

    alias: str
    module: str
    target: str
    member: Path
    is_global: bool


class Code(NamedTuple):
    """What a code object and those inside it use.

    Attributes:
        digest: Covers all but the name of the file, the name of the function and the numbers of the lines.
        globals: The paths that start at a global variable.
        locals: The paths that start at another variable.
        bare_calls: The names of the functions that are called without arguments.
    """

    digest: bytes
    globals: frozenset[Path]
    locals: frozenset[Path]
    attributes: frozenset[str]
    strings: frozenset[str]
    imports: tuple[Import, ...]
    bare_calls: frozenset[str]


def nested(code: types.CodeType) -> Iterator[types.CodeType]:
    """Yields the code objects directly inside another."""
    return (each for each in code.co_consts if isinstance(each, types.CodeType))


@functools.lru_cache(maxsize=4096)
def read(code: types.CodeType) -> Code:
    inner = [read(each) for each in nested(code)]
    instructions = list(dis.get_instructions(code))
    steps = [each for each in instructions if each.opname not in _PADDING]
    paths = list(_paths(steps, {*code.co_cellvars, *code.co_freevars}))
    own = (
        {path for operation, path in paths if operation in _GLOBALS},
        {path for operation, path in paths if operation != "LOAD_GLOBAL"},
        {step.argval for step in steps if step.opname in _ATTRIBUTES},
        {each for each in code.co_consts if type(each) is str},
    )
    calls = {
        step.argval
        for step, following in zip(steps, steps[1:])
        if type(step.argval) is str and following.opname in _CALLS and following.arg == 0
    }
    return Code(
        _digest(code, instructions),
        *(frozenset(found).union(*(each[index] for each in inner)) for index, found in enumerate(own, 1)),  # type: ignore
        tuple(_imports(steps)) + tuple(found for each in inner for found in each.imports),
        frozenset(calls).union(*(each.bare_calls for each in inner)),
    )


def _digest(code: types.CodeType, instructions: list[dis.Instruction]) -> bytes:
    text = [
        (step.opname, _constant(step.argval) if step.opcode in dis.hasconst else step.arg)
        for step, following in zip(instructions, [*instructions[1:], instructions[-1]])
        if (following.opname, following.argval) != ("STORE_NAME", "__firstlineno__")
    ]
    shape = code.co_argcount, code.co_posonlyargcount, code.co_kwonlyargcount, code.co_flags & ~_NESTED_FLAG
    names = code.co_names, code.co_varnames, code.co_cellvars, code.co_freevars
    docstring = [each for each in code.co_consts[:1] if type(each) is str]
    exceptions = getattr(code, "co_exceptiontable", b"")
    return hashlib.sha256(ascii((text, shape, names, docstring, exceptions)).encode()).digest()


def _constant(value: Any) -> Any:
    if isinstance(value, types.CodeType):
        return value.co_name, read(value).digest
    if type(value) is tuple:
        return tuple(map(_constant, value))
    if type(value) is frozenset:
        return sorted(ascii(_constant(each)) for each in value)
    return hex(value) if type(value) is int else ascii(value)


def _paths(steps: list[dis.Instruction], cells: set[str]) -> Iterator[tuple[str, Path]]:
    """Yields each load of a variable, with its operation. One instruction may store or load two variables."""
    for index, step in enumerate(steps):
        is_fast = "LOAD_FAST" in step.opname
        if not (is_fast or step.opname in _GLOBALS or step.opname in _CELLS):
            continue
        *others, last = step.argval if type(step.argval) is tuple else (step.argval,)
        if step.opname.startswith("LOAD_"):
            yield from ((step.opname, (name,)) for name in others if name not in cells)
        if is_fast and last in cells:  # This passes the cell to an inner function, whose code shows its use.
            continue
        path, end = [last], index + 1
        while steps[end].opname in _ATTRIBUTES:
            path.append(steps[end].argval)
            end += 1
        if "environ" in path or "getenv" in path:
            path += _key(steps[end : end + 3])
        yield step.opname, tuple(path)


def _key(steps: list[dis.Instruction]) -> list[str]:
    """Returns the constant with which some instructions index a value, or call it, perhaps with a default."""
    if len(steps) < 3 or steps[0].opname != "LOAD_CONST" or type(steps[0].argval) is not str:
        return []
    is_index = steps[1].opname in ("BINARY_SUBSCR", "STORE_SUBSCR") or steps[1].argrepr == "[]"
    has_default = steps[1].opname.startswith("LOAD_") and steps[1].opname not in _ATTRIBUTES
    call = steps[2 if has_default else 1]
    return [KEY + steps[0].argval] if is_index or (call.opname in _CALLS and call.arg == 1 + has_default) else []


def _imports(steps: list[dis.Instruction]) -> Iterator[Import]:
    for index, step in enumerate(steps):
        if step.opname != "IMPORT_NAME":
            continue
        module, members = "." * steps[index - 2].argval + step.argval, steps[index - 1].argval
        if members == ("*",):
            yield Import("*", module, module, (), False)
            continue
        target = module if members or steps[index + 1].opname == "IMPORT_FROM" else module.partition(".")[0]
        stores = (each for each in steps[index:] if each.opname.startswith("STORE_"))
        for member, store in zip([(each,) for each in members] if members else [()], stores):
            alias = store.argval[0] if type(store.argval) is tuple else store.argval
            yield Import(alias, module, target, member, store.opname == "STORE_GLOBAL")
