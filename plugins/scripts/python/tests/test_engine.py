"""Tests that run jobs with the command jangada."""

import getpass
import json
import os
import pathlib
import tempfile
import unittest

from jangada import JobFailed, submit
from jangada.testing import run_local

import jobs

TEXT = "to be or\r\nnot to be\n"


class EngineTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)
        self.input = self.root / "in"
        self.input.write_bytes(TEXT.encode())
        os.environ["JANGADA_WAREHOUSE"] = str(self.root / "warehouse")

    def read(self, output):
        """Returns the lines of an output. Those of JSON files are parsed."""
        return [
            json.loads(line) if part.suffix == ".json" else line
            for part in sorted((self.root / output).glob("part-*"))
            for line in part.read_bytes().decode("utf-8", "surrogateescape").split("\n")[:-1]
        ]


class OperatorsTest(EngineTest):
    def test_engine_agrees_with_the_local_runner(self):
        expected = run_local(jobs.operators, TEXT)
        result = submit(jobs.operators, self.input, output=self.root / "out", options=["--reduce-tasks", "1"])
        for name, records in expected.outputs.items():
            with self.subTest(name):
                self.assertCountEqual(self.read(f"out/{name}"), records)
        self.assertEqual(self.read("out/keys"), expected.outputs["keys"])
        self.assertEqual(result.counters["halved"], expected.counters["halved"])

    def test_none_works_as_in_the_local_runner(self):
        submit(jobs.missing_values, output=self.root / "out", options=["--reduce-tasks", "1"])
        for name, records in run_local(jobs.missing_values).outputs.items():
            with self.subTest(name):
                self.assertCountEqual(self.read(f"out/{name}"), records)
        self.assertEqual(self.read("out/sorted"), ["a", "b", "b"])

    def test_sample_draws_each_record_whatever_the_tasks(self):
        for reducers in ("1", "2"):
            submit(jobs.samples, output=self.root / reducers, options=["--reduce-tasks", reducers])
        self.assertAlmostEqual(int(self.read("1/equal")[0]), 200, delta=60)
        self.assertAlmostEqual(len(self.read("1/twice")), 200, delta=60)
        for name in ("equal", "twice"):
            self.assertCountEqual(self.read(f"2/{name}"), self.read(f"1/{name}"))

    def test_tasks_check_their_functions(self):
        for kind, message in (("mean", "is not associative"), ("seen", "remembers earlier records")):
            with self.subTest(kind), self.assertRaisesRegex(JobFailed, message):
                submit(jobs.silent_mistake, output=self.root / "out", args={"kind": kind}, options=["--attempts", "1"])


class FilesTest(EngineTest):
    def test_tables_come_back_from_every_format_even_in_small_splits(self):
        submit(jobs.write_tables, output=self.root / "tables")
        inputs = [
            f"{name}={self.root}/tables/{kind}"
            for name, kind in (("csv",) * 2, ("parquet",) * 2, ("any", "avro"), ("any", "json"))
        ]
        submit(jobs.read_tables, *inputs, output=self.root / "out", options=["--split-size", "20KiB"])
        rows = [[i, None if i % 5 else f'a,\n"{i}', i / 4, f"2026-01-0{1 + i % 2}"] for i in range(2000)]
        for name, copies in (("csv", 1), ("parquet", 1), ("any", 2)):
            expected = [row for row in rows for _ in range(copies)]
            with self.subTest(name):
                self.assertEqual(sorted(self.read(f"out/{name}"), key=lambda row: row[0]), expected)

    def test_bytes_that_are_not_utf_8_are_kept(self):
        self.input.write_bytes(b"caf\xe9\n\x01\r\x1f\xf0\x9f\x98\x80\n")
        submit(jobs.copy_text, self.input, output=self.root / "out")
        self.assertCountEqual(self.read("out"), ["caf\udce9", "\x01\r\x1f\U0001f600"])

    def test_data_set_keeps_its_types(self):
        submit(jobs.save)
        submit(jobs.append)
        submit(jobs.load, output=self.root / "out")
        self.assertCountEqual(
            self.read("out"),
            [[1, {"name": "ana", "tags": ["x"]}], [2, {"name": "bo", "tags": []}], [3, {"name": "cy", "tags": []}]],
        )


class FailuresTest(EngineTest):
    def test_function_gets_a_secret_that_its_failure_does_not_show(self):
        folder = self.root / "secrets" / getpass.getuser()
        folder.mkdir(parents=True)
        (folder / "token").write_text("tk-4f9a1c77e2\n")

        def define(job):
            token = job.secret("token")
            job.read_text().map(lambda line: int(token.get())).write_text()

        os.environ["JANGADA_SECRET_DIR"] = str(folder.parent)
        with self.assertRaisesRegex(JobFailed, r"base 10: '\*\*\*'"):
            submit(define, self.input, output=self.root / "out")

    def test_no_mistake_gives_an_output(self):
        for kind, message in [
            ("generator", "cannot be pickled"),
            ("stop", "StopIteration"),
            ("exit", r"called sys.exit\(0\)"),
            ("hard-exit", "exited before it had"),
        ]:
            with self.subTest(kind), self.assertRaisesRegex(JobFailed, message):
                submit(jobs.failing, self.input, output=self.root / "out", args={"kind": kind})
        self.assertFalse((self.root / "out").exists())
