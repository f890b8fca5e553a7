"""Checks that the imports of the package have no cycle. Imports in functions and for type checkers count too."""

import ast
import graphlib
import importlib.util
import pathlib
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]

#: A module may import only from its own subpackage and from earlier layers. Every module belongs to one.
LAYERS = (
    "_errors _forks _package _versions",
    "_records",
    "_operators",
    "_code",
    "_definition _worker",
    "_launch _main",
    "testing ibis __init__",
)


def module_name(file):
    return ".".join(file.relative_to(ROOT).with_suffix("").parts)


FILES = {module_name(file): file for file in ROOT.glob("jangada/**/*.py")}


def imported_by(module):
    """Yields the modules of the package that a module imports. A package stands for its ``__init__``."""
    for node in ast.walk(ast.parse(FILES[module].read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            source = importlib.util.resolve_name("." * node.level + (node.module or ""), module.rpartition(".")[0])
            names = [f"{source}.{alias.name}" for alias in node.names]
        else:
            continue
        for name in names:
            parent = name.rpartition(".")[0]
            candidates = name, f"{name}.__init__", parent, f"{parent}.__init__"
            yield from [each for each in candidates if each in FILES][:1]


def part_of(module):
    """Returns the subpackage of a module, or the module itself if it is in none."""
    return module.split(".")[1]


class ImportsTest(unittest.TestCase):
    def assert_no_cycle(self, graph):
        try:
            graphlib.TopologicalSorter(graph).prepare()
        except graphlib.CycleError as error:
            self.fail("these import each other: " + " -> ".join(reversed(error.args[1])))

    def test_modules_have_no_cycle(self):
        self.assert_no_cycle({module: set(imported_by(module)) for module in FILES})

    def test_subpackages_import_only_from_earlier_layers(self):
        layer = {part: number for number, parts in enumerate(LAYERS) for part in parts.split()}
        self.assertEqual(set(layer), set(map(part_of, FILES)))
        for module in FILES:
            for imported in imported_by(module):
                if part_of(imported) != part_of(module):
                    self.assertLess(layer[part_of(imported)], layer[part_of(module)], f"{module} imports {imported}")
