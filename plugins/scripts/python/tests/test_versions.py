"""Tests of what depends on the versions of Python and its libraries. Only ScriptTest needs the command jangada."""

import os
import pathlib
import subprocess
import sys
import tempfile
import types
import unittest
from unittest import mock

from jangada import _versions

PROJECT = pathlib.Path(__file__).resolve().parents[4]

#: The classes of a script are pickled by value. Each function reports what a task would see of them.
CLASSES = """
import abc, dataclasses, enum, typing

@dataclasses.dataclass(frozen=True)
class Key:
    odd: int

@dataclasses.dataclass(frozen=True, order=True)
class Row:
    LIMIT: typing.ClassVar[int] = 3
    key: Key
    size: int = 0
    tags: list = dataclasses.field(default_factory=list, compare=False)

class Point(typing.NamedTuple):
    x: int
    y: int = 2

class Color(enum.Enum):
    RED = 1

class Planet(enum.Enum):
    EARTH = (5.9, 6.3)
    def __init__(self, mass, radius): self.mass = mass

class Level(Key, enum.Enum):
    LOW = 1

class Shape(abc.ABC):
    @abc.abstractmethod
    def area(self): ...

class Square(Shape):
    __slots__ = ("side",)
    def __init__(self, side): self.side = side
    def area(self): return self.side ** 2

def describe(_):
    row = dataclasses.replace(Row(Key(1)), size=5)
    missing = [each.default is dataclasses.MISSING for each in dataclasses.fields(Row)]
    assert (Planet.EARTH.mass, Level.LOW.odd, Level(Level.LOW.value)) == (5.9, 1, Level.LOW)
    return repr((dataclasses.asdict(row), missing, Point(1)._asdict(), Color(1), Square(3).area()))
"""
DESCRIPTION = "({'key': {'odd': 1}, 'size': 5, 'tags': []}, [True, False, True], {'x': 1, 'y': 2}, <Color.RED: 1>, 9)"


class ProgramTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)

    def python(self, program, **variables):
        (self.root / "job.py").write_text(program)
        return subprocess.run(
            [sys.executable, "job.py"], cwd=self.root, env={**os.environ, **variables}, capture_output=True, text=True
        )

    def lines(self, program):
        ran = self.python(program)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout.splitlines()


class CopiesTest(ProgramTest):
    def test_class_behaves_the_same_in_another_process(self):
        self.lines(
            CLASSES
            + "from jangada._code import _restore\nopen('job.pickle', 'wb').write(_restore.dumps([describe], {},"
            " [])[0])"
        )
        self.assertEqual(
            self.lines("import pickle\nprint(pickle.load(open('job.pickle', 'rb')).chains[0](0))"), [DESCRIPTION]
        )

    def test_record_that_comes_back_leaves_its_class_intact(self):
        program = (
            CLASSES
            + "from jangada._records import _values\n_values.unpack(_values.pack(Row(Key(1))))\nprint(describe(0))"
        )
        self.assertEqual(self.lines(program), [DESCRIPTION])

    def test_class_that_each_task_defines_once_is_one_key(self):
        program = """
import dataclasses
from jangada._records import _values
for fields in (["user"], ["order"]):
    print(_values.pack(dataclasses.make_dataclass("Row", fields, frozen=True)(1)).hex())
"""
        records = self.lines(program) + self.lines(program)
        keys = self.lines(
            f"from jangada._records import _keys, _values\nfor each in {records}:"
            " print(_keys.encode(_values.unpack(bytes.fromhex(each))))"
        )
        self.assertEqual([keys.index(each) for each in keys], [0, 1, 0, 1])


class ScriptTest(ProgramTest):
    def test_dataclass_keeps_its_fields_as_a_key_and_in_each_output(self):
        printed = self.lines(
            CLASSES
            + """
import glob, jangada, pyarrow.parquet
with jangada.connect() as session:
    numbers = session.of(range(5))
    print(sorted(numbers.key_by(lambda n: Key(n % 2)).sum().collect(), key=repr))
    print(session.of([0]).map(describe).collect()[0])
    keys = numbers.map(lambda n: Key(n % 2)).distinct()
    keys.write_json("json")
    keys.write_csv("csv", schema=Key)
    keys.write_parquet("parquet")
for name in ("json", "csv"):
    print(sorted({line for part in glob.glob(name + "/part-*") for line in open(part).read().split()}))
print(sorted(pyarrow.parquet.read_table("parquet").to_pylist(), key=repr))
"""
        )
        self.assertEqual(
            printed,
            [
                "[(Key(odd=0), 6), (Key(odd=1), 4)]",
                DESCRIPTION,
                """['{"odd":0}', '{"odd":1}']""",
                "['0', '1', 'odd']",
                "[{'odd': 0}, {'odd': 1}]",
            ],
        )


class RefusalsTest(ProgramTest):
    def test_older_cloudpickle_is_refused_at_the_import(self):
        (self.root / "cloudpickle.py").write_text("__version__ = '1.6.0'")
        self.assertRegex(
            self.python("import jangada").stderr, r"has 1\.6\.0: upgrade it with pip install 'cloudpickle>="
        )

    def test_older_library_is_refused_with_the_command_that_upgrades_it(self):
        for name, version, wanted in [
            ("pyarrow", "14.0.2", "15.0"),
            ("pandas", "1.4.4", "1.5"),
            ("numpy", "1.9.0rc1", "1.23"),
        ]:
            with (
                self.subTest(name),
                self.assertRaisesRegex(ImportError, f"has {version}: upgrade it with pip install '{name}>={wanted}'"),
            ):
                _versions.check(types.SimpleNamespace(__name__=name, __version__=version))

    def test_newer_python_needs_a_newer_cloudpickle(self):
        for python, version, wanted in [((3, 11, 0), "2.0.0", "2.1"), ((3, 14, 0), "3.1.1", "3.1.2")]:
            with (
                mock.patch.object(sys, "version_info", python),
                self.assertRaisesRegex(ImportError, f"'cloudpickle>={wanted}'"),
            ):
                _versions.check(types.SimpleNamespace(__name__="cloudpickle", __version__=version))

    def test_older_python_is_refused(self):
        with (
            mock.patch.object(sys, "version_info", (3, 8, 10)),
            self.assertRaisesRegex(ImportError, "needs Python 3.9 or later"),
        ):
            _versions.check_python()

    def test_packages_declare_the_versions_that_are_checked(self):
        for file in ("plugins/scripts/python/pyproject.toml", "release/wheel/dist-info/METADATA"):
            text = (PROJECT / file).read_text()
            self.assertRegex(text, '(?i)requires-python[ =:"]*>=%d.%d' % _versions.OLDEST["python"])
            for name in ("cloudpickle", "pyarrow"):
                self.assertIn("%s>=%d.%d" % (name, *_versions.OLDEST[name]), text)
