"""Tests of what the identity of code covers, and of what it leaves out. They need no Java."""

from __future__ import annotations

import os
import pathlib
import subprocess
import sys
import tempfile
import textwrap
import unittest
from unittest import mock

import programs

_JOB = """
import jangada
jangada.run(lambda job: job.of([1]).map(first).cache().count_by_value().keys().map(later).write_text())
"""
_LATER = "def later(n): return n\n"


def files_of(script: str, **modules: str) -> dict[str, str]:
    """Returns a job whose script defines the function ``first`` and perhaps ``later``."""
    texts = {name.replace("__", "/", 1) + ".py": textwrap.dedent(text) for name, text in modules.items()}
    return {"job.py": _LATER + textwrap.dedent(script) + _JOB, **texts}


def first_call(files: dict[str, str]) -> dict:
    with programs.loaded(files) as program:
        return next(node for node in program.plan.nodes if "code" in node)


def usage_of(script: str, **modules: str):
    with programs.loaded(files_of(script, **modules)) as program:
        return next(iter(program.shipment._identities.values())).usage


class IdentityTest(unittest.TestCase):
    def is_kept(self, files: dict[str, str], old: str = "11", new: str = "12") -> bool:
        edited = {name: text.replace(old, new) for name, text in files.items()}
        self.assertNotEqual(edited, files)
        self.assertEqual(first_call(files)["code"], first_call(files)["code"])
        return first_call(files)["code"] == first_call(edited)["code"]

    def test_edits_that_reach_the_first_step_count(self):
        uses = "import rules\ndef first(n): return rules.apply(n)"
        cases = {
            "deleter": files_of(
                """
                class Box:
                    size = property(None, None, lambda self: setattr(self, "left", 11))
                def first(n): return Box
                """
            ),
            "metaclass": files_of(
                "class Kind(type):\n  rate = 11\nclass Sale(metaclass=Kind): pass\ndef first(n): return Sale.rate"
            ),
            "docstring": files_of("def rule(): '11'\ndef first(n): return getattr(rule, '__do' + 'c__')"),
            "variable of a later function": files_of(
                "RATE = 11\ndef later(n): return RATE\ndef first(n): return globals()['RA' + 'TE']"
            ),
            "alias": files_of(uses, rules="def one(n): return 11\nALL = {1: [one]}\ndef apply(n): return ALL[n][0]"),
            "subclass": files_of(
                "class Rule: pass\nclass Short(Rule):\n  limit = 11\ndef first(n): return Rule.__subclasses__()"
            ),
            "patch of a library": files_of(
                uses, rules="import fractions\nfractions.RATE = 11\ndef apply(n): return getattr(fractions, n)"
            ),
            "patch by the module of a later function": files_of(
                "import fractions, other\nlater = other.later\ndef first(n): return fractions.rate()",
                other="import fractions\ndef rate(): return 11\nfractions.rate = rate\ndef later(n): return n",
            ),
            "module that is passed on": files_of(
                "import rules\ndef first(n): return getattr(rules, n)()", rules="def any_name(): return 11"
            ),
            "globals of a function": files_of(
                uses, rules="def other(): return 11\ndef apply(n): return apply.__globals__[n]()"
            ),
            "modules of the process": files_of(
                uses, rules="import sys\ndef other(): return 11\ndef apply(n): return vars(sys.modules[__name__])[n]()"
            ),
            "attribute of a module": files_of(uses, rules="def __getattr__(name): return lambda n: 11"),
            "star import": files_of(uses, rules="from base import *", base="def apply(n): return 11"),
            "import inside a function": files_of(
                "def first(n):\n  import rules as r\n  return [r.apply(each) for each in n]",
                rules="from base import rate as other\ndef apply(n): return other()",
                base="def rate(): return 11",
            ),
            "file of a package that is imported by a computed name": files_of(
                "import rules\ndef first(n): return rules.apply(n)",
                rules____init__="import importlib\ndef apply(n): return importlib.import_module(n, __name__).RATE",
                rules__br="RATE = 11",
            ),
            "class in a pickle": files_of(
                uses, rules="import pickle\nclass Model:\n  rate = 11\ndef apply(n): return pickle.loads(n).rate"
            ),
            "variable that cannot be pickled": files_of(
                uses, rules="RATES = (n * 11 for n in range(9))\ndef apply(n): return next(RATES)"
            ),
            "variable that the script sets": files_of(
                "import rules\nrules.RATE = 11\ndef first(n): return rules.apply(n)",
                rules="RATE = 1\ndef apply(n): return RATE",
            ),
        }
        for name, files in cases.items():
            with self.subTest(name):
                self.assertFalse(self.is_kept(files))

    def test_edits_that_only_later_steps_see_keep_the_first(self):
        both = "from rules import first, later"
        rules = "import functools, re\ndef first(n): return n\n"
        cases = {
            "function": files_of("def first(n): return n\ndef later(n): return 11"),
            "variable": files_of("RATE = 11\ndef first(n): return n\ndef later(n): return RATE"),
            "class": files_of("class Rate:\n  of = 11\ndef first(n): return n\ndef later(n): return Rate.of"),
            "function of a module": files_of(both, rules=rules + "@functools.cache\ndef later(n): return 11"),
            "variable of a module": files_of(both, rules=rules + "X = re.compile('11')\ndef later(n): return X"),
            "class of a module": files_of(both, rules=rules + "class X:\n  of = 11\ndef later(n): return X.of"),
            "default of a function": files_of(both, rules=rules + "X = 11\ndef later(n, limits=(X, 1)): return n"),
            "main block": files_of(both, rules=rules + _LATER + "if __name__ == '__main__': print(11)"),
            "comment": files_of(both, rules="# 11\n" + rules + _LATER),
        }
        for name, files in cases.items():
            with self.subTest(name):
                self.assertTrue(self.is_kept(files))
        files = files_of(
            both + "\n#",
            rules=rules + _LATER + "#",
            other="from __future__ import annotations\nimport json\ndef keeps(n): return True",
        )
        self.assertTrue(self.is_kept(files, "\n#", "\nimport other, json\ndef new(n): return json.dumps(n)"))
        files["job.py"] = "import other\n" + files["job.py"]
        self.assertTrue(self.is_kept(files, ".cache()", ".cache().filter(other.keeps)"))

    def test_lines_do_not_count(self):
        script = "#\ndef first(n):\n  class Local: pass\n  return Local, rules.Sale\nimport rules"
        self.assertTrue(self.is_kept(files_of(script, rules="#\nclass Sale: pass"), "#", "\n\n"))

    def test_later_functions_cover_the_classes_and_functions_in_their_records(self):
        scripts = (
            "class Sale:\n  def price(self): return 11\ndef first(n): return Sale()",
            "RULES = [lambda: 11]\ndef first(n): return RULES[0]",
        )

        def identities(script: str) -> tuple:
            job = _JOB.replace("count_by_value().keys().map(later)", "map(later, remember=True).cache()")
            with programs.loaded({"job.py": _LATER + script + job}) as program:
                node = [each for each in program.plan.nodes if "code" in each][1]
                return node["code"], program.plan.chains[node["functions"]].functions[0].caller.identity

        for script in scripts:
            for before, after in zip(identities(script), identities(script.replace("11", "12"))):
                self.assertNotEqual(before, after)
        self.assertEqual(identities("def first(n): return 11"), identities("def first(n): return 12"))

    def test_the_call_names_the_module_that_has_changed(self):
        def modules(rate: int) -> dict[str, str]:
            files = files_of("import a, b\ndef first(n): return a.X + b.X", a="X = 1", b=f"X = {rate}")
            return first_call(files)["modules"]

        self.assertEqual([name for name, digest in modules(2).items() if modules(3)[name] != digest], ["b"])

    def test_environment_counts_as_far_as_a_function_can_read_it(self):
        def counts(expression: str, name: str) -> bool:
            files = files_of(f"import os\nfrom os import environ as env, getenv\ndef first(n): return {expression}")
            with mock.patch.dict(os.environ, {name: "new"}):
                changed = first_call(files)["code"]
            return changed != first_call(files)["code"]

        for expression in ("os.environ['RATE']", "os.environ.get('RATE', n)", "os.getenv('RATE')", "getenv('RATE')"):
            with self.subTest(expression):
                self.assertEqual((counts(expression, "RATE"), counts(expression, "OTHER")), (True, False))
        for expression in ("os.environ[n]", "env.get(n)", "os.getenv('A' + n)", "dict(env)", "os.path.expandvars(n)"):
            with self.subTest(expression):
                self.assertEqual((counts(expression, "OTHER"), counts(expression, "API_KEY")), (True, False))

    def test_hash_is_the_same_in_every_process(self):
        script = """
            import dataclasses, enum, re, rules
            from jangada._code import _identity
            class Size(enum.Enum):
                SMALL, LARGE = "s", "l"
            @dataclasses.dataclass
            class Config:
                words: frozenset = frozenset("abcdef")
                key: object = lambda: 1
            KINDS, PATTERN = {"a", "b", Config, Size.SMALL, Size.LARGE, rules.one, rules.two}, re.compile("x")
            def keep(line):
                return line in KINDS and line in {"x", "y"} and PATTERN and Config()
            print(_identity.digest(keep))
            """
        with tempfile.TemporaryDirectory() as root:
            pathlib.Path(root, "job.py").write_text(textwrap.dedent(script))
            pathlib.Path(root, "rules.py").write_text("A, B = [1], [2]\ndef one(): return A\ndef two(): return A, B")
            environment = {**os.environ, "PYTHONPATH": os.pathsep.join(map(os.path.abspath, sys.path))}
            printed = {
                subprocess.check_output([sys.executable, "job.py"], cwd=root, env={**environment, "PYTHONHASHSEED": n})
                for n in "123"
            }
        self.assertEqual(len(printed), 1)


class UsageTest(unittest.TestCase):
    def test_clocks_and_generators_without_a_seed_are_volatile(self):
        imports = "import dataclasses, datetime, random, secrets, time, uuid\nfrom random import choice\n"
        imports += "@dataclasses.dataclass\nclass Row:\n  at: object = dataclasses.field(default_factory=%s)\n"
        volatile = "time.strftime('%F'), time.gmtime(), time.time(), random.Random().random(), choice(n), uuid.uuid4()"
        for expression in [*volatile.split(", "), "secrets.token_hex()", "datetime.date.today()", "Row()"]:
            with self.subTest(expression):
                script = imports % "datetime.datetime.now" + f"def first(n): return {expression}"
                self.assertTrue(usage_of(script).volatile)
        for expression in (
            "time.strftime('%F', time.gmtime(n))",
            "random.Random(n).random()",
            "time.sleep(n)",
            "Row()",
        ):
            with self.subTest(expression):
                self.assertEqual(usage_of(imports % "list" + f"def first(n): return {expression}").volatile, "")

    def native(self, script: str, **modules: str) -> set[str]:
        from jangada._operators import _libraries

        imports = "import ctypes, functools, sqlite3, numpy as np, pandas as pd, pyarrow as pa\n"
        imports += "import pyarrow.compute as pc, pyarrow.parquet as pq\n"
        return set(filter(None, map(_libraries.unobserved, usage_of(imports + script, **modules).names())))

    def test_native_code_outside_the_list_is_found(self):
        for script in (
            "def first(n): return pq.read_table(f'rates-{n}.parquet')",
            "first = functools.partial(pq.read_table, columns=['a'])",
            "def first(n): return [pa.memory_map(each) for each in n]",
            "def first(n): return getattr(pa, n)",
            "def first(n):\n  from pyarrow import csv\n  return csv.read_csv(n)",
            "def first(n): return pd.read_parquet(n)",
            "from pandas import read_feather\ndef first(n): return read_feather(n)",
            "def first(n): return ctypes.CDLL(None).open(n)",
            "def first(n): return sqlite3.connect('').execute('ATTACH ? AS a', [n])",
            "import importlib\ndef first(n): return importlib.import_module(n)",
        ):
            with self.subTest(script):
                self.assertTrue(self.native(script))
        rules = "import pyarrow.parquet as pq\ndef load(n): return pq.read_table(n)"
        self.assertTrue(self.native("def first(n):\n  import rules\n  return rules.load(n)", rules=rules))

    def test_batches_that_open_no_file_are_safe(self):
        for script in (
            "def first(t: pa.Table): return t.append_column('b', pc.add(t['a'], pa.scalar(1, pa.int64())))",
            "def first(t):\n  import pyarrow as pa\n  return [pa.array(each, pa.list_(pa.string())) for each in t]",
            "RATES = pa.table({'a': [1], 'b': ['x']})\ndef first(t): return t.join(RATES, 'a')",
            "RATES = pd.DataFrame({'a': [1], 'b': ['x']})\ndef first(f): return pd.concat([f, RATES, pd.read_csv(f)])",
            "W = np.ones(3)\ndef first(b): return {'a': np.linalg.norm(b['a'] * W), 'b': np.load('w.npy')}",
            "def first(n): return n\ndef later(n): return pq.read_table(n)",
        ):
            with self.subTest(script):
                self.assertEqual(self.native(script), set())

    def test_value_that_a_module_reads_at_its_import_needs_no_version(self):
        rules = """
            import pyarrow as pa, pyarrow.parquet as pq
            def load(): return pq.read_table(pa.BufferReader(content)).num_rows
            content = pa.BufferOutputStream()
            pq.write_table(pa.table({"a": [1]}), content)
            content = content.getvalue()
            RATE = load()
            def first(n): return RATE
            """
        self.assertEqual(self.native("from rules import first", rules=rules), set())


if __name__ == "__main__":
    unittest.main()
