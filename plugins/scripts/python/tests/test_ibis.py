"""The Ibis backend gives the rows of Ibis on DuckDB, or refuses. It needs Java and Ibis."""

import os
import random
import tempfile
import unittest

import ibis
import ibis.selectors as s
import jangada.ibis
import pandas
from ibis import _
from ibis.common.exceptions import UnsupportedOperationError

#: Most follow the tutorials of Ibis.
EXPRESSIONS = {
    "head": lambda t: t.head(),
    "select": lambda t: t.select("species", "island", t.year),
    "filter": lambda t: t.filter((t.island == "Dream") & (t.species == "Adelie")),
    "mutate": lambda t: t.mutate(bill_cm=t.bill_mm / 10, continent=ibis.literal("Antarctica")).drop("bill_mm"),
    "selectors": lambda t: t.select("island", s.numeric()).mutate(s.across(s.endswith("_mm"), _ - _.max())),
    "order": lambda t: t.order_by(t.mass_g.desc(), "id").select("species", "mass_g").limit(7, offset=2),
    "aggregate": lambda t: t.aggregate([t.mass_g.mean(), t.bill_mm.max(), t.mass_g.sum(where=t.sex == "male")]),
    "groups": lambda t: t.group_by(["species", "island"]).aggregate(n=_.count(), mass=_.mass_g.median()),
    "value_counts": lambda t: t.sex.value_counts(),
    "distinct": lambda t: t.select("species", "year").distinct(),
    "window": lambda t: t.mutate(rank=ibis.row_number().over(group_by="species", order_by="id")),
    "join": lambda t: t.left_join(ibis.memtable({"island": ["Dream"], "km": [1.5]}), "island"),
    "pivot_wider": lambda t: t.select("species", "island", "mass_g").pivot_wider(
        names_from="island", values_from="mass_g", values_agg="max", names_sort=True
    ),
    "pivot_longer": lambda t: t.select("id", "year", "mass_g").pivot_longer(["year", "mass_g"]),
    "nested": lambda t: t.group_by("species").agg(ids=_.id.collect().sort()).mutate(first=_.ids[0]),
    "lambda": lambda t: t.select("id", next=ibis.array([t.id, t.year]).map(lambda each: each + 1)[0]),
    "interval": lambda t: t.select("id", later=ibis.date(t.year, 1, 1) + t.id.as_interval("D")),
    "strings": lambda t: t.select(x=t.species.upper().substr(0, 3) + "?'$1;", y=t.sex.fill_null("none")),
    "sql": lambda t: t.alias("p").sql("SELECT species, count(*) AS n FROM p GROUP BY 1"),
    "union": lambda t: t.select("species").union(t.select(species="island"), distinct=True),
}


class IbisTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        cls.addClassCleanup(os.chdir, os.getcwd())
        os.chdir(directory.name)
        draw = random.Random(1)
        with open("penguins.csv", "w") as file:
            print("id,species,island,bill_mm,mass_g,sex,year", file=file)
            for number in range(300):
                row = [
                    draw.choice(each) for each in (["Adelie", "Gentoo"], ["Dream", "Biscoe"], ["39.1", "NA", "46.25"])
                ]
                row += [draw.randrange(3000, 6000), draw.choice(["male", "female", "NA"]), draw.choice([2007, 2008])]
                print(number, *row, sep=",", file=file)
        cls.con = jangada.ibis.connect(progress=False)
        cls.addClassCleanup(cls.con.disconnect)
        cls.table = cls.con.read_csv("penguins.csv", table_name="penguins", nullstr="NA")

    def test_expressions_give_the_rows_of_duckdb(self):
        theirs = ibis.duckdb.connect().read_csv("penguins.csv", nullstr="NA")
        self.assertEqual(self.table.schema(), theirs.schema())
        for name, expression in EXPRESSIONS.items():
            with self.subTest(name):
                frames = [expression(table).execute() for table in (self.table, theirs)]
                ordered = [frame.iloc[frame.astype(str).agg("|".join, axis=1).argsort()] for frame in frames]
                pandas.testing.assert_frame_equal(*(frame.reset_index(drop=True) for frame in ordered))

    def test_interval_is_a_timedelta(self):
        self.assertEqual(self.table.id.max().as_interval("s").execute(), pandas.Timedelta(seconds=299))

    def test_scalars_columns_and_views(self):
        self.assertEqual(self.table.count().execute(), 300)
        self.assertEqual(self.table.id.to_pyarrow().to_pylist()[:2], [0, 1])
        self.con.create_view("early", self.table.filter(_.id < 5))
        self.assertEqual(self.con.sql("SELECT max(id) AS m FROM early").execute().m[0], 4)
        self.assertEqual(self.table.filter(_.id < 2).cache().count().execute(), 2)
        self.assertIn("penguins", self.con.list_tables())

    def test_data_sets_go_in_and_out(self):
        rows = self.con.to_data_set(self.table.select("id")).map(lambda row: {"square": row["id"] ** 2})
        for schema in (None, {"square": "int64"}):
            self.assertEqual(self.con.from_data_set(rows, schema=schema).square.max().execute(), 299**2)

    def test_outputs_are_written_by_a_job(self):
        self.table.to_parquet("out", partition_by=["year"])
        self.assertEqual(self.con.read_parquet("out").schema(), self.table.schema())
        self.table.to_csv("out.csv")
        self.assertEqual(self.con.read_csv("out.csv").count().execute(), 300)

    def test_what_cannot_run_is_refused(self):
        @ibis.udf.scalar.python
        def twice(number: int) -> int:
            return 2 * number

        for action in (
            lambda: self.table.select(x=twice(_.id)).execute(),
            lambda: self.con.insert("penguins", self.table),
            lambda: self.con.truncate_table("penguins"),
            lambda: self.con.raw_sql("SELECT 1"),
            lambda: self.con.create_table("empty", schema={"a": "int64"}),
            lambda: self.con.create_table("drawn", self.table.mutate(x=ibis.random())),
            lambda: self.con.execute(ibis.duckdb.connect().create_table("penguins", {"id": [1]})),
        ):
            with self.assertRaises(UnsupportedOperationError):
                action()
