"""Mutates each constant, operator and function of some jobs. Another result must give another identity.

It takes a sample of the mutations, or all of them if the variable MUTATIONS is ``all``.
"""

from __future__ import annotations

import ast
import collections
import os
import pathlib
import random
import re
import tempfile
import unittest
from typing import Any, Callable, Iterator, NamedTuple
from unittest import mock

import programs

TESTS = pathlib.Path(__file__).resolve().parent
PROJECT = TESTS.parents[3]
SEED = 1
SAMPLE = 60
#: Of the mutations that leave the first step's result as it is, at least this share must keep that result.
FLOOR = 0.5

_OPERATORS: dict[type, type] = {
    **{ast.Add: ast.Sub, ast.Sub: ast.Add, ast.Mult: ast.Add, ast.Div: ast.Mult, ast.FloorDiv: ast.Mult},
    **{ast.Mod: ast.FloorDiv, ast.BitXor: ast.BitOr, ast.BitOr: ast.BitAnd, ast.RShift: ast.LShift},
    **{ast.And: ast.Or, ast.Or: ast.And, ast.Not: ast.UAdd, ast.USub: ast.UAdd},
    **{ast.Lt: ast.GtE, ast.LtE: ast.Gt, ast.Gt: ast.LtE, ast.GtE: ast.Lt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq},
    **{ast.In: ast.NotIn, ast.NotIn: ast.In, ast.Is: ast.IsNot, ast.IsNot: ast.Is},
}


class Job(NamedTuple):
    name: str
    files: dict[str, str]
    inputs: dict[str, Any]


def _directory(name: str) -> dict[str, str]:
    root = TESTS / "mutated" / name
    return {str(file.relative_to(root)): file.read_text() for file in sorted(root.rglob("*.py"))}


def _example(script: str, *modules: str) -> dict[str, str]:
    root = PROJECT / "examples/python"
    return {"job.py": (root / script).read_text(), **{name: (root / name).read_text() for name in modules}}


def _tutorial(page: str, word: str) -> dict[str, str]:
    """Returns the script of a tutorial that has a word. It reads its tables as Avro, for which a test needs no Java."""
    blocks = re.findall(r"(?s)(?:<<'END'|```python)\n(.*?)\n(?:END|```)\n", (PROJECT / "docs" / page).read_text())
    return {"job.py": re.sub("read_(csv|json)", "read_avro", next(each for each in blocks if word in each))}


def jobs() -> list[Job]:
    words = "the raft and the sail have to be of that wood, with rope. ".split()
    texts = [" ".join(random.Random(seed).choices(words, k=60)) for seed in (1, 1, 2)]
    documents = [{"id": number, "text": text} for number, text in enumerate([*texts, texts[0] + " end", "short"])]
    corpus = _example("corpus.py", "corpus_rules.py")
    corpus["job.py"] = corpus["job.py"].replace("read_json", "read_avro").replace("iterate(100", "iterate(3")
    pagerank = {"job.py": _example("pagerank.py")["job.py"].replace('"iterations", 50', '"iterations", 2')}
    shop = _directory("shop")
    # The same job, with its definition in a module that tasks import.
    imported = {**shop, "job.py": "import jangada, shop\njangada.run(shop.define)"}
    imported["shop.py"] = shop["job.py"].replace("jangada.run(define)", "")
    orders = {"": ["ana,BR,1,40", "ana,PT,3,90", "bruno,PT,1,35", "bruno,BR,5,77", "carla,BR,2,3"]}
    sales = {
        "sales": [{"customer": name, "amount": amount} for name, amount in (("a", 0.5), ("b", 2.0), ("c", 3.0))],
        "customers": [{"name": "a", "country": "BR"}, {"name": "b", "country": "PT"}],
    }
    reviews = {"": [{"product": "raft", "text": "good good raft"}, {"product": "rope", "text": "it is not so good"}]}
    return [
        Job("shop", shop, orders),
        Job("imported shop", imported, orders),
        Job("plugins", _directory("plugins"), {"": [" ".join(words)]}),
        Job("corpus", corpus, {"": documents}),
        Job("pagerank", pagerank, {"": ["a\tb", "b\tc", "a\tc", "d\t"]}),
        Job("visits", _example("visits_by_country.py"), {"visits": ["a\t/", "b\t/x"], "users": ["a\tBR", "b\tPT"]}),
        Job("revenue", _tutorial("tutorials/python.md", "by_country"), sales),
        Job("praise", _tutorial("tutorials/growing-directory.md", "def score"), reviews),
    ]


def _edits(node: Any) -> Iterator[Callable[[Any], None]]:
    """Yields functions that each change a node in one way."""

    def setter(name: str, value: Any) -> Callable[[Any], None]:
        return lambda same: setattr(same, name, value)

    if isinstance(node, ast.Constant):
        value: Any = node.value
        if type(value) in (int, float):
            yield from (setter("value", other) for other in dict.fromkeys((value + 1, value - 1, -value - 7)))
        elif type(value) in (str, bytes):
            yield from (setter("value", other) for other in (value * 2 or None, value[1:] or None))
        else:
            yield setter("value", not value)
    if type(getattr(node, "op", None)) in _OPERATORS:
        yield setter("op", _OPERATORS[type(node.op)]())
    if isinstance(node, ast.Compare):
        yield setter("ops", [_OPERATORS[type(node.ops[0])](), *node.ops[1:]])
    if isinstance(node, (ast.If, ast.IfExp)):
        yield setter("test", ast.UnaryOp(ast.Not(), node.test))
    if isinstance(node, ast.Call) and len(node.args) > 1:
        yield setter("args", node.args[::-1])
    if isinstance(node, ast.Lambda):
        yield setter("body", ast.Constant(1))
    if isinstance(node, ast.FunctionDef):
        yield setter("body", [ast.Return(ast.Constant(1))])
        yield setter("name", node.name + "_")
    if getattr(node, "decorator_list", None):
        yield setter("decorator_list", node.decorator_list[1:])
    if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef)) and len(node.body) > 1:
        yield from (setter("body", node.body[:index] + node.body[index + 1 :]) for index in range(len(node.body)))


def mutations(job: Job) -> Iterator[tuple[str, int, int]]:
    for name, text in job.files.items():
        for position, node in enumerate(ast.walk(ast.parse(text))):
            yield from ((name, position, number) for number, _ in enumerate(_edits(node)))


def mutated(text: str, position: int, number: int) -> str:
    tree = ast.parse(text)
    node = list(ast.walk(tree))[position]
    list(_edits(node))[number](node)
    return ast.unparse(ast.fix_missing_locations(tree))


def outcome(job: Job, files: dict[str, str], directory: str) -> dict[str, Any]:
    """Returns the result of each call that has run, by its identity and its place among equal ones."""
    with programs.loaded(files, directory) as program:
        identities = program.identities()
        results = program.results(job.inputs)
    return {f"{identities[index]} {identities[:index].count(identities[index])}": results[index] for index in results}


class MutationTest(unittest.TestCase):
    def test_another_result_gives_another_identity(self):
        print("seed", SEED)
        every = [(job, *each) for job in jobs() for each in mutations(job)]
        is_whole = os.environ.get("MUTATIONS") == "all"
        counts: collections.Counter = collections.Counter()
        originals: dict[str, dict[str, Any]] = {}
        missed: list[str] = []
        with tempfile.TemporaryDirectory() as root, mock.patch("time.sleep"):
            for job, name, position, number in every if is_whole else random.Random(SEED).sample(every, SAMPLE):
                directory = os.path.join(root, job.name)
                files = {each: ast.unparse(ast.parse(text)) for each, text in job.files.items()}
                if job.name not in originals:
                    os.mkdir(directory)
                    originals[job.name] = outcome(job, files, directory)
                    self.assertFalse([each for each in originals[job.name].values() if type(each) is str], job.name)
                    self.assertEqual(outcome(job, job.files, directory), originals[job.name], job.name)
                text = mutated(files[name], position, number)
                try:
                    after = outcome(job, {**files, name: text}, directory)
                except Exception:
                    counts["invalid"] += 1
                    continue
                before = originals[job.name]
                stale = [identity for identity in before.keys() & after.keys() if before[identity] != after[identity]]
                missed += [f"{job.name}, {name}:\n{text}"] if stale else []
                counts["valid"] += 1
                counts["with another result"] += list(before.values()) != list(after.values())
                first, same = next(iter(before.items())), next(iter(after.items()), (None, None))
                counts["harmless to the first step"] += first[1] == same[1]
                counts["keep the first step"] += first == same
        print(dict(counts))
        self.assertFalse(len(missed), "\n\n".join(missed[:3]))
        self.assertGreaterEqual(counts["valid"], 1000 if is_whole else SAMPLE // 2)
        self.assertGreaterEqual(counts["keep the first step"], FLOOR * counts["harmless to the first step"])


if __name__ == "__main__":
    unittest.main()
