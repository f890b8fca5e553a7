"""Reads the outputs of OtherToolsIT with other programs, and exits with 1 if one of them sees other rows."""

import os
import sys

import duckdb
import pandas
import polars
import pyarrow.csv
import pyarrow.dataset

ROWS = [{"shop": "a", "n": 1}, {"shop": "b/c", "n": 2}, {"shop": "a", "n": 4}]


def with_pandas(path, form):
    if form == "parquet":
        return pandas.read_parquet(path).to_dict("records")
    # read_csv and read_json never take a directory.
    if form == "tsv":
        form = pyarrow.dataset.CsvFileFormat(pyarrow.csv.ParseOptions(delimiter="\t"))
    return pyarrow.dataset.dataset(path, format=form, partitioning="hive").to_table().to_pandas().to_dict("records")


def with_polars(path, form):
    if form == "tsv":
        return polars.scan_csv(path, separator="\t").collect().to_dicts()
    scan = {"parquet": polars.scan_parquet, "csv": polars.scan_csv, "json": polars.scan_ndjson}[form]
    return scan(path).collect().to_dicts()


def with_duckdb(path, form):
    table = duckdb.sql(f"from read_{form.replace('tsv', 'csv')}('{path}')")
    return [dict(zip(table.columns, row)) for row in table.fetchall()]


failures = 0
for path in sys.argv[1:]:
    form, layout, content = os.path.basename(path).split("-")
    for read in (with_pandas, with_polars, with_duckdb):
        expected = ROWS if content == "rows" else []
        if form == "json" and content == "empty" and read is not with_duckdb:
            continue  # JSON without rows has no columns, and these two refuse a table without columns.
        if form != "parquet" and layout == "partitioned" and read is with_polars:
            expected = [{"n": row["n"]} for row in expected]  # Polars reads key=value directories only for Parquet.
        try:
            found = sorted(read(path, form), key=lambda row: row["n"])
        except Exception as error:
            found = error
        if found != expected:
            failures += 1
            print(f"{read.__name__} {os.path.basename(path)}: {found!r:.200}")
sys.exit(1 if failures else 0)
