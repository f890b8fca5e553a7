"""Runs one program in another system: peers.py SYSTEM PROGRAM INPUT-DIRECTORY OUTPUT-DIRECTORY."""

import os
import re
import sys

from programs import COLUMNS, PROGRAMS


def _columns(file):
    return dict(re.findall(r"(\w+) ([A-Z]+(?:\(.*?\))?)", COLUMNS[file]))


def duckdb_statements(program, sql, inputs, output):
    yield f"SET temp_directory = '{output}.tmp'"
    for file, path in inputs.items():
        if file.endswith(".parquet"):
            source = f"'{path}'"
        elif file.endswith(".json"):
            source = f"read_json('{path}', format = 'newline_delimited', columns = {_columns(file)})"
        else:
            source = (
                f"read_csv('{path}', header = {file.endswith('.csv')}, auto_detect = false, columns = {_columns(file)})"
            )
        yield f"CREATE VIEW {file.split('.')[0]} AS FROM {source}"
    options = "FORMAT csv, HEADER false, SEPARATOR '\t'" if program.writes_text else "FORMAT parquet, COMPRESSION zstd"
    *earlier, last = sql.split(";")
    yield from earlier
    yield f"COPY ({last}) TO '{output}/part' ({options})"


def duckdb(*arguments):
    from duckdb import execute

    for statement in duckdb_statements(*arguments):
        execute(statement)


def polars(program, sql, inputs, output):
    import polars as pl

    types = {
        "STRING": pl.String,
        "BIGINT": pl.Int64,
        "INT": pl.Int32,
        "DOUBLE": pl.Float64,
        "DATE": pl.Date,
        "DECIMAL(9,2)": pl.Decimal(9, 2),
    }
    context = pl.SQLContext()
    for file, path in inputs.items():
        if file.endswith(".parquet"):
            table = pl.scan_parquet(path)
        else:
            schema = {name: types[kind] for name, kind in _columns(file).items()}
            table = (
                pl.scan_ndjson(path, schema=schema)
                if file.endswith(".json")
                else pl.scan_csv(path, schema=schema, has_header=file.endswith(".csv"))
            )
        context.register(file.split(".")[0], table)
    if program.writes_text:
        context.execute(sql).sink_csv(output + "/part", include_header=False, separator="\t")
    else:
        context.execute(sql).sink_parquet(output + "/part")


def spark(program, sql, inputs, output):
    from pyspark.sql import SparkSession

    if "SPARK_JAVA_HOME" in os.environ:
        os.environ["JAVA_HOME"] = os.environ["SPARK_JAVA_HOME"]
    settings = {
        "spark.driver.memory": "6g",
        "spark.ui.enabled": "false",
        "spark.sql.shuffle.partitions": 4 * os.cpu_count(),
    }
    session = SparkSession.builder.master("local[*]").config(map=settings).getOrCreate()
    for file, path in inputs.items():
        reader = session.read.format(file.split(".")[-1].replace("txt", "csv")).option("header", file.endswith(".csv"))
        (reader.schema(COLUMNS[file]) if file in COLUMNS else reader).load(path).createTempView(file.split(".")[0])
    writer = session.sql(sql).write.mode("overwrite")
    writer.csv(output, sep="\t") if program.writes_text else writer.parquet(output, compression="zstd")
    jvm = session.sparkContext._gateway.proc
    session.stop()
    jvm.stdin.close()
    jvm.wait()  # The CPU time of a child counts only after it has been waited for.


if __name__ == "__main__":
    system, name, directory, target = sys.argv[1:]
    chosen = next(each for each in PROGRAMS if each.name == name)
    run = {"DuckDB": duckdb, "Polars": polars, "Spark": spark}[system]
    run(
        chosen, chosen.dialects.get(system, chosen.sql), {file: f"{directory}/{file}" for file in chosen.inputs}, target
    )
