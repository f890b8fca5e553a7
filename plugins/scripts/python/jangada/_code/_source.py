"""Divides the file of a module into its statements, and proves that some of them do nothing but bind a name.

Such a statement is *inert*: it can affect only code that uses its name. Every other statement can affect any function
of a process that imports the module.
"""

from __future__ import annotations

import ast
import functools
import hashlib
import importlib.util
import os
import re
import types
import warnings
from typing import Iterable, Iterator

from .._operators import _libraries

#: Calling one of these with literals, decorating with it or deriving from it changes no other object.
_HARMLESS = frozenset(
    "builtins.object builtins.Exception builtins.ValueError builtins.str builtins.int builtins.float builtins.dict"
    " builtins.list builtins.set builtins.frozenset builtins.tuple builtins.range builtins.property"
    " builtins.staticmethod builtins.classmethod collections.namedtuple contextlib.contextmanager"
    " dataclasses.dataclass dataclasses.field decimal.Decimal enum.Enum enum.IntEnum enum.auto functools.cache"
    " functools.cached_property functools.lru_cache functools.total_ordering logging.getLogger re.compile"
    " typing.NamedTuple typing.TypedDict".split()
)
_CONSTANT = re.compile(r"re\.[A-Z]+|math\.(pi|e|inf)")
#: The interpreter uses the other names with two underscores by itself, such as ``__getattr__``.
_DESCRIPTIONS = ("__all__", "__author__", "__doc__", "__version__")
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_MAIN_TEST = ast.dump(ast.parse("__name__ == '__main__'", mode="eval").body)


def absolute(name: str, package: str | None) -> str:
    """Resolves the name of a module that may start with dots. Returns an empty string if that is not possible."""
    try:
        return importlib.util.resolve_name(name, package)
    except (ImportError, ValueError):
        return ""


class Statement:
    """One statement at the top level of a module. An import of several names counts as one for each.

    Attributes:
        names: The global variables that it may bind.
        imports: The module that an inert import statement loads, which may have effects of its own.
    """

    def __init__(self, node: ast.stmt, names: Iterable[str], is_inert: bool, imports: str) -> None:
        self._node = node
        self.names = frozenset(names)
        self.is_inert = is_inert
        self.imports = imports
        self.is_class = isinstance(node, ast.ClassDef)
        self.is_plain_class = isinstance(node, ast.ClassDef) and not node.decorator_list

    @functools.cached_property
    def digest(self) -> bytes:
        return hashlib.sha256(ascii(ast.dump(self._node)).encode()).digest()

    @functools.cached_property
    def code(self) -> types.CodeType:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # The import gives them.
            try:
                return compile(ast.Module([self._node], []), "", "exec", dont_inherit=True)
            except SyntaxError:  # The task that imports the file reports this.
                return compile("", "", "exec")


class Source:
    """The file of a module. Immutable.

    Attributes:
        modules: The modules that it imports, also inside functions.
        members: The full names that it imports from modules. They may be modules too.
        futures: Those of them that change the meaning of its statements.
        aliases: For each global variable that an import binds, the modules and the attributes that it may stand for.
            The name of a star import is ``*``.
    """

    def __init__(self, package: str, tree: ast.Module) -> None:
        self.package = package
        imports = [each for each in ast.walk(tree) if isinstance(each, (ast.Import, ast.ImportFrom))]
        self.modules = [self._imported(node, alias) for node in imports for alias in node.names]
        self.members = [
            f"{self._imported(node, alias)}.{alias.name}"
            for node in imports
            for alias in node.names
            if isinstance(node, ast.ImportFrom)
        ]
        self.futures = [each for each in self.members if each.startswith("__future__.")]
        nodes = [part for node in tree.body if not _is_main_block(node) for part in _parts(node)]
        self.aliases: dict[str, list[tuple[str, tuple[str, ...]]]] = {}
        self._assigned: set[str] = set()
        bound = [list(self._bind(node)) for node in nodes]
        self.statements = [self._statement(node, names) for node, names in zip(nodes, bound)]
        self._binders: dict[str, list[Statement]] = {}
        for statement in self.statements:
            for name in statement.names:
                self._binders.setdefault(name, []).append(statement)

    def binders(self, name: str) -> list[Statement]:
        return self._binders.get(name, [])

    def _imported(self, node: ast.Import | ast.ImportFrom, alias: ast.alias) -> str:
        if isinstance(node, ast.Import):
            return alias.name
        return absolute("." * node.level + (node.module or ""), self.package)

    def _bind(self, node: ast.AST) -> Iterator[str]:
        """Yields the global variables that a statement may bind, and notes what they stand for."""
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            for alias in node.names:
                name = alias.asname or alias.name.partition(".")[0]
                is_member = isinstance(node, ast.ImportFrom) and name != "*"
                module = name if isinstance(node, ast.Import) and not alias.asname else self._imported(node, alias)
                self.aliases.setdefault(name, []).append((module, (alias.name,) if is_member else ()))
                yield name
        elif isinstance(node, (*_FUNCTIONS, ast.ClassDef)):
            self._assigned.add(node.name)
            yield node.name
        elif isinstance(node, ast.Name) and not isinstance(node.ctx, ast.Load):
            self._assigned.add(node.id)
            yield node.id
        else:
            for child in ast.iter_child_nodes(node):
                yield from self._bind(child)

    def _statement(self, node: ast.stmt, names: list[str]) -> Statement:
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            module = self._imported(node, node.names[0])
            is_inert = names != ["*"] and all(map(_is_ordinary, names))
            return Statement(node, names, is_inert, "" if _libraries.is_known(module) else module)
        names = ["__doc__"] if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant) else names
        return Statement(node, names, self._is_inert(node) and all(map(_is_ordinary, names)), "")

    def _is_inert(self, node: ast.stmt) -> bool:
        if isinstance(node, _FUNCTIONS):
            parameters = [each for each in ast.walk(node.args) if isinstance(each, ast.arg)]
            return (
                all(map(self._is_harmless, node.decorator_list))
                and self._has_plain_defaults(node.args)
                and all(map(_is_type, [node.returns, *(each.annotation for each in parameters)]))
            )
        if isinstance(node, ast.ClassDef):
            return (
                not node.keywords
                and all(map(self._is_harmless, node.bases + node.decorator_list))
                and all(map(self._is_inert, node.body))
            )
        if isinstance(node, ast.Assign):
            return all(map(_is_variables, node.targets)) and self._is_plain(node.value)
        if isinstance(node, ast.AnnAssign):
            return _is_variables(node.target) and _is_type(node.annotation) and self._is_plain(node.value)
        return isinstance(node, ast.Pass) or (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant))

    def _has_plain_defaults(self, arguments: ast.arguments) -> bool:
        return all(map(self._is_plain, [*arguments.defaults, *arguments.kw_defaults]))

    def _is_plain(self, node: ast.AST | None) -> bool:
        """Returns whether an expression only collects literals and variables, and so runs no code of theirs."""
        if isinstance(node, (ast.Tuple, ast.List)):
            return all(map(self._is_plain, node.elts))
        if isinstance(node, ast.Dict):
            return all(key and self._is_literal(key) for key in node.keys) and all(map(self._is_plain, node.values))
        return isinstance(node, ast.Name) or self._is_literal(node)

    def _is_literal(self, node: ast.AST | None) -> bool:
        if isinstance(node, ast.Lambda):
            return self._has_plain_defaults(node.args)
        if isinstance(node, (ast.Tuple, ast.List, ast.Set, ast.Dict, ast.UnaryOp, ast.BinOp)):
            return all(self._is_literal(each) for each in ast.iter_child_nodes(node) if isinstance(each, ast.expr))
        return node is None or isinstance(node, ast.Constant) or self._is_harmless(node)

    def _is_harmless(self, node: ast.AST) -> bool:
        """Returns whether an expression is one of `_HARMLESS`, or calls it with literals."""
        if isinstance(node, ast.Call):
            arguments = [*node.args, *(each.value for each in node.keywords)]
            return self._is_harmless(node.func) and all(map(self._is_literal, arguments))
        attributes: list[str] = []
        while isinstance(node, ast.Attribute):
            attributes, node = [node.attr, *attributes], node.value
        if not isinstance(node, ast.Name) or node.id in self._assigned or "*" in self.aliases:
            return False
        meanings = self.aliases.get(node.id, [("builtins", (node.id,))])
        names = {".".join((module, *member, *attributes)) for module, member in meanings}
        return all(each in _HARMLESS or _CONSTANT.fullmatch(each) for each in names) or node.id == "__name__"


def _is_ordinary(name: str) -> bool:
    return not name.startswith("__") or name in _DESCRIPTIONS


def _is_variables(target: ast.expr) -> bool:
    return isinstance(target, ast.Name) or (isinstance(target, ast.Tuple) and all(map(_is_variables, target.elts)))


def _is_type(annotation: ast.expr | None) -> bool:
    return annotation is None or not any(isinstance(each, (ast.Call, ast.NamedExpr)) for each in ast.walk(annotation))


def _is_main_block(node: ast.stmt) -> bool:
    """Returns whether a statement runs only if its file is a script. A task imports the file."""
    return isinstance(node, ast.If) and not node.orelse and ast.dump(node.test) == _MAIN_TEST


def _parts(node: ast.stmt) -> list[ast.stmt]:
    if isinstance(node, ast.Import):
        return [ast.copy_location(ast.Import([alias]), node) for alias in node.names]
    if isinstance(node, ast.ImportFrom):
        return [ast.copy_location(ast.ImportFrom(node.module, [alias], node.level), node) for alias in node.names]
    return [node]


def read(name: str, path: str) -> Source:
    """Reads a module. It has no statements if it is not a file of valid Python."""
    text = b""
    if path.endswith(".py"):
        with open(path, "rb") as file:
            text = file.read()
    return _parse(name if os.path.basename(path) == "__init__.py" else name.rpartition(".")[0], text)


@functools.lru_cache(maxsize=1024)
def _parse(package: str, text: bytes) -> Source:
    try:
        return Source(package, ast.parse(text))
    except (SyntaxError, ValueError):  # The task that imports the file reports this.
        return Source(package, ast.Module([], []))
