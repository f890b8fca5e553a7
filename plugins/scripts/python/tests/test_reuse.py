"""Tests that finished work outlives a fix and its job. They need the command jangada and pyarrow."""

import datetime
import os
import pathlib
import random
import socket
import sqlite3
import subprocess
import tempfile
import time
import unittest

import jangada
import pyarrow as pa
import pyarrow.parquet as pq
from jangada import DefinitionError, JobFailed
from jangada._code import _reach

session: jangada.Session


def setUpModule():
    global session
    session = jangada.connect()
    unittest.addModuleCleanup(session.close)


def logged(path, value):
    with open(path, "a") as file:
        file.write("x")
    return value


class ReuseTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)
        self.log = self.file("calls", "")
        for name, numbers in (("a", (0, 1, 2)), ("b", (2, 40000))):
            self.file(f"in/{name}.json", "".join(f'{{"n": {n}}}\n' for n in numbers))

    def file(self, name, content):
        (self.root / name).parent.mkdir(exist_ok=True)
        (self.root / name).write_text(content)
        return str(self.root / name)

    def calls(self):
        """Returns the number of calls since the last question."""
        count = os.path.getsize(self.log)
        os.truncate(self.log, 0)
        return count

    def rows(self, **options):
        log = self.log
        return session.read_json(self.root / "in", **options).map(lambda row: logged(log, row))

    def parts(self, output):
        return {path.name: path.read_bytes() for path in (self.root / output).rglob("part-*")}


class ResumeTest(ReuseTest):
    def assert_fix_keeps_work(self, broken, fixed):
        options = ["--reduce-tasks=2"]
        with self.assertRaises(JobFailed) as failure:
            broken.write_json(self.root / "resumed", options=options)
        self.assertEqual(self.calls(), 5)
        fixed.write_json(self.root / "resumed", resume=failure.exception.job, options=options)
        self.assertEqual(self.calls(), 0)
        fixed.write_json(self.root / "fresh", options=options)
        self.assertEqual(self.parts("resumed"), self.parts("fresh"))

    def numbers(self):
        return self.rows().key_by(lambda row: row["n"]).count().keys()

    def test_new_filter(self):
        self.assert_fix_keeps_work(
            self.numbers().map(lambda n: 1 / n), self.numbers().filter(lambda n: n).map(lambda n: 1 / n)
        )

    def test_skipping_errors(self):
        self.assert_fix_keeps_work(
            self.numbers().map(lambda n: 1 / n), self.numbers().map(lambda n: 1 / n, on_error="skip")
        )

    def test_corrected_column(self):
        self.assert_fix_keeps_work(
            session.sql("SELECT sum(m) FROM t", t=self.rows()), session.sql("SELECT sum(n) FROM t", t=self.rows())
        )

    def test_corrected_cast(self):
        query = "SELECT n, sum(n)::{} AS total FROM t GROUP BY n"
        self.assert_fix_keeps_work(
            session.sql(query.format("SMALLINT"), t=self.rows()), session.sql(query.format("INT"), t=self.rows())
        )

    def test_mistake_in_a_query_is_found_first_if_the_columns_are_known(self):
        log = self.log
        filtered = session.read_json(self.root / "in").filter(lambda row: logged(log, True))
        for table, options in ((filtered, {}), (self.rows(), {"t.schema": {"n": int}})):
            with self.assertRaisesRegex(JobFailed, '"m"'):
                session.sql("SELECT sum(m) FROM t", t=table, options=options).collect()
            self.assertEqual(self.calls(), 0)


class SessionCacheTest(ReuseTest):
    def test_later_actions_reuse_the_records(self):
        rows = self.rows()
        rows.cache()
        self.assertEqual(rows.count().first(), 5)
        self.assertEqual(sorted(rows.map(lambda row: row["n"]).collect()), [0, 1, 2, 2, 40000])
        self.assertEqual(session.sql("SELECT max(n) AS n FROM t", t=rows).collect(), [{"n": 40000}])
        self.assertEqual(self.calls(), 5)
        self.file("in/b.json", '{"n": 7}\n')
        self.assertEqual(rows.count().first(), 4)
        self.assertEqual(self.calls(), 1)

    def test_records_in_memory_and_batches_are_cached(self):
        log = self.log
        tables = session.of([{"n": 1}]).map_batches(lambda table: logged(log, table)).cache()
        self.assertEqual(tables.collect(), tables.to_arrow().to_pylist())
        self.assertEqual(self.calls(), 1)

    def test_function_may_use_a_service(self):
        outputs = session.of(["a"]).map(lambda word: subprocess.check_output(["echo", word])).cache()
        self.assertEqual(outputs.collect(), [b"a\n"])

    def test_join_still_checks_the_keys_of_cached_pairs(self):
        left = session.of([1]).key_by(str).cache()
        with self.assertRaisesRegex(JobFailed, "join"):
            left.join(session.of([1]).key_by(int)).map(max).collect()


class SharedCacheTest(ReuseTest):
    def run_job(self, records):
        """Returns the lines of the output, and the number of hits."""
        options = [f"--cache={self.root / 'cache'}"]
        handle = records.write_text(self.root / "out", overwrite=True, options=options)
        lines = [line for path in (self.root / "out").glob("part-*") for line in path.read_text().splitlines()]
        return sorted(lines), handle.counters.get("jangada.cache.hits", 0)

    def assert_follows(self, records, change):
        change("old")
        self.assertEqual(self.run_job(records.cache()), (["old"], 0))
        self.assertEqual(self.run_job(records), (["old"], 1))
        change("new")
        self.assertEqual(self.run_job(records), (["new"], 0))

    def test_file_that_a_function_opens(self):
        self.file("model/weights", "")
        parts = [str(self.root), "model", "weights"]
        records = session.of([1]).map(lambda _: pathlib.Path(*parts).read_text())
        self.assert_follows(records, lambda text: self.file("model/weights", text))

    def test_file_that_native_code_reads(self):
        path = str(self.root / "lookup.parquet")
        records = session.of([1]).map(lambda _: pq.read_table(path)["a"][0].as_py())
        self.assert_follows(records, lambda text: pq.write_table(pa.table({"a": [text]}), path))

    def test_file_that_a_record_names(self):
        path = str(self.root / "item.parquet")
        records = session.read_text(self.file("list", path)).map(lambda name: pq.read_table(name)["a"][0].as_py())
        self.assert_follows(records, lambda text: pq.write_table(pa.table({"a": [text]}), path))

    def test_path_inside_a_value(self):
        settings = {"models": [str(self.root / "lookup.parquet")]}
        records = session.of([1]).map(lambda _: pq.read_table(settings["models"][0])["a"][0].as_py())
        self.assert_follows(records, lambda text: pq.write_table(pa.table({"a": [text]}), settings["models"][0]))

    def test_file_whose_existence_is_tested(self):
        parts = [self.root.parent.name, self.root.name, "new"]
        above = self.root.parent.parent.parts
        records = session.of([1]).map(lambda _: "new" if pathlib.Path(*above, *parts).exists() else "old")
        self.assert_follows(records, lambda text: self.file(text, ""))

    def test_directory_that_a_function_lists_and_writes_to(self):
        folder = self.root / "folder"
        folder.mkdir()
        (folder / "log").touch()

        def newest(_):
            with open(folder / "log", "a") as log:
                log.write("x")
            return min(name for name in os.listdir(folder) if name != "log")

        self.assert_follows(session.of([1]).map(newest), lambda text: (folder / text).touch())

    def test_database_with_a_write_ahead_log(self):
        path = str(self.root / "lookup.db")
        database = sqlite3.connect(path, isolation_level=None)
        self.addCleanup(database.close)
        database.executescript("PRAGMA journal_mode = WAL; CREATE TABLE t (a); INSERT INTO t VALUES ('')")
        records = session.of([1]).map(lambda _: sqlite3.connect(path).execute("SELECT a FROM t").fetchone()[0])
        for text in ("old", "new"):
            database.execute("UPDATE t SET a = ?", [text])
            self.assertEqual(self.run_job(records.cache()), ([text], 0))

    def test_clocks_and_generators_without_a_seed_are_volatile(self):
        for function, is_volatile in (
            (lambda _: time.strftime("%F"), True),
            (lambda _: time.gmtime(), True),
            (lambda _: random.Random().random(), True),
            (lambda n: time.strftime("%F", time.gmtime(n)), False),
            (lambda n: random.Random(n).random(), False),
        ):
            reach = _reach.Reach()
            reach.digest(function)
            self.assertEqual(bool(reach.usage.volatile), is_volatile)

    def test_descriptions_subclasses_and_variables_that_the_code_reads(self):
        class Rule:
            pass

        def setting(name):
            return os.environ.get(name)

        def code_of(function):
            return _reach.Reach().digest(function)

        def set_variable(name="TEST_MODE"):
            self.addCleanup(os.environ.pop, name)
            os.environ[name] = "new"

        kept = []
        for function, change in (
            (lambda _: Rule.__subclasses__(), lambda: kept.append(type("Short", (Rule,), {}))),
            (lambda _: Rule.__doc__, lambda: setattr(Rule, "__doc__", "new")),
            (lambda _: setting.__name__, lambda: setattr(setting, "__name__", "new")),
            (lambda _: setting("TEST_MODE"), set_variable),
            (lambda country: setting("TEST_RATE_" + country), lambda: set_variable("TEST_RATE_BR")),
        ):
            before = code_of(function)
            change()
            self.assertNotEqual(code_of(function), before)

    def test_broadcast_variable(self):
        words = session.read_text(self.root / "words").broadcast_list()
        records = session.of([1]).map(lambda _, words: words[0], words)
        self.assert_follows(records, lambda text: self.file("words", text))

    def test_services_and_the_date_need_a_version(self):
        def connects(_):
            return socket.socket(type=socket.SOCK_DGRAM).connect(("127.0.0.1", 9)) or "a"

        clocks = (lambda _: str(datetime.date.today()), lambda _: str(time.time()))
        self.run_job(session.of([1]).map(lambda _: time.sleep(0 * time.monotonic()) or "a").cache())
        for function in (connects, lambda _: str(subprocess.call(["true"])), *clocks):
            with self.assertRaisesRegex((JobFailed, DefinitionError), "version="):
                self.run_job(session.of([1]).map(function).cache())
            self.run_job(session.of([1]).map(function).cache(version="1"))
            self.assertEqual(self.run_job(session.of([1]).map(function).cache(version="1"))[1], 1)
            self.assertEqual(self.run_job(session.of([1]).map(function).cache(version="2"))[1], 0)

    def test_failed_calls_run_again(self):
        inverses = self.rows().map(lambda row: str(1 / row["n"]), on_error="skip").cache()
        first, _ = self.run_job(inverses)
        self.calls()
        self.assertEqual(self.run_job(inverses), (first, 1))
        self.assertEqual(self.calls(), 3)

    def test_unreadable_rows_stay_listed(self):
        self.file("in/c.json", '{"n": 1}\n{oops\n')
        rows = self.rows(on_error="skip").map(str).cache()
        first, _ = self.run_job(rows)
        expected = self.parts("out/_rejects")
        self.assertEqual(self.run_job(rows), (first, 3))
        self.assertIn(b"c.json", b"".join(expected.values()))
        self.assertEqual(self.parts("out/_rejects"), expected)


if __name__ == "__main__":
    unittest.main()
