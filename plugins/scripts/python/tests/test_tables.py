"""Tables keep their types, results do not depend on batches, and looking at data is cheap. It needs Java."""

import contextlib
import datetime
import decimal
import io
import itertools
import math
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import jangada
import pyarrow as pa
import pyarrow.parquet as pq

#: Values whose types CSV and JSON do not show.
UNSEEN_IN_TEXT = {
    "iso": "2026-01-02",
    "date": datetime.date(2026, 1, 2),
    "nan": "NaN",
    "price": decimal.Decimal("0.10"),
    "a/b \u00e4\U0001f30a": b"\xff",
}


class TablesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.session = jangada.connect(progress=False)
        cls.addClassCleanup(cls.session.close)

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(directory.name)

    def write(self, name, text):
        pathlib.Path(name).parent.mkdir(parents=True, exist_ok=True)
        pathlib.Path(name).write_text(text)
        return name

    def test_script_sees_paths_as_written_and_writes_maps_as_objects(self):
        self.write("in/a.csv", "n\n1\n")
        rows = self.session.sql("SELECT filename FROM read_csv('./in/*.csv', filename = true)").collect()
        self.assertEqual(rows, [{"filename": "./in/a.csv"}])
        self.session.sql("COPY (SELECT MAP {'a': 1} AS m) TO 'maps' (FORMAT json)")
        self.assertEqual(self.session.read_json("maps").collect(), [{"m": {"a": 1}}])

    def test_partitioned_copy_keeps_decimals_and_may_be_empty(self):
        self.session.sql("COPY (SELECT 1 AS n, 0.1234567891 AS k) TO 'out' (FORMAT csv, PARTITION_BY k)")
        self.assertEqual(self.session.sql("SELECT k::TEXT AS k FROM 'out'").collect(), [{"k": "0.1234567891"}])
        self.session.sql("COPY (SELECT 1 AS n, 2 AS k WHERE false) TO 'none' (FORMAT parquet, PARTITION_BY k)")
        self.assertEqual(self.session.read_table("none").collect(), [])

    def test_written_rows_come_back_with_their_types(self):
        row = {"n": 1, "x": 2.0, "code": "12", "empty": "", "none": None, **UNSEEN_IN_TEXT}
        keys = {"zip": "10115", "day": datetime.date(2026, 1, 2), "ok": False, "rate": 1.5}
        for kind in ("parquet", "csv", "json"):
            with self.subTest(kind):
                getattr(self.session.of([{**row, **keys}]), f"write_{kind}")(kind, partition_by=list(keys))
                for rows in (self.session.read_table(kind), self.session.sql("FROM t", t=kind)):
                    self.assertEqual(repr(rows.collect()), repr([{**row, **keys}]))

    def test_each_way_to_name_an_output_gives_its_types(self):
        row = {**UNSEEN_IN_TEXT, "s": {"iso": ["10:00:00"], "at": [datetime.time(10)], "raw": b"x"}, "big": 2**70}
        self.session.of([row]).write_json("out", compression="gzip")
        shutil.copytree("out", "copy")
        for path in ("out", "copy", "out/*.gz", *pathlib.Path("out").glob("part-*")):
            self.assertEqual(repr(self.session.read_json(path).collect()), repr([row]))
        self.assertEqual(self.session.read_json("out", detect_types=False).first()["date"], "2026-01-02")

    def test_layout_of_our_own_csv_is_not_guessed(self):
        self.session.of([{"a;b": "x;y"}, {"a;b": "z;w"}]).write_csv("one")
        self.assertEqual(self.session.read_csv("one").collect(), [{"a;b": "x;y"}, {"a;b": "z;w"}])
        script = "COPY (VALUES ('ana', 1::INT), ('bo', 2)) TO 'bare' (FORMAT csv, HEADER false, DELIMITER ':')"
        subprocess.run(["jangada", "sql", script], check=True)
        self.assertEqual(self.session.read_csv("bare").schema(), {"column0": "string", "column1": "int"})
        self.assertEqual(self.session.read_csv("bare").count().first(), 2)

    def test_values_beyond_the_sample_have_their_written_types(self):
        rows = [{"hash": 1, "raw": None}, {"hash": 2**64 - 1, "raw": b"ab", "day": datetime.date(2026, 1, 2)}]
        self.session.of(rows).write_json("out")
        self.assertEqual(repr(self.session.read_json("out", sample="1").collect()[1]), repr(rows[1]))

    def test_numbers_that_no_type_holds_can_be_read(self):
        rows = [{"d": decimal.Decimal(1) / 3_000_000, "n": 10**38 + 1}, {"d": decimal.Decimal("250000.00"), "n": 1}]
        for kind in ("csv", "json"):
            getattr(self.session.of(rows), f"write_{kind}")(kind)
            self.assertEqual([int(row["n"]) for row in self.session.read_table(kind).collect()], [10**38 + 1, 1])

    def test_nan_of_pandas_is_written_as_a_missing_value(self):
        rows = [{"name": "10:00:00", "x": math.inf, "k": "a"}, {"name": math.nan, "x": math.nan, "k": math.nan}]
        for kind, keys in itertools.product(("csv", "json"), ([], ["k"])):
            getattr(self.session.of(rows), f"write_{kind}")("out", partition_by=keys, overwrite=True)
            self.assertCountEqual(self.session.read_table("out").collect(), [rows[0], dict.fromkeys(rows[1])])

    def test_columns_with_several_types_are_detected(self):
        rows = [{"a": b"x", "b": 1}, {"a": "not Base64", "b": 2.5}]
        self.session.of(rows).repartition(2).write_json("out")
        self.assertCountEqual(
            self.session.read_json("out").collect(), [{"a": "eA==", "b": 1.0}, {"a": "not Base64", "b": 2.5}]
        )

    def test_query_reads_back_the_types_that_it_has_written(self):
        query = """SELECT 1::TINYINT AS b, 2::INT AS i, 0.1::FLOAT AS f, 'inf'::FLOAT AS large, 'nan'::DOUBLE AS nan,
            1.10::DECIMAL(9, 2) AS price, 0.0000001::DECIMAL(30, 9) AS small, '\\xFF'::BLOB AS raw, '2026-01-02' AS iso,
            NULL::DATE AS none, TIMESTAMPTZ '2026-01-02 10:00:00Z' AS instant"""
        for kind, more in (("csv", ""), ("json", ", {'price': [1.50], 'iso': '10:00:00'} AS nested")):
            with self.subTest(kind):
                subprocess.run(["jangada", "sql", f"COPY ({query}{more}) TO '{kind}' (FORMAT {kind})"], check=True)
                written, read = self.session.sql(query + more), self.session.sql("FROM t", t=kind)
                self.assertEqual(read.schema(), written.schema())
                self.assertEqual(repr(read.collect()), repr(written.collect()))

    def test_declared_columns_come_back_with_their_types(self):
        row = {"code": "12", "zip": "10115", "price": decimal.Decimal("1.50")}
        schema = {"code": str, "zip": str, "price": "decimal(9,2)"}
        self.session.of([row]).write_csv("out", schema=schema, partition_by=["zip", "price"])
        self.assertEqual(repr(self.session.read_csv("out").collect()), repr([row]))

    def test_query_sees_the_types_of_a_reader(self):
        numbers = self.session.read_csv(self.write("n.csv", "n\n9\n100\n"))
        self.assertEqual(self.session.sql("SELECT max(n) AS n FROM t", t=numbers).collect(), [{"n": 100}])
        self.assertEqual(numbers.schema(), {"n": "long"})
        self.assertEqual(self.session.sql("SELECT n / 2 AS h FROM 'n.csv'").schema(), {"h": "double"})
        self.assertEqual(numbers.map(lambda row: {"s": str(row["n"])}).schema(), {"s": "string"})

    def test_member_beyond_the_sample_is_kept(self):
        self.write("t.json", '{"a": {"x": 1}}\n{"a": {"x": 2, "y": 3}, "b": [4]}\n')
        rows = self.session.read_json("t.json", sample="1").collect()
        self.assertEqual(rows, [{"a": {"x": 1}}, {"a": {"x": 2, "y": 3}, "b": [4]}])

    def test_options_have_one_name(self):
        self.write("t.csv", "title\nd|n\n01/02/2026|NA\n")
        options = {"skip_lines": 1, "nulls": ["NA"], "patterns": ["%d/%m/%Y"], "types": {"n": int}}
        expected = [{"d": datetime.date(2026, 2, 1), "n": None}]
        self.assertEqual(self.session.read_csv("t.csv", **options).collect(), expected)
        named = {f"t.{name}": value for name, value in options.items()}
        self.assertEqual(self.session.sql("FROM t", t="t.csv", options=named).collect(), expected)
        with self.assertRaisesRegex(jangada.DefinitionError, "use separator"):
            self.session.read_csv("t.csv", sep="|")

    def test_type_of_a_column_does_not_depend_on_the_batches(self):
        def add(frame):
            return frame.assign(
                error=["large" if n > 3 else None for n in frame.n], hash=[2**63 + n if n > 3 else n for n in frame.n]
            )

        self.session.of([{"n": n} for n in range(1, 5)]).map_batches(add, format="pandas").write_parquet("out")
        table = pq.read_table("out")
        self.assertEqual(table["error"].to_pylist(), [None, None, None, "large"])
        self.assertEqual(table["hash"].type, pa.uint64())

    def test_empty_result_has_its_columns(self):
        self.session.of([{"n": 1}]).map_batches(lambda frame: frame[frame.n > 9], format="pandas").write_parquet("out")
        self.assertEqual(pq.read_table("out").schema.names, ["n"])

    def test_numpy_keeps_none_and_nan_apart(self):
        rows = self.session.read_json(self.write("t.json", '{"x": 1.5}\n{"x": null}\n{"x": NaN}\n'))
        first, missing, nan = (row["x"] for row in rows.map_batches(lambda batch: batch, format="numpy").collect())
        self.assertEqual((first, missing, math.isnan(nan)), (1.5, None, True))

    def test_take_calls_a_function_only_for_its_records(self):
        for number in range(20):
            self.write(f"in/{number:02}.txt", "".join(f"{number} {line:200}\n" for line in range(500)))
        calls = os.path.abspath("calls")

        def noted(line):
            with open(calls, "a") as file:
                file.write("x")
            return line.split()

        lines = self.session.read_text("in")
        self.assertEqual(lines.map(noted).take(3), [["0", "0"], ["0", "1"], ["0", "2"]])
        self.assertEqual(os.path.getsize(calls), 3)
        self.assertEqual(lines.map(str.split).filter(lambda pair: pair[0] == "19").first(), ["19", "0"])

    def test_show_prints_a_table(self):
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            self.session.read_csv(self.write("t.csv", "n,name\n9,ana\n100,\n")).show()
        self.assertEqual(printed.getvalue(), "  n  name\n  9  ana\n100  None\n")

    def test_script_has_parameters_intervals_and_copy(self):
        self.write("t.csv", "year,ts\n2025,2025-01-01 00:00:00\n2026,2026-01-01 00:00:00\n2026,2026-01-02 01:00:00\n")
        query = "CREATE VIEW v AS FROM 't.csv' WHERE year = $y; SELECT max(ts) - min(ts) AS d FROM v"
        self.assertEqual(self.session.sql(query, params={"y": 2026}).first(), {"d": datetime.timedelta(hours=25)})
        self.session.sql("COPY (FROM 't.csv') TO 'out' (FORMAT parquet, PARTITION_BY (year))")
        self.assertEqual(sorted(path.name for path in pathlib.Path("out").glob("year=*")), ["year=2025", "year=2026"])

    def test_relative_path_means_the_same_in_a_task(self):
        self.write("images/a.png", "")
        self.assertEqual(self.session.of(["images/a.png"]).filter(os.path.exists).collect(), ["images/a.png"])

    def test_map_partitions_does_not_blame_the_last_record(self):
        lines = self.session.read_text(self.write("in.txt", "bad\n2\n333\n"))
        with self.assertRaisesRegex(jangada.JobFailed, "the last record read was '2'.*may be an earlier one"):
            lines.map_partitions(lambda all: [int(each) for each in [next(all), next(all)]]).collect()
