"""Tests that run jobs in one session. They need the command jangada, pyarrow and pandas."""

import asyncio
import collections
import dataclasses
import datetime
import functools
import glob
import gzip
import importlib
import json
import linecache
import os
import pathlib
import sys
import tempfile
import time
import unittest
from decimal import Decimal
from unittest import mock

import jangada
from jangada import DefinitionError, JobFailed

session: jangada.Session


def setUpModule():
    global session
    session = jangada.connect(resources={"gpu": 2})
    unittest.addModuleCleanup(session.close)


def log(path, text):
    with open(path, "a") as file:
        file.write(f"{text}\n")


class SessionTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)

    def file(self, name, content):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_bytes(content.encode() if isinstance(content, str) else content)
        return self.root / name

    def lines(self, pattern):
        return [line for path in sorted(self.root.glob(pattern)) for line in path.read_text().splitlines()]


class ActionsTest(SessionTest):
    def test_objects_of_local_classes_come_back(self):
        @dataclasses.dataclass(frozen=True)
        class Day:
            date: datetime.date

        keyed = session.of(range(5)).key_by(lambda number: Day(datetime.date(2026, 1, 1 + number % 2)))
        self.assertCountEqual(
            keyed.map_values(Decimal).sum().collect(),
            [(Day(datetime.date(2026, 1, 1)), 6), (Day(datetime.date(2026, 1, 2)), 4)],
        )

    def test_lines_pass_through_a_command_and_are_numbered(self):
        lines = session.read_text(self.file("in", "b\nça\n")).pipe("tr", "a-z", "A-Z")
        self.assertEqual(lines.zip_with_index().collect(), [("B", 0), ("çA", 1)])

    def test_existing_output_names_the_option_of_a_session(self):
        session.of([1]).write_text(self.root / "out")
        with self.assertRaisesRegex(JobFailed, "pass overwrite=True"):
            session.of([2]).write_text(self.root / "out")

    def test_handle_shows_and_cancels_a_running_job(self):
        handle = session.of([1]).map(lambda _: time.sleep(600)).write_json(self.root / "out", wait=False)
        with self.assertRaises(TimeoutError):
            handle.wait(0.1)
        self.assertEqual(handle.status()["id"], handle.id)
        handle.cancel()
        with self.assertRaises(JobFailed):
            handle.wait()
        self.assertTrue(session.console_url.startswith("http"))

    def test_tasks_have_the_present_environment_and_one_thread(self):
        os.environ["LIMIT_OF_TEST"] = "0.9"
        self.assertEqual(
            session.of(["LIMIT_OF_TEST", "OPENBLAS_NUM_THREADS"]).map(lambda name: os.environ[name]).first(), "0.9"
        )
        self.assertTrue(session.of([0]).map(lambda _: os.environ["OMP_NUM_THREADS"]).first())

    def test_tasks_have_the_present_time_zone(self):
        with mock.patch.dict(os.environ, TZ="JST-9"):
            self.assertEqual(session.of([0]).map(datetime.datetime.fromtimestamp).first().hour, 9)

    def test_module_that_was_edited_after_its_import_is_refused(self):
        self.file("edited.py", "def version(_):\n    return 'old'\n")
        with mock.patch.object(sys, "path", [str(self.root), *sys.path]), mock.patch.dict(sys.modules):
            module = importlib.import_module("edited")
            self.file("edited.py", "# A comment changes nothing.\ndef version(_):\n    return 'old'\n")
            self.assertEqual(session.of([0]).map(module.version).first(), "old")
            self.file("edited.py", "def version(_):\n    return 'newer'\n")
            with self.assertRaisesRegex(DefinitionError, r"importlib.reload\(edited\)"):
                session.of([0]).map(module.version).first()
            self.assertEqual(session.of([0]).map(importlib.reload(module).version).first(), "newer")

    def test_reduce_side_never_sees_what_the_map_side_has_put_into_a_module(self):
        self.file("tables.py", "TABLE = {}\ndef fill(key):\n    TABLE[key] = key\n    return key\n")
        with mock.patch.object(sys, "path", [str(self.root), *sys.path]), mock.patch.dict(sys.modules):
            module = importlib.import_module("tables")
            sizes = session.of(range(4)).key_by(module.fill).map_groups(lambda key, values: len(module.TABLE))
            self.assertEqual(sizes.values().collect(), [0] * 4)

    def test_traceback_has_the_source_of_a_file_that_tasks_cannot_read(self):
        source, names = "def cents(line):\n    return int(line + '.')\n", {"__name__": "__main__"}
        linecache.cache["/absent/cell.py"] = 0, None, source.splitlines(True), "/absent/cell.py"
        exec(compile(source, "/absent/cell.py", "exec"), names)
        with self.assertRaisesRegex(JobFailed, r"line 2, in cents[\s|]+return int\(line \+ '.'\)"):
            session.read_text(self.file("in", "1\n")).map(names["cents"]).collect()

    def test_cached_function_may_call_itself(self):
        @functools.cache
        def fibonacci(number):
            return number if number < 2 else fibonacci(number - 1) + fibonacci(number - 2)

        self.assertEqual(session.of([80]).map(fibonacci).first(), 23416728348467685)

    def test_each_record_is_seen_once_wherever_the_function_stands(self):
        calls = self.root / "calls"
        numbers = session.read_text(self.file("in", "\n".join(map(str, range(3000))))).map(
            lambda line: log(calls, line) or int(line)
        )
        ordered = (
            numbers.semi_join(numbers.sample(0.5, 1), abs, abs).union(numbers).map(lambda n: n).order_by(lambda n: -n)
        )
        self.assertEqual(ordered.collect()[0], 2999)
        self.assertEqual(len(self.lines("calls")), 3000)

    def test_small_input_uses_all_slots_and_a_model_loads_once_for_each(self):
        class Model:
            def __init__(self):
                self.name = os.getpid(), time.monotonic()

            def __call__(self, batch):
                time.sleep(0.1)
                return [(self.name, os.environ["CUDA_VISIBLE_DEVICES"])]

        prompts = session.read_text(self.file("in", "".join(f"prompt number {n}\n" for n in range(2000))))
        for records in (prompts, prompts.distinct()):
            self.assertGreaterEqual(len(records.map_partitions(lambda lines: [1]).collect()), min(16, os.cpu_count()))
        used = prompts.repartition(12).map_batches(Model, format="list", gpus=1).collect()
        self.assertEqual(len(used), 12)
        self.assertLessEqual(len(set(used)), 2)

    def test_yielded_records_are_progress(self):
        def slow(records):
            for record in list(records):
                time.sleep(0.5)
                yield record

        session.of([8]).flat_map(range).map_partitions(slow).discard(options=["--attempt-timeout=3s"])


class NightlyTableTest(SessionTest):
    def load(self, text, **options):
        rows = session.read_csv(self.file("in.csv", "day,cents\n" + text), types={"day": str, "cents": int})
        rows.count().require("has rows", lambda count: count > 0)
        rows.write_parquet(self.root / "table", partition_by=["day"], **options)

    def test_days_are_replaced_unless_a_check_fails(self):
        self.load("a,1\nb,2\nc,3\n")
        with self.assertRaisesRegex(JobFailed, "the check 'has rows' has failed for the value 0"):
            self.load("", replace_partitions=["day=a"])
        self.load("b,20\n", replace_partitions=["day=b", "day=c"])
        options = "FORMAT parquet, PARTITION_BY day, REPLACE_PARTITIONS"
        session.sql(f"COPY (SELECT 'd' AS day, 4::BIGINT AS cents) TO '{self.root}/table' ({options})")

        rows = session.read_parquet(self.root / "table").collect()
        self.assertCountEqual([(row["day"], row["cents"]) for row in rows], [("a", 1), ("b", 20), ("d", 4)])


class BadDataTest(SessionTest):
    def test_bad_rows_and_damaged_files_are_listed(self):
        self.file("in/a.json", '{"n": 1}\n{"n": \n{"n": 0}\n')
        self.file("in/b.json.gz", gzip.compress(b'{"n": 2}\n')[:-12])
        with self.assertRaisesRegex(JobFailed, "on_error|corrupt"):
            session.read_json(self.root / "in").collect()
        rows = session.read_json(self.root / "in", on_error="skip").map(lambda row: 6 // row["n"], on_error="skip")
        self.assertEqual(rows.write_text(self.root / "out").counters["rejected"], 3)
        self.assertEqual(self.lines("out/part-*"), ["6"])
        rejects = [json.loads(line) for line in self.lines("out/_rejects/part-*")]
        self.assertCountEqual(
            [(os.path.basename(each["file"]), each["offset"]) for each in rejects],
            [("a.json", 9), ("a.json", 16), ("b.json.gz", None)],
        )
        self.assertEqual(rows.collect(), [6])

    def test_bad_csv_row_is_listed_and_directories_are_typed(self):
        path = self.file("in/year=2026/kind=01/a.csv", "n,price\n1,9.50\n2\n3,x\n")
        rows = session.read_csv(self.root / "in", types={"price": Decimal}, on_error="skip", file_column="file")
        self.assertEqual(
            rows.collect(), [{"n": 1, "price": Decimal("9.50"), "year": 2026, "kind": 1, "file": str(path)}]
        )

    def test_paid_calls_are_not_repeated_after_a_bug(self):
        calls, path = self.root / "calls", self.file("in", "\n".join(map(str, range(400))))

        def paid(line):
            log(calls, line)
            return int(line)

        async def paid_later(line):
            await asyncio.sleep(0)
            return paid(line)

        for function in (paid, paid_later):
            calls.write_text("")
            answers = session.read_text(path).map(function, remember=True)
            with self.assertRaisesRegex(JobFailed, "ZeroDivisionError") as failure:
                answers.map(lambda number: 1 // (399 - number)).write_text(self.root / function.__name__)
            answers.map(lambda number: number).write_text(self.root / function.__name__, resume=failure.exception.job)
            self.assertEqual(self.lines(f"{function.__name__}/part-*"), [str(n) for n in range(400)])
            self.assertEqual(collections.Counter(self.lines("calls"))["398"], 1)

    def test_remembered_result_needs_the_same_record_and_version(self):
        def run(name, prompt, answer, version, divisor, **options):
            answers = (
                session.of(["a"]).map(lambda text: prompt + text).map(lambda text: text + answer, remember=version)
            )
            return answers.map(lambda text: text * (1 // divisor)).write_text(self.root / name, **options)

        for name, *fixed, expected in [
            ("code", "1", "!", "v1", "1a?"),
            ("record", "2", "?", "v1", "2a?"),
            ("version", "1", "!", "v2", "1a!"),
        ]:
            with self.assertRaises(JobFailed) as failure:
                run(name, "1", "?", "v1", 0)
            counters = run(name, *fixed, 1, resume=failure.exception.job).counters
            self.assertEqual(
                (self.lines(f"{name}/part-*"), counters.get("remembered", 0)), ([expected], name == "code")
            )

    def test_resume_keeps_finished_steps_unless_their_function_has_changed(self):
        calls, path = self.root / "calls", self.file("in", "a\nb\na\n")

        def counts(suffix):
            return session.read_text(path).map(lambda line: log(calls, line) or line + suffix).count_by_value()

        for suffix, expected in (("", 3), ("!", 6)):
            calls.write_text("")
            with self.assertRaises(JobFailed) as failure:
                counts("").map(lambda word, count: 1 / 0).write_text(self.root / f"out{expected}")
            counts(suffix).map(lambda word, count: word * count).write_text(
                self.root / f"out{expected}", resume=failure.exception.job
            )
            self.assertCountEqual(self.lines(f"out{expected}/part-*"), [f"a{suffix}" * 2, f"b{suffix}"])
            self.assertEqual(len(self.lines("calls")), expected)


class ArrowTest(SessionTest):
    def setUp(self):
        super().setUp()
        import pyarrow as pa
        import pyarrow.parquet as pq

        self.pa, self.pq = pa, pq
        self.table = pa.table(
            {
                "id": pa.array([1, 2, None], pa.int32()),
                "price": [Decimal("9.50"), Decimal("100.00"), None],
                "score": pa.array([0.1, float("-inf"), float("nan")], pa.float32()),
                "image": [b"\x89PNG", b"", None],
                "day": [datetime.date(2024, 1, 2)] * 3,
                "at": pa.array(
                    [datetime.datetime(2024, 1, 2, 3, tzinfo=datetime.timezone.utc)] * 3, pa.timestamp("ms", "UTC")
                ),
                "vector": pa.array([[1, 2], [3, 4], [5, 6]], pa.list_(pa.float32())),
                "tags": pa.array([[("a", 1)], [], None], pa.map_(pa.string(), pa.int64())),
            }
        )
        self.path = self.root / "in.parquet"
        pq.write_table(self.table, self.path)
        self.table = pq.read_table(self.path)

    def assert_table(self, output, expected):
        found = self.pq.read_table(self.root / output)
        self.assertEqual(found.schema.types, expected.schema.types)
        self.assertCountEqual(map(repr, found.to_pylist()), map(repr, expected.to_pylist()))

    def test_both_readers_give_what_pyarrow_gives(self):
        def shown(rows):
            return repr([{**row, "at": row["at"].isoformat()} for row in rows])

        for use_pyarrow in (True, False):
            self.assertEqual(
                shown(session.read_parquet(self.path, use_pyarrow=use_pyarrow).collect()), shown(self.table.to_pylist())
            )
            self.assertEqual(
                session.read_parquet(self.path, columns=["id"], use_pyarrow=use_pyarrow).first(), {"id": 1}
            )

    def test_columns_keep_their_types_from_reading_to_writing(self):
        rows = session.read_parquet(self.path)
        self.assertEqual(rows.write_parquet(self.root / "copy").counters["output.records"], 3)
        rows.filter(lambda row: True).repartition(2).write_parquet(self.root / "filtered")
        rows.map(lambda row: {**row, "rare": row["id"] and row["id"] / 2}).write_parquet(self.root / "mapped")
        rows.filter(lambda row: False).write_parquet(self.root / "empty")
        self.assert_table("copy", self.table)
        self.assert_table("filtered", self.table)
        self.assert_table("mapped", self.table.append_column("rare", [[0.5, 1.0, None]]))
        self.assert_table("empty", self.table[:0])
        self.assertEqual(rows.filter(lambda row: row["id"]).to_arrow().schema.types, self.table.schema.types)
        self.assertEqual(str(rows.to_pandas()["id"].dtype), "Int32")

    def test_batches_in_every_format(self):
        rows = session.read_parquet(self.path, columns=["vector"])
        rows.map_batches(lambda batch: {"vector": batch["vector"] * 2}, format="numpy").write_parquet(
            self.root / "numpy"
        )
        self.assertEqual(self.pq.read_table(self.root / "numpy")["vector"].to_pylist(), [[2, 4], [6, 8], [10, 12]])
        frames = session.of([{"n": 1}, {"n": 2}]).map_batches(
            lambda frame: frame.assign(m=frame.n + 1), format="pandas"
        )
        self.assertEqual(frames.map_batches(lambda table: table.select(["m"])).collect(), [{"m": 2}, {"m": 3}])

    def test_partitions_and_rejects(self):
        rows = session.of(range(6)).map(lambda n: {"n": 60 // n, "year": 2020 + n % 2, "kind": "a/b"}, on_error="skip")
        rows.write_parquet(self.root / "plain")
        rows.write_parquet(self.root / "out", partition_by=["year", "kind"])
        self.assertCountEqual(self.pq.read_table(self.root / "plain").to_pylist(), rows.collect())
        self.assertCountEqual(self.pq.read_table(self.root / "out").to_pylist(), rows.collect())
        self.assertCountEqual(session.read_parquet(self.root / "out").collect(), rows.collect())

    def test_value_that_would_change_is_refused(self):
        noon = datetime.datetime(2026, 1, 1, 12)
        for value, kind in [
            (1.5, int),
            (noon, datetime.date),
            (noon.replace(tzinfo=datetime.timezone.utc), datetime.datetime),
            ("ab", [str]),
        ]:
            with self.subTest(value), self.assertRaisesRegex(JobFailed, "do not fit"):
                session.of([(value,)]).write_parquet(self.root / "out", schema={"a": kind})
        with self.assertRaisesRegex(JobFailed, "different types"):
            session.of([1, "x"]).map(lambda n: {"n": n}).map_batches(lambda table: table).write_parquet(
                self.root / "out"
            )
        with self.assertRaisesRegex(JobFailed, "no column 'idd'"):
            session.read_parquet(self.path, columns=["idd"]).collect()

    def test_schema_from_a_dataclass_with_and_without_pyarrow(self):
        Row = dataclasses.make_dataclass("Row", [("score", float), ("image", bytes), ("days", list[datetime.date])])
        for use_pyarrow in (True, False):
            row = Row(float("nan"), b"\xff", [datetime.date(2026, 1, 2)])
            session.of([row]).write_parquet(self.root / "out", schema=Row, use_pyarrow=use_pyarrow, overwrite=True)
            self.assertEqual(repr(self.pq.read_table(self.root / "out").to_pylist()), repr([dataclasses.asdict(row)]))

    def test_damaged_file_is_skipped_on_request(self):
        paths = self.file("cut.parquet", self.path.read_bytes()[:-20]), self.path
        with self.assertRaisesRegex(JobFailed, "cut.parquet"):
            session.read_parquet(paths).collect()
        self.assertEqual(
            session.read_parquet(paths, on_error="skip").write_parquet(self.root / "out").counters["rejected"], 1
        )
        self.assert_table("out", self.table)


@unittest.skipUnless(os.environ.get("JANGADA_CORPORA"), "needs the corpora")
class CorpusTest(SessionTest):
    def test_records_equal_those_of_pyarrow_before_and_after_writing(self):
        import pyarrow as pa
        import pyarrow.parquet as pq

        def read(file):
            """Every language takes INT96 for a time in UTC."""
            table = file.read()
            instants = {column.path for column in file.schema if column.physical_type == "INT96"}
            utc = pa.timestamp("us", "UTC")
            fields = [each.with_type(utc) if each.name in instants else each for each in table.schema]
            return table.cast(pa.schema(fields)) if instants else table

        refused = []
        paths = sorted(glob.glob(os.environ["JANGADA_CORPORA"] + "/parquet/data/*.parquet"))
        for path in paths:
            try:
                file = pq.ParquetFile(path, page_checksum_verification=True, coerce_int96_timestamp_unit="us")
                expected = (
                    repr(read(file).to_pylist())
                    if sum(file.metadata.row_group(0).total_byte_size for _ in range(file.num_row_groups)) < 1e8
                    else None
                )
            except Exception:
                continue  # pyarrow cannot read it either.
            try:
                if expected:
                    rows = session.read_parquet(path)
                    self.assertTrue(repr(rows.collect()) == expected, path)
                    rows.filter(lambda row: True).write_parquet(self.root / "out", overwrite=True)
                    parts = sorted((self.root / "out").glob("part-*"))
                    self.assertTrue(
                        repr([row for part in parts for row in pq.ParquetFile(part).read().to_pylist()]) == expected,
                        path,
                    )
            except (DefinitionError, JobFailed) as error:
                refused.append(f"{os.path.basename(path)}: {str(error)[:300]}")
        print(len(paths), "files")
        self.assertEqual(refused, [])


class SqlTest(SessionTest):
    def test_queries_read_files_data_sets_and_each_other(self):
        sales = self.file("sales.csv", "name,cents\nana,5\nrui,NA\nana,7\nbo,1\n")
        words = session.read_text(self.file("notes", "ana\nrui\n")).map(lambda word: {"name": word})
        query = "SELECT name, sum(cents) AS cents FROM sales JOIN words USING (name) GROUP BY ALL"
        totals = session.sql(query, sales=sales, words=words, options={"sales.nulls": "NA"})
        rows = session.sql("FROM totals ORDER BY name DESC", totals=totals).collect()
        self.assertEqual(repr(rows), repr([{"name": "rui", "cents": None}, {"name": "ana", "cents": 12}]))

    def test_empty_result_keeps_its_columns(self):
        none = session.sql("SELECT 1 AS n").filter(lambda row: False)
        self.assertEqual(session.sql("SELECT count(n) AS n FROM t", t=none).collect(), [{"n": 0}])
        session.sql("SELECT 1 AS n WHERE false").write_parquet(self.root / "out")
        self.assertEqual(list(session.sql("FROM t", t=self.root / "out").to_pandas().columns), ["n"])

    def test_declared_schema_gives_an_empty_data_set_its_columns(self):
        none = session.of([{"n": 1}]).filter(lambda row: False)
        with self.assertRaisesRegex(JobFailed, "t.schema"):
            session.sql("FROM t", t=none).collect()
        self.assertEqual(
            session.sql("SELECT sum(n) AS n FROM t", t=none, options={"t.schema": {"n": int}}).collect(), [{"n": None}]
        )

    def test_frame_keeps_its_types_and_its_missing_values(self):
        import pandas as pd

        frame = pd.DataFrame(
            {"f": [1, None, 3], "s": ["a", None, "b"], "n": pd.Timestamp("2026-01-01 00:00:00.123456789")}
        )
        query = "SELECT sum(f) AS f, count(s) AS s, max(n)::VARCHAR AS n FROM (FROM t UNION ALL FROM empty)"
        self.assertEqual(
            session.sql(query, t=frame, empty=frame[:0]).collect(),
            [{"f": 4.0, "s": 2, "n": "2026-01-01 00:00:00.123456789"}],
        )

    def test_value_that_would_become_another_number_is_refused(self):
        import pandas as pd

        for value, word in (
            ([{"d": datetime.timedelta(1)}], "durations"),
            (pd.Period("2026-01"), "periods"),
            (Decimal("1" * 39), "decimals"),
        ):
            frame = pd.DataFrame({"v": [value]})
            with self.assertRaisesRegex(DefinitionError, f"{word} in t.v"):
                session.sql("FROM t", t=frame)
            with self.assertRaisesRegex(JobFailed, f"{word} in t.v"):
                session.sql("FROM t", t=session.of(frame)).collect()

    def test_mistakes_are_reported(self):
        with self.assertRaisesRegex(JobFailed, 'column "nope"'):
            session.sql("SELECT nope FROM range(1)").collect()
        with self.assertRaisesRegex(DefinitionError, "the table 't' .* is a dict"):
            session.sql("FROM t", t={"a": [1]})
