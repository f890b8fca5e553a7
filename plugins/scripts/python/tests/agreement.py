"""Checks that Python, run_local, SQL and Java's Row read the same rows and types from a table, or all refuse it.

TableAgreementIT runs this script twice. "write DIR" creates awkward tables. "compare FILE" reads each table that the
JSON in FILE names, beside the rows that Java has read from it.
"""

import base64
import datetime
import decimal
import gzip
import json
import math
import pathlib
import re
import struct
import sys
import uuid

import jangada
import pandas
import pyarrow as pa
import pyarrow.parquet as pq
from jangada._records._table_values import base_of
from jangada.testing import run_local

ROWS = "".join(f"{n},name\n" for n in range(1000))
TEXTS = {
    "refused-extra-comma.csv": f"id,name\n{ROWS}1000,Smith, Jo\n",
    "refused-short-row.csv": "id,name,n\n1,ana,5\n2,bo\n3,eve,7\n",
    "preamble.csv": "Report\n\na,b\n1,2\n3,4\n",
    "comment.csv": "a,b\n1,2\n# the end\n",
    "backslash.csv": 'a,b\n1,"x\\"y"\n',
    "second-header.csv": "a,b\n1,2\na,b\n3,4\n",
    "dialects/1.csv": "a,b\n1,2\n",
    "dialects/2.csv": "a;b\n1;2\n",
    "refused-totals.csv": "city,n\na,9\nb,100\nTotal,109\n",
    "refused-quotes.tsv": 'id\ttext\n1\t"Best raft\n2\t12"\n',
    "spreadsheet.csv": "Sales;;\r;;\rid ;n ;\r1;9;\r;;\r",
    "refused-first-row.csv": "ana,BR\nbo,DE\neve,BR\n",
    "refused-addresses.csv": "ana,ana@example.org\nbo,bo@example.org\n",
    "refused-title-or-header.csv": '"a;b"\nx;y\n\nz;w\n',
    "refused-line.json": '{"a": 1}\n{"a": 2\n',
    "refused-twice.json": '{"a": 1, "a": 2}\n',
    "numbers.csv": "n,x,zip,big,nan\n9,1.50,007,12345678901234567890,NaN\n100,2,10115,1,-inf\n",
    "empty-fields.csv": 'a,b,c\n,"",1\nx,y,\n',
    "markers.csv": "n,flag\n1,true\nNA,False\n",
    "notations.csv": "n;price;day\n950;9,50 \u20ac;31.01.2026\n1.200;-;5. Feb 2026\n",
    "several-readings.csv": "day,rate\n01/02/2026,12%\n",
    "times.csv": "d,t,l,i,e\n2026-01-02,10:00:00,2026-01-02 10:00:00.5,2026-01-02T10:00:00+02:00,31/01/2026\n",
    "semicolons.csv": "\ufeffa;b\r\n1;x,y\r\n",
    "no-header.tsv": "1\t2.5\n3\t4\n",
    "one-column.csv": "a\n1\n\n3\n",
    "same-names.csv": "a,a,\n1,2,3\n",
    "spaces.csv": "a,b\n1, 2\n3, 4\n",
    "line-breaks.csv": 'a,b\n1,"x\n2,y"\n',
    "only-header.csv": "a,b\n",
    "added/1.csv": "a,b\n1,2\n",
    "added/2.csv": "b,a,c\n3,4.5,x\n",
    "directories/zip=10115/day=2026-01-02/month=01/1.csv": "a\n1\n",
    "directories/zip=__HIVE_DEFAULT_PARTITION__/day=2026-01-03/month=12/1.csv": "a\n2\n",
    "nested.json": '{"a": 1, "s": {"x": [1]}, "d": "2026-01-02"}\n\n{"a": 2.5, "s": {"y": "z"}, "m": null}\n',
    "mixed.json": '{"m": 1, "e": {}}\n{"m": "x", "e": {}}\n',
    "array.json": '[\n {"a": 1},\n {"b": true}\n]',
}


#: The files of the corpora that only some readers accept, and why. The others fail with an error.
EXCEPTIONS = {
    "ARROW-RS-GH-6229-LEVELS.parquet": "It is malformed, and DuckDB does not notice.",
    "nation.dict-malformed.parquet": "It understates the sizes of its columns, which DuckDB and pyarrow tolerate.",
    "int96_from_spark.parquet": "Python has no years after 9999.",
    "nested_structs.rust.parquet": "Python has no years after 9999.",
    "duckdb/types.parquet": "Without pyarrow, Python has no nanoseconds.",
    "i_structure_UTF-8_BOM_empty_object.json": "A table of SQL needs a column.",
    "n_single_space.json": "A table of SQL needs a column.",
    "n_structure_double_array.json": "A table of SQL needs a column.",
    "y_array_empty.json": "A table of SQL needs a column.",
    "y_object_escaped_null_in_key.json": "A name in SQL cannot have a zero character.",
}

#: The files of the corpora that SQL reads in another form.
OTHER_FORM_IN_SQL = {
    "i_structure_500_nested_arrays.json": "The innermost levels are JSON, which is text.",
    "y_object_empty_key.json": "DuckDB gives a name to a column that has none.",
}


def write(directory):
    for name, text in TEXTS.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(text.encode())
    (directory / "refused-latin.csv").write_bytes("a,b\n1,Müller\n".encode("latin-1"))
    (directory / "compressed.csv.gz").write_bytes(gzip.compress(b"a,b\n1,x\n"))
    pandas.DataFrame({"n": [1, None], "t": ["a", ""], "b": [True, False]}).to_csv(directory / "pandas.csv")
    tables = {
        "columns/1": {"a": [1], "raw": [b"\xff"]},
        "columns/2": {"a": [2.5], "raw": [b""], "b": ["x"]},
        "refused-types/1": {"a": [1]},
        "refused-types/2": {"a": ["x"]},
        "refused-directory/k=1/1": {"k": [2], "a": [1]},
    }
    for name, columns in tables.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        pq.write_table(pa.table(columns), directory / f"{name}.parquet")
    noon = datetime.datetime(2026, 1, 2, 12)
    nested = pa.table({"at": [noon], "list": [[noon, None]], "record": [{"n": 1, "times": [noon]}]})
    pq.write_table(nested, directory / "int96.parquet", use_deprecated_int96_timestamps=True, store_schema=False)


def number(text):
    try:
        return decimal.Decimal(text)
    except decimal.InvalidOperation:  # The exponent is too large.
        return decimal.Decimal(float(text))


def is_same(value, stored):
    """Returns whether a value is the one that Java has printed as JSON, and has the same kind of type."""
    if isinstance(value, dict):
        return (
            isinstance(stored, dict)
            and list(value) == list(stored)
            and all(is_same(value[k], stored[k]) for k in value)
        )
    if isinstance(value, list) and isinstance(stored, dict):  # A map.
        return len(value) == len(stored) and all(
            is_same(each, stored[json.dumps(key).strip('"')]) for key, each in value
        )
    if isinstance(value, (list, tuple)):
        return isinstance(stored, list) and len(value) == len(stored) and all(map(is_same, value, stored))
    if isinstance(value, float):
        if not math.isfinite(value):
            return repr(value) == repr(float(stored))
        narrow = (
            isinstance(stored, decimal.Decimal)
            and abs(stored) < 1e38
            and struct.unpack("f", struct.pack("f", stored))[0]
        )
        return isinstance(stored, decimal.Decimal) and value in (float(stored), narrow)
    if isinstance(value, datetime.datetime):
        return isinstance(stored, str) and pandas.Timestamp(stored) == value
    if isinstance(value, (datetime.date, datetime.time)):
        return isinstance(stored, str) and base_of(value).fromisoformat(stored) == value
    if isinstance(value, (bytes, uuid.UUID)):
        return stored == (base64.b64encode(value).decode() if isinstance(value, bytes) else str(value))
    return value == stored and (base_of(value) is type(stored) or isinstance(value, decimal.Decimal))


def readers(session, path):
    def in_sql():
        rows = session.sql("FROM t", t=path).collect()
        # DuckDB gives a value of its type JSON as text.
        texts = [
            each["column_name"] for each in session.sql("DESCRIBE t", t=path).collect() if each["column_type"] == "JSON"
        ]
        return [
            {name: json.loads(each) if name in texts and each else each for name, each in row.items()} for row in rows
        ]

    def locally():
        rows = run_local(lambda job: job.read_table().map(repr).write_text(), pathlib.Path(path))
        return rows.output

    yield "Python", lambda: session.read_table(path).collect()
    yield "SQL", in_sql
    if any(file.suffix == ".parquet" for file in [pathlib.Path(path), *pathlib.Path(path).rglob("*")]):
        yield "pyarrow", lambda: session.read_parquet(path).collect()
    yield "run_local", locally


def compare(tables):
    differences = []
    with jangada.connect() as session:
        for path, lines in tables.items():
            java = None if lines is None else [json.loads(line, parse_float=number) for line in lines]
            results = {}
            for name, read in readers(session, path):
                try:
                    results[name] = rows = read()
                except (jangada.JobFailed, jangada.DefinitionError, ValueError, OverflowError) as error:
                    results[name], rows = None, re.sub(r"\s+", " ", str(error))
                if name == "run_local":
                    agrees = results[name] == (results["Python"] and [repr(row) for row in results["Python"]])
                else:
                    agrees = is_same(results[name], java)
                agrees |= name == "SQL" and path.endswith(tuple(OTHER_FORM_IN_SQL))
                is_refused = (results[name] is None) != (java is None)
                if not agrees and not (is_refused and path.endswith(tuple(EXCEPTIONS))):
                    differences.append(f"{path}: {name} has {str(rows)[:200]}, and Java {str(lines)[:200]}")
    print("\n".join(differences) or f"{len(tables)} tables agree")


if __name__ == "__main__":
    if sys.argv[1] == "write":
        write(pathlib.Path(sys.argv[2]))
    else:
        compare(json.loads(pathlib.Path(sys.argv[2]).read_text()))
