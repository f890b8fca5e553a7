"""Hashes all that a task receives of the user's code, less what provably cannot affect some of its functions.

A task receives a pickle and the files of the user's modules. It never sees the script itself, so a script and a
notebook count through the functions and values in that pickle. The files count as a whole, without comments and line
numbers. Only an inert statement (see `_source`) is left out, and only if no code that counts can reach its name.

The hash decides what a cache, a resume and ``remember`` keep. It is the same in every run of a script.
"""

from __future__ import annotations

import abc
import builtins
import collections
import contextlib
import copyreg
import dataclasses
import enum
import functools
import hashlib
import itertools
import logging
import os
import random
import re
import sys
import types
from typing import Any, Callable, Iterable, Iterator, MutableMapping

from .. import _package
from .._errors import DefinitionError
from .._operators import _calls, _task
from .._records._values import PROTOCOL, SCALARS, BasePickler
from . import _bytecode, _modules, _source
from ._bytecode import Code, Path
from ._source import Statement
from ._usage import Usage

_ATOMS = SCALARS | {bytes, complex, type(...), type(NotImplemented)}
#: The generator behind the functions of the module random.
_SHARED_RANDOM = random.random.__self__  # type: ignore[attr-defined]
#: The members of a module that the import in a task sets.
_OF_THE_IMPORT = frozenset("__file__ __path__ __spec__ __loader__ __cached__ __builtins__ __warningregistry__".split())
#: The members of a class that the interpreter derives from the others or from line numbers, or that are read apart.
_DERIVED = frozenset(
    "__dict__ __weakref__ __firstlineno__ __static_attributes__ __slotnames__ _abc_impl __doc__ __annotations__"
    " __annotate__ __annotate_func__ __annotations_cache__ __classdictcell__".split()
)
#: The members of a `Caller` that decide when and where a function is called, and the name of its remembered results.
_SCHEDULING = frozenset(("retries", "needs", "calls_at_once", "identity"))
#: Of a long list, only so many strings may name an environment variable.
_MAX_STRINGS = 2000


class JobCode:
    """What the functions of one job need in a task.

    Attributes:
        definitions: The classes and functions that are pickled by value and have a name, by that name.
        problems: Describes each variable that cannot be pickled.
    """

    def __init__(self) -> None:
        self.modules = _modules.Modules()
        self.definitions: dict[str, Any] = {}
        self.problems: list[str] = []

    def define(self, value: Any) -> None:
        name = f"{value.__module__}:{value.__qualname__}"
        while self.definitions.setdefault(name, value) is not value:  # A notebook has defined the name again.
            name += "'"


def digest(value: Any) -> str:
    """Hashes a value that has no code of the user."""
    return Identity(JobCode(), value).finish(())


@dataclasses.dataclass(frozen=True)
class _Place:
    """Where an object was found.

    Attributes:
        variable: Describes the variable that holds it, for messages.
        owner: Describes the function of the user that uses it.
        code: The code of that function.
        is_used: False if only an annotation or the code of a library names it, and so its library is not in use.
        is_data: Whether it is in a list or a dict, from which it may get into a record.
    """

    variable: str = "a function"
    owner: str = "a function"
    code: Code | None = None
    is_used: bool = True
    is_data: bool = False


class Identity:
    """The identity of some functions. Create those of all functions of a job, and then call `finish` on each.

    Attributes:
        usage: What the functions use while they run.
        at_import: What the user's modules use while a task imports them. The variables that they compute from it get
            the submitter's values.
        portable: The user's classes and functions that the records may contain afterwards, by their ids.
        modules: The hash of each of the user's modules that counts. `finish` sets it.
    """

    def __init__(self, job: JobCode, value: Any) -> None:
        self.usage, self.at_import = Usage(), Usage()
        self.portable: dict[int, Any] = {}
        self.modules: dict[str, str] = {}
        self._job = job
        self._usage = self.usage
        self._hash = hashlib.sha256()
        self._seen: MutableMapping[int, tuple] = {}
        self._place = _Place()
        self._is_finishing = False
        self._operators: set[int] = set()
        self._used: set[tuple] = set()
        self._names: set[tuple] = set()
        self._classes: list[type] = []
        self._counted: dict[tuple[str, Statement], None] = {}
        self._followed: set[tuple[str, Statement]] = set()
        self._unpicklable = 0
        self._visit(value)
        self.portable = {key: each for key, each in self.portable.items() if key not in self._operators}

    def finish(self, others: Iterable[Any]) -> str:
        """Adds what the import of the job's modules does, and what reflection can find. Returns the hash.

        Args:
            others: All functions of the job. A task has them in the same namespace.
        """
        self._is_finishing = True
        modules = self._job.modules
        if self.usage.words & {"import_module", "__import__"}:
            for name in filter(_modules.own_path, sorted(sys.modules)):
                modules.add(name)
        if self.usage.reflects:
            self._visit(tuple(others))
            self._use_all()
        for kind in self._classes if "__subclasses__" in self.usage.words else ():  # This also ships them.
            self._visit(tuple(type.__subclasses__(kind)))
        self._usage = self.at_import
        if self.usage.finds_classes:
            self._use_classes()
        self._follow_imports()
        if self.at_import.reflects:
            self._use_all()
            self._follow_imports()
        self._note(self.usage.settings(self.at_import.keys))
        for name in modules.paths:
            source = modules.source(name)
            statements = [each.digest for each in source.statements if (name, each) in self._counted]
            is_open = self.usage.reflects or self.at_import.reflects  # It may import any file of a package.
            files = [each for each in modules.files(name).items() if not self._is_read(name, each[0], is_open)]
            if statements or files:
                self.modules[name] = hashlib.sha256(ascii((source.futures, statements, files)).encode()).hexdigest()[
                    :16
                ]
                self._note(name, self.modules[name])
        return self._hash.hexdigest()[:32]

    def _is_read(self, module: str, file: str, is_open: bool) -> bool:
        """Returns whether a shipped file is Python code that counts by its statements, or that nothing imports."""
        paths = self._job.modules.paths
        return file.endswith(".py") and (
            not is_open or os.path.join(os.path.dirname(paths[module]), file) in paths.values()
        )

    def _note(self, *words: Any) -> None:
        self._hash.update(ascii(words).encode())

    @contextlib.contextmanager
    def _at(self, **changes: Any) -> Iterator[None]:
        before, self._place = self._place, dataclasses.replace(self._place, **changes)
        try:
            yield
        finally:
            self._place = before

    # The files of the user's modules.

    def _use(self, module: str, path: Path, has_value: bool = True) -> None:
        """Adds a member of a module, or the whole module if the path is empty.

        Args:
            has_value: False for code that runs during an import, which does not see the submitter's values.
        """
        if module == "__main__" or not self._job.modules.add(module):
            self._note(module)
            self._use_library(*module.split("."), *path)
            return
        key = module, path, has_value, self._place.is_used, path and self._place.code and self._place.code.digest
        if key in self._used:
            return
        self._used.add(key)
        self._load(module)
        if not path or path[0] in ("__dict__", "__getattribute__"):
            self._use_whole(module, has_value)
            return
        name, rest = path[0], path[1:]
        source, values = self._job.modules.source(module), _variables(module)
        unpicklable = self._unpicklable
        if has_value and name in values and name not in _OF_THE_IMPORT:
            with self._at(variable=f"the variable '{name}' of the module {module}"):
                self._variable(f"{module}.{name}", values[name], rest)
        # Without a value, only the statements show what the task computes for the name.
        is_computed = has_value and (name not in values or unpicklable != self._unpicklable)
        for statement in source.binders(name):
            self._count(module, statement, is_computed)
        for target, member in source.aliases.get(name, ()):
            if is_computed or not has_value or target in self._job.modules.paths:
                self._use(target, member + rest, is_computed)
        for target, _ in source.aliases.get("*", ()):
            if target in self._job.modules.paths:
                self._use(target, ("__all__",), False)
                self._use(target, path, is_computed)
            elif name not in values and not source.binders(name) and not hasattr(builtins, name):
                self._use(target, path)
        if name not in values and not source.binders(name):
            if _modules.own_path(f"{module}.{name}"):
                self._use(f"{module}.{name}", rest, has_value)
            elif source.binders("__getattr__"):
                self._use(module, ("__getattr__",), has_value)

    def _use_library(self, *path: str) -> None:
        key = path, self._place.code and self._place.code.digest, id(self._usage)
        if self._place.is_used and key not in self._names:  # A table may have many objects of one class.
            self._names.add(key)
            self._usage.add_name(path, self._place.owner, self._place.code)

    def _load(self, module: str) -> None:
        """Adds the import of a module that this program has not imported, and so cannot give its values."""
        modules = self._job.modules
        if (module,) not in self._used and modules.add(module):
            self._used.add((module,))
            if modules.is_native(module):
                self._usage.add_name((module,), self._place.owner, None)
            if module not in sys.modules:
                for statement in modules.source(module).statements:
                    if not statement.is_inert:
                        self._count(module, statement, True)
                for imported in (module.rpartition(".")[0], *modules.source(module).modules):
                    self._load(imported)

    def _use_whole(self, module: str, has_value: bool) -> None:
        source, values = self._job.modules.source(module), _variables(module)
        for statement in source.statements:
            self._count(module, statement, has_value and module not in sys.modules)
        submodules = [each.rpartition(".")[2] for each in self._job.modules.paths if each.rpartition(".")[0] == module]
        for name in sorted({*values, *source.aliases, *submodules} - _OF_THE_IMPORT - {"*"}):
            is_library = isinstance(values.get(name), types.ModuleType) or (
                name not in values and name in source.aliases
            )
            with self._at(is_used=not is_library):  # The code of the module shows what it uses of a library.
                self._use(module, (name,), has_value)

    def _use_all(self) -> None:
        for module in list(self._job.modules.paths):
            self._use(module, (), self._usage is self.usage)

    def _use_classes(self) -> None:
        self._visit(tuple(each for each in list(self._job.definitions.values()) if isinstance(each, type)))
        for module in list(self._job.modules.paths):
            for statement in self._job.modules.source(module).statements:
                for name in sorted(statement.names) if statement.is_class else ():
                    self._use(module, (name,))

    def _count(self, module: str, statement: Statement, is_followed: bool) -> None:
        self._counted[module, statement] = None
        if is_followed:
            self._follow(module, statement)

    def _follow_imports(self) -> None:
        """Counts the statements that may have an effect, and then all that the counted ones name."""
        modules = self._job.modules
        while True:
            for module in list(modules.paths):
                for statement in modules.source(module).statements:
                    if not statement.is_inert or (statement.imports and not modules.add(statement.imports)):
                        self._counted[module, statement] = None
            pending = [each for each in self._counted if each not in self._followed]
            if not pending:
                return
            for module, statement in sorted(pending, key=lambda each: (each[0], each[1].digest)):
                self._follow(module, statement)

    def _follow(self, module: str, statement: Statement) -> None:
        """Adds what a statement names.

        It may hand its functions to a library, which calls them when the variables have the submitter's values.
        """
        if (module, statement) in self._followed:
            return
        self._followed.add((module, statement))
        package = self._job.modules.source(module).package
        is_running = self._usage is self.usage
        code = _bytecode.read(statement.code)
        with self._at(owner=f"the module {module}", code=code, is_used=True):
            self._usage.add_code(code, self._place.owner)
            self._usage.reflects |= bool(code.bare_calls & {"vars", "locals"})
            self._globals(module, code, is_running)
            for inner in map(_bytecode.read, _bytecode.nested(statement.code)):
                has_value = is_running or not statement.is_plain_class
                self._globals(module, inner, has_value)
                self._imports(inner, package, has_value)

    def _globals(self, module: str, code: Code, has_value: bool) -> None:
        source = self._job.modules.source(module)
        for path in sorted(code.globals):
            self._use(module, path, has_value)
            if not source.binders(path[0]) and hasattr(builtins, path[0]):
                self._use_library("builtins", path[0])

    def _imports(self, code: Code, package: str | None, has_value: bool = True) -> None:
        """Adds the import statements inside a function."""
        for each in code.imports:
            self._load(_source.absolute(each.module, package))
            target = _source.absolute(each.target, package)
            if each.member and _modules.own_path(f"{target}.{each.member[0]}"):
                self._load(f"{target}.{each.member[0]}")
            uses = {path[1:] for path in code.locals if path[0] == each.alias}
            for rest in [()] if each.is_global else sorted(uses):
                self._use(target, each.member + rest, has_value)

    # The values.

    def _variable(self, name: str, value: Any, rest: Path = ()) -> None:
        """Adds a variable, of which some code takes the attributes in `rest`."""
        self._note(name)
        if isinstance(value, types.ModuleType):
            self._note(value.__name__)
            self._use(value.__name__, rest)
        elif value is os.environ or value is os.getenv:
            self._use("os", ("environ" if value is os.environ else "getenv", *rest))
        else:
            self._visit(value)

    def _visit(self, value: Any) -> None:
        kind = type(value)
        if kind in (bytes, bytearray, memoryview):
            self._note(kind.__name__, len(value))
            self._hash.update(value)
        elif kind in _ATOMS:
            if kind is str:
                self._usage.add_strings((value,))
            self._note(hex(value) if kind is int else value, kind is int)
        elif kind is tuple:
            self._items("tuple", value)
        elif isinstance(value, types.ModuleType):
            self._variable("", value)
        elif kind is _task.Label or (isinstance(value, (type, types.FunctionType)) and self._is_library(value)):
            pass
        elif id(value) in self._seen:
            self._note("again", self._seen[id(value)][0])
        else:
            if kind is not types.BuiltinFunctionType:  # Each use of such a function says something about its library.
                self._seen[id(value)] = len(self._seen), value
            self._object(value, kind)

    def _items(self, kind: str, items: Any) -> None:
        self._note(kind, len(items))
        if len(items) > 16 and {str, float}.issuperset(map(type, items)):
            self._note(list(items))
            self._usage.add_strings(item for item in itertools.islice(items, _MAX_STRINGS) if type(item) is str)
        else:
            for item in items:
                self._visit(item)

    def _object(self, value: Any, kind: type) -> None:
        if kind in (list, dict, types.MappingProxyType) and not self._place.is_data:
            with self._at(is_data=True):
                self._object(value, kind)
        elif kind is list:
            self._items("list", value)
        elif kind in (dict, types.MappingProxyType):
            self._items("keys", value)
            self._items("values", value.values())
        elif isinstance(value, (set, frozenset)):
            is_ordered = {int, float, bool}.issuperset(map(type, value))  # The order of others differs between runs.
            self._note(list(value) if is_ordered else sorted(map(self._apart, value)))
            self._visit((kind, getattr(value, "__dict__", None)))
        elif kind is types.FunctionType:
            self._function(value)
        elif kind is types.CodeType:
            self._note(_bytecode.read(value).digest)
        elif isinstance(value, type):
            self._class(value)
        elif kind is _calls.Caller:
            function = _calls.callee(value.function)
            self._operators.update(map(id, (function, type(getattr(function, "__self__", function)))))
            self._visit(tuple(each for each in vars(value).items() if each[0] not in _SCHEDULING))
        elif kind is functools.cached_property:
            self._visit((kind, value.func))
        elif kind is _modules.CACHED:
            self._use_named(value)
            self._visit((value.__wrapped__, value.cache_parameters()))
        elif value is os.environ or value is _SHARED_RANDOM:
            self._use(*(("os", ("environ",)) if value is os.environ else ("random", ("random",))))
            del self._seen[id(value)]
        elif isinstance(value, logging.Logger):
            self._note(kind.__name__, value.name)
        else:
            self._reduced(value, kind)

    def _apart(self, value: Any) -> str:
        """Returns a hash of an element of a set that does not depend on the elements before it."""
        if type(value) in SCALARS:
            return ascii(value)
        before = self._hash, self._seen, self._used
        self._hash, self._seen, self._used = hashlib.sha256(), collections.ChainMap({}, self._seen), set(self._used)
        self._visit(value)
        found = self._hash.hexdigest()
        self._hash, self._seen, self._used = before
        return found

    def _reduced(self, value: Any, kind: type) -> None:
        """Adds what the pickle of an object contains."""
        try:
            registered = copyreg.dispatch_table  # type: ignore[attr-defined]
            reducer: Callable | None = BasePickler.dispatch_table.get(kind) or registered.get(kind)
            parts = reducer(value) if reducer else value.__reduce_ex__(PROTOCOL - 1)
        except Exception as error:
            reason = error if isinstance(error, DefinitionError) else f"it cannot be pickled ({error})"
            self._job.problems.append(f"{self._place.variable} holds a {kind.__name__}, and {reason}")
            self._unpicklable += 1
            self._visit(kind)
            return
        if isinstance(parts, str):
            self._note(parts)
            self._use(getattr(value, "__module__", None) or kind.__module__, tuple(parts.split(".")))
            return
        if kind is types.BuiltinMethodType and isinstance(value.__self__, type):
            self._use_library(value.__self__.__module__, value.__self__.__name__, value.__name__)
        self._visit(tuple(list(part) if isinstance(part, Iterator) else part for part in parts))
        if isinstance(value, enum.Enum):
            self._visit(tuple(vars(value).items()))
        elif kind is types.MethodType:
            self._visit(value.__func__)

    def _is_library(self, value: Any) -> bool:
        """Adds a function or class that a task imports from a library, and returns whether it is one."""
        module = getattr(value, "__module__", None) or "builtins"
        is_own = self._job.modules.add(module)
        if is_own or not (_is_importable(value) or (module == "builtins" and isinstance(value, type))):
            if isinstance(value, type) or self._place.is_data:
                self.portable[id(value)] = value
            return False
        self._note(module, value.__qualname__)
        self._use_library(*module.split("."), *value.__qualname__.split("."))
        return True

    def _use_named(self, value: Any) -> None:
        """Adds the statements that define a function or class in a task, or else ships it."""
        if _is_importable(value):
            self._note(value.__module__, value.__qualname__)
            self._use(value.__module__, tuple(value.__qualname__.split(".")), False)
        elif self._usage is self.at_import:  # Records cannot refer to it, and it may not be possible to pickle it.
            return
        elif isinstance(value, type) or (
            type(value) is types.FunctionType and value.__module__ == "__main__" and value.__qualname__.isidentifier()
        ):
            self._job.define(value)

    def _describe(self, value: Any, docstring: str | None) -> None:
        try:
            annotations = dict(value.__annotations__)
        except Exception:  # They may name something that only a type checker imports.
            annotations = {}
        with self._at(is_used=False):
            self._visit((value.__name__, docstring, tuple(annotations.items())))

    def _class(self, kind: type) -> None:
        self._use_named(kind)
        self._classes.append(kind)
        self._note(kind.__module__, kind.__qualname__)
        # The docstring that a dataclass gets shows the addresses of its defaults.
        is_generated = dataclasses.is_dataclass(kind) and str(kind.__doc__).startswith(f"{kind.__name__}(")
        with self._at(is_data=False, is_used=True):
            self._describe(kind, None if is_generated else kind.__doc__)
            self._visit((type(kind), kind.__bases__))
            if isinstance(kind, abc.ABCMeta):
                self._visit({each() for each in abc._get_dump(kind)[0]})  # type: ignore[attr-defined]
            for name, member in list(vars(kind).items()):
                if name not in _DERIVED:
                    with self._at(variable=f"the variable '{name}' of the class {kind.__name__}"):
                        self._variable(name, member)

    def _function(self, function: Any) -> None:
        self._use_named(function)
        code, file = _bytecode.read(function.__code__), function.__code__.co_filename
        self._note(code.digest)
        is_users = not (_package.contains(file) or file.startswith("<frozen") or _modules.is_library(file))
        owner = f"{function.__name__} ({os.path.basename(file)}:{function.__code__.co_firstlineno})"
        cells = {}
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            with contextlib.suppress(ValueError):  # The variable has not been assigned.
                cells[name] = cell.cell_contents
        with self._at(is_data=False, is_used=True, **({"owner": owner, "code": code} if is_users else {"code": None})):
            if is_users:
                self._usage.add_code(code, owner)
            else:
                self._use_library(*function.__globals__.get("__name__", "builtins").split("."), function.__name__)
            self._describe(function, function.__doc__)
            uses = sorted(code.locals.union((name,) for name in cells.keys() - {path[0] for path in code.locals}))
            self._variables(cells, uses, is_users)
            self._variable("defaults", (function.__defaults__, function.__kwdefaults__, vars(function)))
            with self._at(is_used=is_users):
                self._function_globals(function.__globals__, code, is_users)
                self._imports(code, function.__globals__.get("__package__"))

    def _function_globals(self, values: dict[str, Any], code: Code, is_users: bool) -> None:
        module = values.get("__name__", "")
        if module not in self._job.modules.paths and is_users:
            self._job.modules.add(module)
        if module in self._job.modules.paths and _variables(module) is values:
            self._check_random({path[0]: values.get(path[0]) for path in code.globals})
            self._globals(module, code, True)
            # A query may name a variable, which its library finds in the caller's frame.
            words = {word for text in code.strings if not text.isidentifier() for word in re.findall(r"\w+", text)}
            for word in sorted(words & values.keys()):
                if not callable(values[word]) and not isinstance(values[word], types.ModuleType):
                    self._use(module, (word,))
            return
        self._variables(values, sorted(code.globals), is_users)
        for name in {path[0] for path in code.globals} - values.keys():
            self._use_library("builtins", name)

    def _variables(self, values: dict[str, Any], paths: list[Path], is_users: bool) -> None:
        for name, *rest in (path for path in paths if path[0] in values):
            if is_users:
                self._check_random({name: values[name]})
            if name == "__builtins__":
                self._use_library("builtins")
                continue
            with self._at(**({"variable": f"the variable '{name}' of {self._place.owner}"} if is_users else {})):
                self._variable(name, values[name], tuple(rest))

    def _check_random(self, values: dict[str, Any]) -> None:
        for name, value in () if self._is_finishing else values.items():
            kind = type(value)
            if kind is random.Random or (
                kind.__module__.startswith("numpy.random") and kind.__name__ in ("Generator", "RandomState")
            ):
                raise DefinitionError(
                    f"{self._place.owner} uses the random number generator '{name}', of which each task would get an"
                    " equal copy: create one in the function and seed it from the record, or use sample"
                )


def _variables(module: str) -> dict[str, Any]:
    return getattr(sys.modules.get(module), "__dict__", {})


def _is_importable(value: Any) -> bool:
    """Returns whether a function or class is pickled by its name."""
    found: Any = sys.modules.get(getattr(value, "__module__", None) or "")
    if found is None or found.__name__ == "__main__":
        return False
    for part in value.__qualname__.split("."):
        found = getattr(found, part, None)
    return found is value or getattr(found, "__func__", None) is value
