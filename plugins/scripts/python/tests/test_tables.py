"""Tables keep their types, results do not depend on batches, and looking at data is cheap. It needs Java."""

import contextlib
import datetime
import decimal
import io
import math
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
from typing import Optional

import jangada
import pyarrow as pa
import pyarrow.parquet as pq
from jangada._operators import _task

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

    def test_batches_have_the_values_of_the_rows(self):
        lines = [
            "id,name,price,day,at,sent,paid,big",
            *(
                f"{i},São {i},{i}.5,2026-01-02,1969-12-31 23:59:59.5,2026-01-02T03:00-03:00,true,1"
                for i in range(17_000)  # More than one block.
            ),
            ",x,NA,,,,,",
            f"-1,,-0.0,1900-01-01,2026-01-02 00:00,2026-01-02T03:00Z,false,{2**63}",
        ]
        objects = ['{"a":1,"s":{"x":[1.5]},"t":""}'] * 30_000 + ['{"a":null,"s":{"x":[],"late":1},"later":"y"}']
        self.write("t.csv", "\n".join(lines[:2] + lines[-2:] + lines[2:-2]))
        self.write("t.json", "\n".join(objects))

        rows = self.session.read_csv("t.csv").collect()
        for name in ("t.csv", "t.json"):  # A reader that may skip rows gets each as a line of JSON.
            by_blocks, by_lines = (self.session.read_table(name, on_error=choice) for choice in ("fail", "skip"))
            self.assertTrue(repr(by_blocks.collect()) == repr(by_lines.collect()), name)
        batches = self.session.read_csv("t.csv").map_batches(lambda table: table, size=50_000)
        self.assertEqual(batches.collect(), rows)
        self.assertEqual(self.session.read_csv("t.csv").to_arrow().to_pylist(), rows)
        self.assertEqual(self.session.read_csv("t.csv").count().first(), len(rows))
        for name in ("t.csv", "t.json"):
            self.session.read_table(name).write_parquet("blocks", overwrite=True)
            self.session.read_table(name).filter(bool).write_parquet("rows", overwrite=True)
            self.assertEqual(pq.read_table("blocks"), pq.read_table("rows"))

    def test_batches_of_avro_have_the_values_of_the_rows(self):
        schema = {"id": int, "name": Optional[str], "day": Optional[datetime.date], "tags": list[str]}
        rows = [{"id": 1, "name": "São", "day": datetime.date(1900, 1, 2), "tags": ["a"]}]
        rows.append({**dict.fromkeys(rows[0]), "id": 2, "tags": []})
        self.session.of(rows).write_avro("t", schema=schema)

        self.assertEqual(self.session.read_avro("t").to_arrow().to_pylist(), rows)
        self.assertEqual(self.session.read_avro("t").map_batches(lambda table: table).collect(), rows)

    def test_copy_and_filter_pass_on_batches_and_count_their_rows(self):
        self.write("t.csv", "n\n" + "1\n" * 20_000)
        table = self.session.read_csv("t.csv")

        for write in (table.write_parquet, table.filter(bool).write_parquet, table.filter(bool).write_csv):
            counters = write("out", overwrite=True).counters
            self.assertLess(counters["spilled.records"], 100)
            self.assertIn(counters["map.input.records"], range(20_000, 20_200))

    def test_rows_of_each_format_come_from_blocks(self):
        self.write("t/a.csv", "n,k\n1,a\n")
        self.write("t/b.jsonl", '{"n":2,"k":"a"}\n')
        pq.write_table(pa.table({"n": [3], "k": ["a"]}), "t/c.parquet")
        self.session.of([{"n": 4, "k": "a"}]).write_avro("avro", schema={"n": int, "k": str})

        lines = self.session.read_table("t", "avro").map(lambda row: (row["n"], len(_task.current().parsed)))

        self.assertCountEqual(lines.collect(), [(1, 0), (2, 0), (3, 0), (4, 0)])

    def test_failure_shows_its_row(self):
        self.write("t.csv", "n,day\n" + "1,2026-01-02\n" * 2000 + "0,2026-01-03\n")
        shown = re.escape("on the record {'day': datetime.date(2026, 1, 3), 'n': 0} (file ") + ".*t.csv, offset 26006"

        for choice in ("fail", "skip"):
            with self.assertRaisesRegex(jangada.JobFailed, shown):
                self.session.read_csv("t.csv", on_error=choice).map(lambda row: 1 / row["n"]).collect()

    def test_filter_may_change_the_rows_that_it_keeps(self):
        def changed(row):
            if row["n"] == 2500:
                row.update(n=0.5, late="x")
            return row["n"] != 1

        rows = self.session.read_csv(self.write("t.csv", "n\n" + "".join(f"{n}\n" for n in range(2501))))
        rows.filter(changed).write_parquet("out")

        table = pq.read_table("out")
        self.assertEqual(repr(table.take([1, 2499]).to_pylist()), "[{'n': 2.0, 'late': None}, {'n': 0.5, 'late': 'x'}]")
        self.assertEqual(rows.filter(changed).to_arrow(), table)

    def test_bad_row_in_a_block_is_named(self):
        self.write("t.csv", "n,at\n1,2026-01-02 00:00\nx,2026-01-02 00:00\n")
        self.write("u.csv", "n,at\n1,2026-01-02 00:00:00.000000001\n")

        with self.assertRaisesRegex(jangada.JobFailed, "t.csv.*line 3.*'x'"):
            self.session.read_csv("t.csv", types={"n": int}).write_parquet("out")
        with self.assertRaisesRegex(jangada.JobFailed, "u.csv.*'at' has nanoseconds"):
            self.session.read_csv("u.csv", types={"at": "date_time"}).write_parquet("out")
        rows = self.session.read_csv(self.write("v.csv", "at\n10:00:00\n10:00:00.000000001\n"), types={"at": "time"})
        self.assertEqual(rows.first(), {"at": datetime.time(10)})
        with self.assertRaisesRegex(jangada.JobFailed, "'at'.*has nanoseconds.*v.csv, offset 12"):
            rows.collect()

    def test_take_does_not_reach_a_bad_row_after_the_first_block(self):
        self.write("t.csv", "n\n" + "1\n" * 1500 + "x\n")
        self.assertEqual(self.session.read_csv("t.csv", types={"n": int}).take(2), [{"n": 1}, {"n": 1}])

    def test_rows_of_parquet_are_those_of_pyarrow(self):
        columns = {
            "n": [-(2**63), 0, None],
            "x": [math.nan, -0.0, math.inf],
            "text": ["", "São", "a"],
            "day": [datetime.date.min, datetime.date.max, datetime.date(1969, 12, 31)],
            "at": [datetime.datetime.min, datetime.datetime.max, datetime.datetime(1969, 12, 31, microsecond=1)],
        }
        table = pa.table({name: values * 400 for name, values in columns.items()})
        pq.write_table(table, "t.parquet")

        for uses_pyarrow in (True, False):
            rows = self.session.read_parquet("t.parquet", use_pyarrow=uses_pyarrow).collect()
            self.assertTrue(repr(rows) == repr(table.to_pylist()), uses_pyarrow)

    def test_values_as_people_save_them(self):
        path = self.write("a.csv", "city;n;day\nNA;1.200;31.01.2026\nBR;NA;-\nDE;9,50;01.02.2026\n")
        with contextlib.redirect_stderr(io.StringIO()) as summary:
            rows = self.session.read_csv(path).collect()
        self.assertEqual([row["n"] for row in rows], [1200, None, 9.5])
        self.assertEqual(rows[0], {"city": "NA", "n": 1200, "day": datetime.date(2026, 1, 31)})
        self.assertIn("'NA' is a missing value in 'n'", summary.getvalue())

    def test_column_with_several_readings_is_copied_and_fails_its_use(self):
        rows = self.session.read_csv(self.write("a.csv", "day,code,n\n01/12/2025,276.5,1\n01/02/2026,276.50,2\n"))
        for kind in ("csv", "json", "parquet"):
            getattr(rows.filter(lambda row: row["n"] == 2), f"write_{kind}")(kind)
            self.assertEqual(self.session.read_table(kind).collect(), [{"day": "01/02/2026", "code": "276.50", "n": 2}])
        self.assertEqual(rows.first(), {"day": "01/12/2025", "code": "276.5", "n": 1})
        with self.assertRaisesRegex(jangada.JobFailed, '2025-12-01 with patterns="d/M/yyyy"'):
            rows.filter(lambda row: row["day"] >= "2026-01-01").collect()
        with self.assertRaisesRegex(jangada.JobFailed, 'one number.*types={"code": "string"}'):
            rows.map(lambda row: row["code"]).distinct().collect()

    def test_column_with_several_readings_is_guarded_in_batches(self):
        rows = self.session.read_csv(self.write("a.csv", "day,n\n,0\n01/12/2025,1\n01/02/2026,2\n"))
        doubt = '2025-12-01 with patterns="d/M/yyyy"'
        kept = rows.map_batches(lambda frame: frame[frame.n > 0], format="pandas")
        kept.write_parquet("copy")
        self.assertEqual(self.session.read_parquet("copy").to_arrow()["day"].to_pylist(), ["01/12/2025", "01/02/2026"])
        for failing in (
            kept.map_batches(lambda frame: frame[frame.day >= "2026"], format="pandas"),
            kept.filter(lambda row: row["day"] >= "2026"),
            kept.map_batches(lambda table: table, format="arrow"),
            rows.map_batches(lambda arrays: arrays, format="numpy"),
        ):
            with self.assertRaisesRegex(jangada.JobFailed, doubt):
                failing.collect()
        for source in (rows, kept, rows.filter(lambda row: row["n"])):
            frame = source.to_pandas()
            self.assertEqual(frame.n.sum(), 3)
            self.assertIn("01/12/2025", repr(frame))
            with self.assertRaisesRegex(jangada.DefinitionError, doubt):
                frame.day.sum()
        with self.assertRaisesRegex(jangada.DefinitionError, f"{doubt}.*string.*leave the column out"):
            rows.to_arrow()

    def test_column_with_several_readings_is_guarded_after_a_query(self):
        self.write("a.csv", "day,n\n01/12/2025,1\n01/02/2026,2\n")
        rows = self.session.sql("FROM 'a.csv' WHERE n = 2")
        self.assertEqual(rows.collect(), [{"day": "01/02/2026", "n": 2}])
        with self.assertRaisesRegex(jangada.JobFailed, "2025-12-01 with patterns = 'd/M/yyyy'"):
            rows.filter(lambda row: row["day"] >= "2026").collect()
        with self.assertRaisesRegex(jangada.DefinitionError, "2025-12-01"):
            rows.to_pandas().day.ge("2026")

    def test_header_alone_gives_no_part_with_other_types(self):
        rows = self.session.read_csv(self.write("a.csv", "id,name\n"))
        rows.write_parquet("rows")
        self.session.sql("FROM 'a.csv'").write_parquet("query")
        self.assertEqual(list(pathlib.Path().rglob("part-*")), [])
        self.session.read_csv("a.csv", types={"id": int, "name": str}).write_parquet("declared")
        self.assertEqual(pq.read_table("declared").schema, pa.schema({"id": pa.int64(), "name": pa.string()}))

    def test_copy_keeps_strings_and_offsets(self):
        line = '{"length":"03:45","at":"2026-01-31T22:30:00-03:00"}\n'
        self.session.read_json(self.write("a.jsonl", line)).write_json("json")
        self.assertEqual("".join(part.read_text() for part in pathlib.Path("json").glob("part-*")), line)
        times = ["2026-01-31T22:30:00-03:00", "2026-06-30T22:30:00+01:00"]
        rows = self.session.read_csv(self.write("a.csv", "at,n\n" + "".join(f"{at},1\n" for at in times)))
        self.assertEqual([row["at"].isoformat() for row in rows.collect()], times)
        rows.repartition(2).write_parquet("parquet")
        self.assertCountEqual(pq.read_table("parquet")["at"].to_pylist(), map(datetime.datetime.fromisoformat, times))

    def test_directory_compares_with_its_value_and_with_its_text(self):
        def matches(row):
            day, month = row["day"], row["month"]
            return day == "2024-03-10" and day == datetime.date(2024, 3, 10) and month == 9 and month == "09"

        for directory in ("month=09/day=2024-03-10", "month=10/day=2024-03-11"):
            self.write(f"csv/{directory}/a.csv", "n,k\n1,2\n")
            pathlib.Path("parquet", directory).mkdir(parents=True)
            pq.write_table(pa.table({"n": [1], "k": [2]}), f"parquet/{directory}/a.parquet")
        expected = [{"n": 1, "k": 2, "month": 9, "day": datetime.date(2024, 3, 10)}]
        for kind in ("csv", "parquet"):
            getattr(getattr(self.session, f"read_{kind}")(kind).filter(matches), f"write_{kind}")(f"{kind}-copy")
            self.assertEqual(repr(self.session.read_table(f"{kind}-copy").collect()), repr(expected))
        keys = self.session.read_csv("csv").map(lambda row: (row["month"], row["day"] + datetime.timedelta(1)))
        self.assertEqual(repr(keys.distinct().order_by(lambda key: key).first()), repr((9, datetime.date(2024, 3, 11))))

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

    def test_nan_is_copied_unless_it_is_the_missing_text_of_pandas(self):
        rows = self.session.read_json(self.write("t.json", '{"s":NaN,"x":-Infinity}\n{"s":1.5,"x":null}\n'))
        for kind in ("csv", "json"):
            getattr(rows, f"write_{kind}")(kind)
            self.assertEqual(repr(self.session.read_table(kind).collect()), repr(rows.collect()))
        rows = [{"name": "10:00:00", "k": "a"}, {"name": math.nan, "k": math.nan}]
        for kind in ("csv", "json"):
            getattr(self.session.of(rows), f"write_{kind}")("out", partition_by=["k"], overwrite=True)
            self.assertCountEqual(self.session.read_table("out").collect(), [rows[0], dict.fromkeys(rows[1])])

    def test_copy_has_one_schema_with_small_values_and_without_rows(self):
        types = {"id": "int", "price": "decimal(18,2)"}
        self.write("t.csv", "id,price,note\n1,1.50,\n2,123456.78,x\n")
        expected = pa.schema({"id": pa.int32(), "price": pa.decimal128(18, 2), "note": pa.string()})
        for wanted in (0, 1):
            rows = self.session.read_csv("t.csv", types=types).filter(lambda row, id=wanted: row["id"] == id)
            rows.write_parquet(f"days/{wanted}")
            self.assertEqual(pq.read_table(f"days/{wanted}").schema, expected)
        rows = self.session.read_parquet("days/1")
        rows.map_batches(lambda frame: frame.assign(twice=frame.price * 2), format="pandas").write_parquet("out")
        self.assertEqual(pq.read_table("out").schema.types[1::2], [pa.decimal128(18, 2), pa.decimal128(38, 2)])

    def test_output_without_rows_has_the_known_columns_or_no_part(self):
        rows = self.session.read_csv(self.write("t.csv", "id,name\n1,ana\n")).filter(lambda row: False)
        rows.write_csv("known")
        self.assertEqual([part.read_text() for part in pathlib.Path("known").glob("part-*")], ["id,name\n"])
        for kind in ("parquet", "csv", "json"):
            getattr(rows.map(lambda row: {"n": row["id"]}), f"write_{kind}")(f"{kind}/day=1")
            self.assertEqual(list(pathlib.Path(kind).rglob("part-*")), [])
            self.assertEqual(getattr(self.session, f"read_{kind}")(kind).collect(), [])

    def test_empty_json_output_has_its_recorded_columns(self):
        subprocess.run(["jangada", "sql", "COPY (SELECT 1.5::DECIMAL(18,2) AS p LIMIT 0) TO 'out.json'"], check=True)
        self.assertEqual(self.session.sql("FROM 'out.json'").schema(), {"p": "decimal(18,2)"})

    def test_every_reader_gives_the_time_zones_and_durations_of_pyarrow(self):
        columns = {
            "at": pa.array([1769911200], pa.timestamp("s", "America/Sao_Paulo")),
            "offset": pa.array([[0]], pa.list_(pa.timestamp("us", "+05:30"))),
            "took": pa.array([90], pa.duration("s")),
        }
        pq.write_table(pa.table(columns), "t.parquet")
        row = self.session.read_table("t.parquet").first()
        self.assertEqual(row, self.session.read_parquet("t.parquet").first())
        self.assertEqual((str(row["at"].date()), row["offset"][0].minute), ("2026-01-31", 30))

    def test_query_sees_durations_of_all_units_in_one(self):
        pq.write_table(pa.table({"d": pa.array([90], pa.duration("s"))}), self.write("t/a.parquet", ""))
        pq.write_table(pa.table({"d": pa.array([90_000], pa.duration("ms"))}), "t/b.parquet")
        self.assertEqual(self.session.sql("SELECT DISTINCT d FROM 't'").collect(), [{"d": 90 * 10**9}])

    def test_frame_has_the_index_that_pandas_wrote(self):
        frame = pa.table({"id": ["a", "b"], "n": [1, 2]}).to_pandas()
        for stored in (frame.set_index("id"), frame.set_index("id").rename_axis(None), frame[1:]):
            stored.to_parquet("t.parquet")
            read = self.session.read_parquet("t.parquet").to_pandas()
            self.assertEqual((read.to_dict(), read.index.name), (stored.to_dict(), stored.index.name))

    def test_value_is_read_back_or_refused_at_the_write(self):
        rows = [{"k": key, "n": None} for key in ("NULL", "null", "\x85'")] + [{"k": "NULL", "n": 1}]
        self.session.of(rows).write_csv("out", partition_by=["k"])
        self.assertCountEqual(self.session.sql("FROM 'out'").collect(), rows)
        for keys in ([], ["k"]):
            with self.assertRaisesRegex(jangada.JobFailed, "NUL|cannot name a directory"):
                self.session.of([{"k": "a\0", "n": 1}]).write_csv("refused", partition_by=keys)
        with self.assertRaisesRegex(jangada.JobFailed, "ends with a CR"):
            self.session.of(["a\r"]).write_text("refused")

    def test_csv_for_a_spreadsheet_has_no_formula(self):
        rows = self.session.of([{"=a": "=1+1", "n": -5}])
        rows.write_csv("found", spreadsheet=True)
        rows.write_csv("declared", schema={"=a": str, "n": int}, spreadsheet=True)
        query = """COPY (SELECT '=1+1' AS "=a", -5 AS n) TO '%s' (FORMAT csv, SPREADSHEET)"""
        self.session.sql(query % "session")
        subprocess.run(["jangada", "sql", query % "command"], check=True)
        for name in ("found", "declared", "session", "command"):
            (part,) = pathlib.Path(name).glob("part-*")
            self.assertEqual(part.read_text("utf-8").replace('"', ""), "\ufeff'=a,n\n'=1+1,-5\n")

    def test_skipping_every_row_fails(self):
        with self.assertRaisesRegex(jangada.JobFailed, "every row of the table is bad.*in 2 of 2.*column 'n'"):
            self.session.read_csv(self.write("t.csv", "n\nx\ny\n"), types={"n": int}, on_error="skip").collect()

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
