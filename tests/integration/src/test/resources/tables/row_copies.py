"""Writes the inputs of RowCopiesIT ("write DIRECTORY"), or compares its copies with them ("check DIRECTORY")."""

import datetime
import decimal
import sys

import duckdb
import pyarrow as pa
import pyarrow.parquet as pq

directory = sys.argv[2]


def column(kind, *values):
    return pa.array([*values, None], kind)


def write():
    columns = {f"{kind}": column(kind, -128, 127) for kind in (pa.int8(), pa.int16(), pa.int32(), pa.int64())}
    for kind in (pa.uint8(), pa.uint16(), pa.uint32(), pa.uint64()):
        columns[f"{kind}"] = column(kind, 1, 2**kind.bit_width - 1)
    for unit in ("ms", "us", "ns"):
        columns[f"local {unit}"] = column(pa.timestamp(unit), -1, 1_700_000_000_001)
        columns[f"zoned {unit}"] = column(pa.timestamp(unit, "America/Sao_Paulo"), -1, 1_700_000_000_001)
        columns[f"time {unit}"] = column(pa.time32(unit) if unit == "ms" else pa.time64(unit), 0, 1001)
        columns[f"duration {unit}"] = column(pa.duration(unit), -1, 1001)
    point = pa.struct([("x", pa.uint8()), ("at", pa.list_(pa.timestamp("ns")))])
    columns |= {
        "Unit Price": column(pa.decimal128(5, 2), decimal.Decimal("19.90"), decimal.Decimal("-1")),
        "large": column(pa.decimal128(38, 0), 10**37, 0),
        "float": column(pa.float32(), -0.0, 0.1),
        "double": column(pa.float64(), -0.0, float("inf")),
        "date": column(pa.date32(), datetime.date(1, 1, 1), datetime.date(2026, 1, 31)),
        "null": column(pa.null(), None, None),
        "fixed": column(pa.binary(2), b"\xff\0", b"ab"),
        "bytes": column(pa.binary(), b"", b"\xff"),
        "category": column(pa.string(), "b", "").dictionary_encode(),
        "points": column(pa.list_(point), [{"x": 255, "at": [1, None]}, None], []),
        "map": column(pa.map_(pa.string(), pa.int16()), [("z", 1), ("a", None)], []),
    }
    table = pa.table(columns)
    pq.write_table(table, f"{directory}/arrow.parquet", row_group_size=1)
    pq.write_table(table.slice(0, 0), f"{directory}/empty.parquet")
    pq.write_table(table.select(["local ns"]), f"{directory}/int96.parquet", use_deprecated_int96_timestamps=True)
    duckdb.sql(f"""copy (select uuid() u, '{{"a":1}}'::json j, 200::utinyint n, timetz '01:02:03+00' t,
                   timestamp_ms '2026-01-31 01:02:03.004' ms) to '{directory}/duck.parquet'""")


def check():
    for name in ("arrow", "empty", "int96", "duck"):
        original, copy = f"{directory}/{name}.parquet", f"{directory}/out/{name}"
        assert pq.read_table(copy).schema == pq.read_table(original).schema, (name, pq.read_table(copy).schema)
        assert pq.read_table(copy).to_string(preview_cols=99) == pq.read_table(original).to_string(
            preview_cols=99
        ) or all(
            a.to_pylist() == b.to_pylist() if pa.types.is_dictionary(a.type) else a.equals(b)
            for a, b in zip(pq.read_table(copy).columns, pq.read_table(original).columns)
        ), name
        for parts in (f"{copy}/*.parquet", f"{copy}-shuffled/*.parquet") if name != "empty" else (f"{copy}/*.parquet",):
            left, right = duckdb.read_parquet(original), duckdb.read_parquet(parts)
            assert (left.columns, left.types) == (right.columns, right.types), (parts, right.types)
            assert len(left) == len(right) and len(left.except_(right)) == 0, parts
    assert duckdb.sql(
        f"select count(*) from '{directory}/out/arrow/*.parquet' where uint32 > 5 and uint64 > 5"
    ).fetchone() == (1,)


write() if sys.argv[1] == "write" else check()
