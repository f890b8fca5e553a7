"""Finds everything that a job's functions can reach, and hashes it.

The hash decides which finished work a resume keeps. It covers bytecode and values, but no names of files, line numbers,
comments or docstrings. It is the same in every run of a script.
"""

from __future__ import annotations

import ast
import collections
import copyreg
import dis
import functools
import hashlib
import importlib.machinery
import importlib.util
import itertools
import logging
import os
import pathlib
import random
import re
import sys
import sysconfig
import time
import types
from typing import Any, Iterable, Iterator, MutableMapping, NamedTuple

from .. import _package
from .._errors import DefinitionError
from .._operators import _calls, _reads, _task
from .._records._values import PROTOCOL, SCALARS, BasePickler

_ATOMS = SCALARS | {bytes, complex, type(...), type(NotImplemented)}
_CACHED = type(functools.lru_cache(len))
#: The generator behind the functions of the module random.
_SHARED_RANDOM = random.random.__self__  # type: ignore[attr-defined]
_SHIPPED_APART = ("jangada", "cloudpickle")
_NEED_PYARROW = ("jangada._operators._arrow", "jangada._records._ipc")
_STANDARD = tuple({os.path.join(os.path.realpath(sysconfig.get_path(name)), "") for name in ("stdlib", "platstdlib")})
_PICKLERS = {"pickle", "pkl", "cloudpickle", "dill", "joblib", "torch", "allow_pickle"}
_CLOCKS = frozenset(("now", "today", "utcnow"))
#: The functions of the module time that give the date. The other clocks can only measure a duration.
_SYSTEM_CLOCKS = frozenset(("time", "time_ns"))
#: These give the present time if they have no argument.
_CONVERSIONS = frozenset(("gmtime", "localtime", "ctime", "asctime"))
#: These of pandas and NumPy give it for the strings "now" and "today".
_DATE_PARSERS = frozenset(("to_datetime", "Timestamp", "datetime64"))
_RANDOM_IDS = frozenset(("urandom", "uuid1", "uuid4"))
_RANDOM_DRAWS = frozenset("random rand randn randint choice choices sample shuffle permutation uniform normal".split())
_GENERATORS = frozenset(("Random", "RandomState", "default_rng", "SystemRandom"))
_SEEDS = _GENERATORS | {"seed"}
_CALLS = frozenset(("CALL", "CALL_FUNCTION", "CALL_METHOD"))
_READER = re.compile(r"(read|scan)_\w+|load|dataset|from_pretrained")
_ENVIRONMENT = frozenset(("environ", "getenv", "expandvars"))
#: Of the strings in the values of one chain, only so many may name a file or an environment variable.
_MAX_STRINGS = 20_000
#: The names with which code reads what otherwise only describes a class or a function, and the attribute of each.
_INTROSPECTION = {
    **{name: name for name in ("__doc__", "__name__", "__qualname__", "__annotations__", "__subclasses__")},
    **dict.fromkeys(("get_type_hints", "get_annotations", "signature"), "__annotations__"),
    "getdoc": "__doc__",
}
#: The members of a module that depend on where it is, or that the interpreter owns.
_OF_THE_IMPORT = frozenset("__file__ __path__ __spec__ __loader__ __cached__ __builtins__".split())

#: Environment variables that describe a machine, so that a task should see its own.
OF_THE_MACHINE = re.compile(
    r"HOME|PATH|USER|LOGNAME|HOSTNAME|PWD|TMPDIR|TZ|LANG|LC_.*|CUDA_VISIBLE_DEVICES|.*_THREADS|PYTHON.*"
)
#: The renewal of a credential must not repeat finished work, and its hash must not be stored.
_CREDENTIAL = re.compile(
    r"(.*_)?((API|ACCESS|SECRET|PRIVATE)_?KEY(_ID)?|TOKEN|SECRET|PASSWORD|PASSWD|CREDENTIALS)", re.IGNORECASE
)
#: The members of a class that do not affect what it computes.
_DESCRIPTIONS = frozenset(
    "__dict__ __weakref__ __doc__ __firstlineno__ __static_attributes__ __annotations__ __annotate_func__"
    " __annotations_cache__ __slotnames__ __module__ _abc_impl".split()
)


class Code(NamedTuple):
    """What a code object and those inside it use.

    Attributes:
        names: All names of global variables, attributes and modules.
        passed: The variables that are used for more than to get an attribute.
        imports: The name, level and imported names of each import statement.
        members: Each variable from which an attribute is read, with that attribute.
        bare_calls: The names of the functions that are called without arguments.
    """

    digest: bytes
    globals: tuple
    names: tuple
    strings: frozenset
    imports: tuple
    passed: frozenset
    members: frozenset
    bare_calls: frozenset


@functools.lru_cache(maxsize=4096)
def read(code: types.CodeType) -> Code:
    inner = [read(each) for each in code.co_consts if isinstance(each, types.CodeType)]
    steps = [each for each in dis.get_instructions(code) if each.opname not in ("EXTENDED_ARG", "NOP")]
    text = [(step.opname, _constant(step.argval) if step.opcode in dis.hasconst else step.arg) for step in steps]
    shape = (
        code.co_argcount,
        code.co_kwonlyargcount,
        code.co_flags & 0x2AC,
        code.co_names,
        code.co_varnames,
        code.co_freevars,
    )
    imports = [
        (step.argval, steps[index - 2].argval, tuple(steps[index - 1].argval or ()))
        for index, step in enumerate(steps)
        if step.opname == "IMPORT_NAME"
    ]
    return Code(
        hashlib.sha256(repr((text, shape, getattr(code, "co_exceptiontable", b""))).encode()).digest(),
        tuple(
            sorted(
                {step.argval for step in steps if step.opname in ("LOAD_GLOBAL", "LOAD_NAME")}.union(
                    *(each.globals for each in inner)
                )
            )
        ),
        tuple(sorted(set(code.co_names).union(*(each.names for each in inner)))),
        frozenset(each for each in code.co_consts if type(each) is str).union(*(each.strings for each in inner)),
        tuple(imports) + sum((each.imports for each in inner), ()),
        frozenset(
            name
            for step, following in zip(steps, steps[1:])
            if step.opname.startswith("LOAD_")
            and step.opname not in ("LOAD_CONST", "LOAD_CLOSURE")
            and following.opname not in ("LOAD_ATTR", "LOAD_METHOD")
            for name in (step.argval if type(step.argval) is tuple else (step.argval,))
        ).union(*(each.passed for each in inner)),
        frozenset(
            (step.argval, following.argval)
            for step, following in zip(steps, steps[1:])
            if type(step.argval) is str and following.opname in ("LOAD_ATTR", "LOAD_METHOD")
        ).union(*(each.members for each in inner)),
        _bare_calls(steps).union(*(each.bare_calls for each in inner)),
    )


def _bare_calls(steps: list[dis.Instruction]) -> frozenset:
    named = [each for each in steps if each.opname not in ("PUSH_NULL", "PRECALL")]
    return frozenset(
        step.argval
        for step, following in zip(named, named[1:])
        if type(step.argval) is str and following.opname in _CALLS and following.arg == 0
    )


def _constant(value: Any) -> Any:
    if isinstance(value, types.CodeType):
        return read(value).digest
    return sorted(map(ascii, value)) if type(value) is frozenset else ascii(value)


@functools.lru_cache(maxsize=None)
def _is_library(path: str) -> bool:
    real = os.path.realpath(path)
    return os.path.join(real, "").startswith(_STANDARD) or bool(
        {"site-packages", "dist-packages"} & set(real.split(os.sep))
    )


def library_paths() -> list[str]:
    """Returns the entries of the module search path that do not hold the user's own code."""
    return [path for path in sys.path if _is_library(path or ".") or os.path.isfile(path)]


def own_path(name: str) -> str | None:
    """Returns the file of one of the user's own modules, or the directory of a namespace package.

    It imports nothing.
    """
    top, *rest = name.split(".")
    if top in _SHIPPED_APART or top in ("", "__main__", "__mp_main__") or top in sys.builtin_module_names:
        return None
    try:
        spec = getattr(sys.modules[top], "__spec__", None) if top in sys.modules else importlib.util.find_spec(top)
    except (ImportError, ValueError):
        return None
    if spec is None:
        return None
    bases = list(spec.submodule_search_locations or ())
    candidates = [spec.origin] if not rest and spec.has_location else []
    for base in [os.path.join(each, *rest) for each in bases] if not candidates else ():
        candidates += [os.path.join(base, "__init__.py"), base + ".py", base]
    return next((path for path in candidates if path and os.path.exists(path) and not _is_library(path)), None)


def _nested(code: types.CodeType) -> Iterator[types.CodeType]:
    for each in code.co_consts:
        if isinstance(each, types.CodeType):
            yield each
            yield from _nested(each)


def check_unedited(name: str, path: str) -> None:
    """Refuses an imported module whose file now has other functions, because tasks would import those."""
    module = sys.modules.get(name)
    loader = getattr(module, "__loader__", None)
    if (
        type(loader) is not importlib.machinery.SourceFileLoader
    ):  # Other loaders, such as that of pytest, change the code.
        return
    try:
        present = set(_nested(loader.source_to_code(loader.get_data(path), path)))
    except SyntaxError:
        present = set()
    values = list(vars(module).values())
    for value in values + [member for each in values if isinstance(each, type) for member in vars(each).values()]:
        while type(value) in (staticmethod, classmethod, _CACHED) or (
            type(value) is types.FunctionType and "__wrapped__" in vars(value)
        ):
            value = value.__func__ if type(value) in (staticmethod, classmethod) else value.__wrapped__
        code = value.__code__ if type(value) is types.FunctionType else None
        if (
            code
            and code.co_filename == path
            and code not in present
            and read(code).digest not in {read(each).digest for each in present}
        ):
            raise DefinitionError(
                f"the function {code.co_name} in {path} has been edited since the module was imported, so tasks would"
                f" run other code than this program: call importlib.reload({name}) and import its names again, or"
                " restart the program"
            )


def package_files(directory: str) -> Iterator[str]:
    for parent, directories, files in os.walk(directory, followlinks=True):
        directories[:] = sorted(name for name in directories if name != "__pycache__" and not name.startswith("."))
        yield from (os.path.join(parent, name) for name in sorted(files) if not name.startswith("."))


def file_digest(path: str) -> bytes:
    digest = hashlib.sha256()
    for file in package_files(path) if os.path.isdir(path) else [path]:
        digest.update(os.path.relpath(file, path).encode("utf-8", "surrogateescape") + b"\0")
        with open(file, "rb") as content:
            for block in iter(lambda: content.read(1 << 20), b""):
                digest.update(block)
    return digest.digest()


def _absolute(name: str, level: int, package: str | None) -> str:
    try:
        return importlib.util.resolve_name("." * level + name, package) if level else name
    except (ImportError, ValueError):
        return ""


def is_importable(value: Any) -> bool:
    """Returns whether a function or class is pickled by its name."""
    found: Any = sys.modules.get(getattr(value, "__module__", None) or "")
    if found is None or found.__name__ == "__main__":
        return False
    for part in value.__qualname__.split("."):
        found = getattr(found, part, None)
    return found is value or getattr(found, "__func__", None) is value


class Usage:
    """What some functions may use beyond their own code and values.

    Attributes:
        unpickles: Whether they may load a pickle.
        described: The attributes such as ``__doc__`` that they read of classes and functions.
        environment: Describes one that reads the environment, or is empty.
        volatile: Describes one that reads the date or draws random numbers, or is empty.
        strings: The short strings in their code and their values.
        literals: Those of them that the code may use as paths, whether or not these exist.
    """

    def __init__(self) -> None:
        self.unpickles = False
        self.described: set[str] = set()
        self.environment = ""
        self.volatile = ""
        self.strings: set[str] = set()
        self.literals: set[str] = set()

    def add_string(self, text: str) -> None:
        if len(self.strings) < _MAX_STRINGS and len(text) < 1024:
            self.strings.add(text)

    def paths(self) -> list[str]:
        """Returns the strings that may name a file or a directory."""
        candidates = filter(_reads.PATH.fullmatch, self.strings)
        return sorted(self.literals.union(each for each in candidates if os.path.isabs(each) or os.path.exists(each)))


class Reach:
    """What the functions of one job reach.

    Attributes:
        modules: The path of each of the user's own modules, by its name.
        libraries: The names of the other top-level modules.
        definitions: The classes and functions that are pickled by value and have a name, by that name.
        variables: The environment variables that the code may read, each with a function that does so.
        reads_environment: Whether the code reads the environment at all.
        problems: Describes each variable that cannot be pickled.
        usage: What the functions of the last chain use beyond their own code and values.
    """

    def __init__(self) -> None:
        self.modules: dict[str, str] = {}
        self.libraries: set[str] = set()
        self.definitions: dict[str, Any] = {}
        self.variables: dict[str, str] = {}
        self.reads_environment = False
        self.problems: list[str] = []
        self.usage = Usage()
        self._imports: dict[str, list[str]] = {}
        self._data: dict[str, bytes] = {}

    def digest(self, value: Any) -> str:
        """Hashes a value with all that its functions use, and replaces `usage`."""
        self.usage = usage = Usage()
        described = None
        while described != usage.described:  # A function may read the description of one that was visited before.
            described = set(usage.described)
            walk = _Walk(self, {}, "a function")
            walk.visit(value)
        if usage.environment:
            walk.visit(self._environment(usage))
        return walk.hash.hexdigest()[:32]

    def _environment(self, usage: Usage) -> tuple:
        """Returns the environment variables that some functions may read. A string may be part of a name."""
        names = usage.strings.union(*(re.findall(r"\$\{?(\w+)", each) for each in usage.strings))
        starts = tuple(each for each in names if re.fullmatch(r"\w+_", each))  # As in "RATE_" + country.
        ends = tuple(each for each in names if re.fullmatch(r"_[A-Z]\w*", each))
        names = {name for name in os.environ if name in names or name.startswith(starts) or name.endswith(ends)}
        self.variables.update(dict.fromkeys(names, usage.environment))
        self.reads_environment = True
        kept = (name for name in names if not OF_THE_MACHINE.fullmatch(name) and not _CREDENTIAL.fullmatch(name))
        return tuple((name, os.environ[name]) for name in sorted(kept))

    def add_module(self, name: str) -> bool:
        """Notes a module and those that it imports, and returns whether it is the user's own."""
        if name in self.modules or name in self.libraries:
            return name in self.modules
        path = own_path(name)
        if path is None:
            top = name.partition(".")[0]
            self.libraries.update([] if own_path(top) else ["pyarrow" if name in _NEED_PYARROW else top])
            return False
        self.modules[name] = path
        self._imports[name] = [name.rpartition(".")[0], *_imports_of(name, path)]
        for imported in filter(None, self._imports[name]):
            self.add_module(imported)
        return True

    def sources(self, name: str) -> list[bytes]:
        """Returns the hashes of the files of an own module that has not been imported, and of those that it imports."""
        names, pending = set(), [name]
        while pending:
            each = pending.pop()
            if each in self.modules and each not in names:
                names.add(each)
                pending += self._imports[each]
        files = [self.modules[each] for each in sorted(names) if os.path.isfile(self.modules[each])]
        for file in (each for each in files if each.endswith(".py")):
            text = pathlib.Path(file).read_text(errors="replace")
            for _, quoted in re.findall(r"(['\"])([^'\"\n]+)\1", text):
                self.usage.add_string(quoted)
            if any(word in text for word in _ENVIRONMENT):
                self.usage.environment = os.path.basename(file)
        return [file_digest(file) for file in files]

    def package(self, name: str) -> tuple[str, str] | None:
        """Returns the name and directory of the outermost regular package that contains an own module."""
        parts = name.split(".")
        for outer in (".".join(parts[:count]) for count in range(1, len(parts) + 1)):
            if os.path.basename(self.modules.get(outer, "")) == "__init__.py":
                return outer, os.path.dirname(self.modules[outer])
        return None

    def data(self, name: str) -> bytes:
        """Returns the hash of the files other than Python code in the package of an own module."""
        _, directory = self.package(name) or ("", "")
        if directory and directory not in self._data:
            self._data[directory] = b"".join(
                file_digest(file) for file in package_files(directory) if not file.endswith(".py")
            )
        return self._data.get(directory, b"")

    def define(self, value: Any) -> None:
        name = f"{value.__module__}:{value.__qualname__}"
        while self.definitions.setdefault(name, value) is not value:  # A notebook has defined the name again.
            name += "'"


def _imports_of(name: str, path: str) -> Iterator[str]:
    if not path.endswith(".py"):
        return
    with open(path, "rb") as source:
        try:
            tree = ast.parse(source.read())
        except (SyntaxError, ValueError):
            return  # The task that imports the file reports this.
    package = name if os.path.basename(path) == "__init__.py" else name.rpartition(".")[0]
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            base = _absolute(node.module or "", node.level, package)
            yield base
            yield from (f"{base}.{alias.name}" for alias in node.names if own_path(f"{base}.{alias.name}"))


class _Walk:
    """Hashes one value. `where` names the variable that holds the current object, for messages."""

    def __init__(self, reach: Reach, seen: MutableMapping[int, tuple], where: str) -> None:
        self.hash = hashlib.sha256()
        self._reach = reach
        self._seen = seen
        self._where = where

    def _note(self, *words: Any) -> None:
        self.hash.update(ascii(words).encode())

    def visit(self, value: Any) -> None:
        kind = type(value)
        if kind in (bytes, bytearray, memoryview):
            self._note("bytes", len(value))
            self.hash.update(value)
        elif kind in _ATOMS:
            if kind is str:
                self._reach.usage.add_string(value)
            self._note(hex(value) if kind is int else value, kind is int)
        elif kind is tuple:
            self._items("tuple", value)
        elif id(value) in self._seen:
            self._note("again", self._seen[id(value)][0])
        elif kind is not _task.Label:
            self._seen[id(value)] = len(self._seen), value
            self._object(value, kind)

    def _items(self, kind: str, items: Any) -> None:
        self._note(kind, len(items))
        if len(items) > 16 and {str, float}.issuperset(map(type, items)):
            self._note(list(items))
            for text in (item for item in itertools.islice(items, _MAX_STRINGS // 10) if type(item) is str):
                self._reach.usage.add_string(text)
        else:
            for item in items:
                self.visit(item)

    def _object(self, value: Any, kind: type) -> None:
        if kind is list:
            self._items("list", value)
        elif kind is dict:
            self._items("keys", value)
            self._items("values", value.values())
        elif isinstance(value, (set, frozenset)):
            self._note(kind.__name__, sorted(map(self._apart, value)))
        elif kind is types.FunctionType:
            self._function(value)
        elif kind is types.CodeType:
            self._note(read(value).digest)
        elif isinstance(value, types.ModuleType):
            self._module(value.__name__, None)
        elif isinstance(value, type):
            self._class(value)
        elif kind is _calls.Caller:
            self.visit(
                (value.function, value.is_class, value.rejects, value.remember)
            )  # Retries and needs change no result.
        elif kind is types.MappingProxyType:
            self.visit(dict(value))
        elif kind is property:
            self.visit((value.fget, value.fset))
        elif kind in (staticmethod, classmethod, types.MethodType):
            self.visit((value.__func__, getattr(value, "__self__", None)))
        elif kind is functools.cached_property:
            self.visit(value.func)
        elif kind is _CACHED:
            self.visit(value.__wrapped__)
        elif value is os.environ or value is _SHARED_RANDOM or isinstance(value, logging.Logger):
            self._note(kind.__name__)
        else:
            if isinstance(value, pathlib.PurePath):
                self._reach.usage.literals.add(str(value))
            self._reduced(value, kind)

    def _apart(self, value: Any) -> str:
        if type(value) in SCALARS:
            return ascii(value)
        walk = _Walk(self._reach, collections.ChainMap({}, self._seen), self._where)
        walk.visit(value)
        return walk.hash.hexdigest()

    def _reduced(self, value: Any, kind: type) -> None:
        try:
            registered = copyreg.dispatch_table  # type: ignore[attr-defined]
            reducer = BasePickler.dispatch_table.get(kind) or registered.get(kind)
            parts = reducer(value) if reducer else value.__reduce_ex__(PROTOCOL - 1)
        except Exception as error:
            reason = error if isinstance(error, DefinitionError) else f"it cannot be pickled ({error})"
            self._reach.problems.append(f"{self._where} holds a {kind.__name__}, and {reason}")
            self._note(kind.__qualname__)
            return
        if isinstance(parts, str):
            self._reach.add_module(getattr(value, "__module__", None) or "builtins")
            self._note(parts)
        else:
            self.visit(tuple(list(part) if isinstance(part, Iterator) else part for part in parts))

    def _is_library(self, value: Any) -> bool:
        module = getattr(value, "__module__", None) or "builtins"
        is_own = self._reach.add_module(module)
        self._note(self._reach.data(module) if is_own else None)
        is_named = is_importable(value) or (module == "builtins" and isinstance(value, type))
        if is_named:
            self._note(module, value.__qualname__)
        elif isinstance(value, type) or (module == "__main__" and value.__qualname__.isidentifier()):
            self._reach.define(value)
        return is_named and not is_own

    def _class(self, kind: type) -> None:
        if not self._is_library(kind):
            self._note(kind.__qualname__)
            self.visit(kind.__bases__)
            self._descriptions(kind)
            for name in sorted(vars(kind).keys() - _DESCRIPTIONS):
                self._variable(name, f"the class {kind.__name__}", vars(kind)[name])

    def _descriptions(self, value: Any) -> None:
        """Visits those descriptions of a class or a function that some code reads."""
        for name in sorted(self._reach.usage.described):
            found = getattr(value, name, None)
            if name != "__subclasses__":
                self.visit(str(found))
            elif found is not None:
                self.visit(tuple(type.__subclasses__(value)))

    def _variable(self, name: str, owner: str, value: Any, user: Code | None = None) -> None:
        before = self._where
        if owner:
            self._where = f"the variable '{name}' of {owner}"
        self._note(name)
        if owner and type(value) is str and len(value) < 1024 and _reads.PATH.fullmatch(value):
            self._reach.usage.literals.add(value)
        if isinstance(value, types.ModuleType) and user is not None:
            self._module(value.__name__, None if name in user.passed else user)
        else:
            self.visit(value)
        self._where = before

    def _function(self, function: Any) -> None:
        if self._is_library(function):
            return
        code = read(function.__code__)
        self._note(code.digest)
        file = function.__code__.co_filename
        is_ours = _package.contains(file)
        owner = (
            ""
            if is_ours or _is_library(file)
            else f"{function.__name__} ({os.path.basename(file)}:{function.__code__.co_firstlineno})"
        )
        names = set(code.names)
        if owner and ("read_pickle" in names or (names & {"load", "loads", "Unpickler"} and names & _PICKLERS)):
            self._reach.usage.unpickles = True
        values = {
            name: function.__globals__[name]
            for name in code.globals
            if name in function.__globals__ and name != "__file__"
        }
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            try:
                values[name] = cell.cell_contents
            except ValueError:  # The variable has not been assigned.
                pass
        if owner:
            self._add_usage(owner, code, values)
            self._descriptions(function)
        for name, value in values.items():
            if owner and _is_random(value):
                raise DefinitionError(
                    f"{owner} uses the random number generator '{name}', of which each task would get an equal copy:"
                    " create one in the function and seed it from the record, or use sample"
                )
            self._variable(name, owner, value, code)
        if owner and {"globals", "eval", "query"} & set(code.names) and function.__module__ not in (None, "__main__"):
            self._module(function.__module__, None)
        if owner and "argv" in code.names:
            self._note(
                [
                    word
                    for word in sys.argv[1:]
                    if not re.fullmatch(r"--(resume|from-step|keep-results).*|job-\d+", word)
                ]
            )
        self._variable("defaults", owner, (function.__defaults__, function.__kwdefaults__, vars(function)))
        imports = [
            (_absolute(name, level, function.__globals__.get("__package__")), members)
            for name, level, members in code.imports
        ]
        if "import_module" in code.names or "__import__" in code.names:
            imports += [(name, ()) for name in sorted(sys.modules) if own_path(name)]
        for name, members in imports:
            for each in (name, *(f"{name}.{member}" for member in members if own_path(f"{name}.{member}"))):
                self._module(each, None if names & {"getattr", "vars"} else code)  # The module may have an alias.

    def _add_usage(self, owner: str, code: Code, values: dict) -> None:
        """Notes what a function of the user may use beyond its own code and values."""
        usage, names = self._reach.usage, set(code.names)
        reads_files = any(map(_READER.fullmatch, names))
        for text in (each for each in sorted(code.strings) if 0 < len(each) < 1024):
            usage.add_string(text)
            if _reads.PATH.fullmatch(text) or (reads_files and text.isprintable() and os.path.isdir(text)):
                usage.literals.add(text)
        usage.described.update(_INTROSPECTION[name] for name in names & _INTROSPECTION.keys())
        if _ENVIRONMENT & {*names, *values}:
            usage.environment = owner
        calls = (_CLOCKS - values.keys() | _RANDOM_IDS) & names | _system_clocks(code, values)
        draws = "random" in names and names & _RANDOM_DRAWS - {"random"} or _uses_shared_random(values.values())
        if calls:
            usage.volatile = f"{owner} calls {min(calls)}"
        elif (draws and not names & _SEEDS) or code.bare_calls & _GENERATORS:
            usage.volatile = f"{owner} draws random numbers"

    def _module(self, name: str, user: Code | None, depth: int = 0) -> None:
        """Visits those members of an own module that some code names, or all of them if it may pass the module on."""
        self._note(name)
        if not self._reach.add_module(name) and name != "__main__":
            return
        self._note(self._reach.data(name))
        if name not in sys.modules:
            self._note(self._reach.sources(name))
            return
        values = vars(sys.modules[name])
        members = list(values) if user is None or name.rpartition(".")[2] in user.passed else user.names
        for member in (each for each in members if each in values and _is_member(each, user)):
            if not isinstance(values[member], types.ModuleType):
                self._variable(member, f"the module {name}", values[member])
            elif depth < (4 if user else 1):
                self._module(values[member].__name__, user, depth + 1)


def _is_member(name: str, user: Code | None) -> bool:
    """Returns whether a variable of a module counts for some code. One like ``__version__`` does if it is named."""
    return not name.startswith("__") or (user is not None and name in user.names and name not in _OF_THE_IMPORT)


def _system_clocks(code: Code, values: dict) -> set[str]:
    """Returns the functions, other than `_CLOCKS`, with which some code reads the date."""
    modules = {name for name, _, _ in code.imports if name == "time"}
    modules.update(name for name, value in values.items() if value is time)
    found = {member for owner, member in code.members if owner in modules}
    found.update(name for name in _SYSTEM_CLOCKS for value in values.values() if value is getattr(time, name))
    clocks = found & _SYSTEM_CLOCKS | code.bare_calls & _CONVERSIONS
    if "strftime" in found and not _CONVERSIONS.union(["strptime", "timetuple"]).intersection(code.names):
        clocks.add("strftime")
    parsers = _DATE_PARSERS.intersection(code.names) if code.strings & {"now", "today"} else ()
    return {f"time.{name}" for name in clocks}.union(parsers)


def _uses_shared_random(values: Iterable[Any]) -> bool:
    methods = (each for each in values if isinstance(each, (types.MethodType, types.BuiltinMethodType)))
    return any(each is random for each in values) or any(each.__self__ is _SHARED_RANDOM for each in methods)


def _is_random(value: Any) -> bool:
    kind = type(value)
    return kind is random.Random or (
        kind.__module__.startswith("numpy.random") and kind.__name__ in ("Generator", "RandomState")
    )
