"""Tests that finished work outlives a fix and its job. They need the command jangada and pyarrow."""

import datetime
import glob
import multiprocessing
import os
import pathlib
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
import warnings

import jangada
import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
from jangada import DefinitionError, JobFailed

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

    def fail_later(self, records, *options):
        """Runs a job whose second step fails. Returns a function that fixes and resumes it, and gives its lines."""
        counts = records.count_by_value().keys()
        with self.assertRaises(JobFailed) as failure:
            counts.map(lambda _: 1 / 0).write_text(self.root / "out", overwrite=True, options=options)
        self.calls()

        def resume(*more):
            handle = counts.write_text(
                self.root / "out", overwrite=True, resume=failure.exception.job, options=[*options, *more]
            )
            return b"".join(self.parts("out").values()).decode().split(), "\n".join(handle._request.messages)

        return resume

    def reader(self, **options):
        log, path = self.log, self.file("rate", "old")
        return session.of([1]).map(lambda _: logged(log, pathlib.Path(path).read_text()), **options)

    def test_unchanged_file_keeps_the_steps_that_read_it(self):
        self.assertEqual(self.fail_later(self.reader())()[0], ["old"])
        self.assertEqual(self.calls(), 0)

    def test_changed_file_repeats_the_steps_that_read_it(self):
        for options in ({}, {"remember": True}):
            resume = self.fail_later(self.reader(**options))
            self.file("rate", "new")
            lines, summary = resume()
            self.assertEqual(lines, ["new"])
            self.assertIn("rate, which a function reads, has changed", summary)

    def test_changed_file_repeats_a_step_that_the_cache_has_served(self):
        records, option = self.reader().cache(), f"--cache={self.root / 'cache'}"
        records.discard(options=[option])
        resume = self.fail_later(records, option)
        self.file("rate", "new")
        self.assertEqual(resume()[0], ["new"])

    def test_changed_file_repeats_a_later_step_that_reads_it(self):
        path = self.file("rate", "old")
        texts = self.numbers().map(lambda _: pathlib.Path(path).read_text())
        resume = self.fail_later(texts)
        self.file("rate", "new")
        self.assertEqual(resume()[0], ["new"])

    def test_native_code_repeats_its_steps_unless_they_are_to_be_kept(self):
        path = str(self.root / "rates.parquet")
        records = session.of([1]).map(lambda _: pq.read_table(path)["a"][0].as_py())
        for options, expected in (((), "new"), (("--keep-results",), "old")):
            pq.write_table(pa.table({"a": ["old"]}), path)
            resume = self.fail_later(records)
            pq.write_table(pa.table({"a": ["new"]}), path)
            lines, summary = resume(*options)
            self.assertEqual(lines, [expected])
            self.assertIn("native code of pyarrow.parquet.read_table", summary)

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

    def test_records_of_native_code_are_kept_only_with_a_version(self):
        path = str(self.root / "rates.parquet")
        records = session.of([1]).map(lambda _: pq.read_table(path)["a"][0].as_py())
        for version, expected in ((None, ["old", "new"]), ("1", ["old", "old"])):
            found = []
            for text in ("old", "new"):
                pq.write_table(pa.table({"a": [text]}), path)
                found += records.cache(version).collect()
            self.assertEqual(found, expected)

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

    def test_native_code_that_may_read_a_file_needs_a_version(self):
        root = str(self.root)
        pq.write_table(pa.table({"a": ["old"]}), self.root / "rates-1.parquet")
        records = session.of([1]).map(lambda n: pq.read_table(f"{root}/rates-{n}.parquet")["a"][0].as_py())
        with self.assertRaisesRegex(JobFailed, r"<lambda> \(test_reuse.py.*pyarrow.parquet.read_table.*version="):
            self.run_job(records.cache())
        self.assertEqual([self.run_job(records.cache(version="1")) for _ in "12"], [(["old"], 0), (["old"], 1)])

    def test_library_counts_by_its_native_code_and_its_installed_files(self):
        site = self.root / "site-packages"
        self.file("site-packages/wrapper.py", "def run():\n    import pyarrow.parquet\n    return 'a'")
        (site / "plain-1.dist-info").mkdir()
        sys.path.append(str(site))
        self.addCleanup(sys.path.remove, str(site))

        def wrapped(_):
            import wrapper

            return wrapper.run()

        def plain(_):
            import plain

            return plain.TEXT

        def install(text):
            self.file("site-packages/plain.py", f"TEXT = '{text}'" + "\n" * ord(text[0]))
            self.file("site-packages/plain-1.dist-info/RECORD", f"plain.py,sha256={text},1")

        with self.assertRaisesRegex(JobFailed, "native code of pyarrow.*version="):
            self.run_job(session.of([1]).map(wrapped).cache())
        self.assert_follows(session.of([1]).map(plain), install)

    def test_files_that_python_reads_for_a_library_are_followed(self):
        root = str(self.root)

        def appended(name):
            open(name, "a").close()
            return pathlib.Path(name).read_text()

        def imported():
            sys.path.append(f"{root}/lib")
            import outside

            return outside.TEXT

        readers = [
            (lambda: np.load(f"{root}/a.npy").item(), lambda text: np.save(f"{root}/a.npy", text)),
            (lambda: np.fromfile(f"{root}/b", "S3")[0].decode(), lambda text: self.file("b", text)),
            (lambda: pd.read_csv(f"{root}/c").columns[0], lambda text: self.file("c", text)),
            (lambda: min(glob.glob(f"{root}/d/*"))[-3:], lambda text: self.file(f"d/{text}", "")),
            (lambda: "new" if glob.glob(f"{root}/e/new") else "old", lambda text: self.file(f"e/{text}", "")),
            (
                lambda: ("old", "new")[list(os.scandir(f"{root}/f"))[0].stat().st_size],
                lambda text: self.file("f/a", "x" * (text == "new")),
            ),
            (lambda: appended(f"{root}/g"), lambda text: self.file("g", text)),
            (imported, lambda text: self.file("lib/outside.py", f"TEXT = '{text}'" + "\n" * ord(text[0]))),
        ]
        for _, change in readers:
            change("old")
        functions = [read for read, _ in readers]
        records = session.of([1]).flat_map(lambda _: [read() for read in functions]).cache()
        self.assertEqual([self.run_job(records)[1] for _ in "12"], [0, 1])
        for count, (_, change) in enumerate(readers, 1):
            change("new")
            self.assertEqual(self.run_job(records)[0].count("new"), count)

    def test_resolved_path_and_warning_add_no_files(self):
        link, source = self.root / "link", self.file("source.py", "")

        def read(_):
            warnings.warn_explicit("careful", UserWarning, source, 1)
            return link.resolve().read_text()

        def change(text):
            link.unlink(missing_ok=True)
            link.symlink_to(self.file(text, text))

        records = session.of([1]).map(read)
        self.assert_follows(records, change)
        self.file("source.py", "edited")
        self.assertEqual(self.run_job(records), (["new"], 1))

    def test_batches_that_open_no_file_need_no_version(self):
        rows = session.read_json(self.root / "in")
        rows = rows.map_batches(lambda table: table.append_column("one", pa.repeat(1, len(table))))
        rows = rows.map_batches(lambda frame: frame.assign(n=pd.to_numeric(frame.n) + frame.one), format="pandas")
        rows = rows.map_batches(lambda arrays: {"n": np.sqrt(arrays["n"])}, format="numpy").map(str).cache()
        self.assertEqual([self.run_job(rows)[1] for _ in "12"], [0, 2])

    def test_function_that_counts_is_refused(self):
        count = [0]
        numbered = session.read_json(self.root / "in").map(lambda _: count.append(0) or len(count))
        with self.assertRaisesRegex(JobFailed, "remembers earlier records"):
            self.run_job(numbered.cache(version="1"))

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

    def test_broadcast_variable(self):
        words = session.read_text(self.root / "words").broadcast_list()
        records = session.of([1]).map(lambda _, words: words[0], words)
        self.assert_follows(records, lambda text: self.file("words", text))

    def test_services_and_the_date_need_a_version(self):
        def connects(_):
            return socket.socket(type=socket.SOCK_DGRAM).connect(("127.0.0.1", 9)) or "a"

        def in_child(number):
            with multiprocessing.get_context("spawn").Pool(1) as pool:
                return pool.apply(str, [number])

        clocks = (lambda _: str(datetime.date.today()), lambda _: str(time.time()))
        self.run_job(session.of([1]).map(lambda _: time.sleep(0 * time.monotonic()) or "a").cache())
        with self.assertRaisesRegex(JobFailed, "starts a program"):
            self.run_job(session.of([1]).map(in_child).cache())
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
