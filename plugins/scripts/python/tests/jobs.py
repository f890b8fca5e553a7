"""Jobs that the tests run both in the local runner and on the engine."""

import collections
import dataclasses
import datetime
import decimal
import operator
import os
import sys

Point = collections.namedtuple("Point", "x y")


@dataclasses.dataclass(frozen=True)
class Name:
    text: str


VALUES = [
    None,
    True,
    1,
    1.0,
    -0.0,
    float("nan"),
    10**30,
    'é\n"\ud800',
    b"\x00\xff",
    (),
    (1, [2, (3,)]),
    {1: {2}},
    Point(1, 2),
    Name("a"),
    decimal.Decimal("9.50"),
    datetime.date(2026, 1, 2),
    collections.Counter("a"),
]
#: In the order of the engine. The keys in one list are equal.
KEYS = [
    [None],
    [-1.5],
    [False, 0],
    [1.0, True, 1, decimal.Decimal("1.00")],
    [decimal.Decimal("9.50")],
    [10],
    [2**63],
    [2**63 + 1],
    [1e300],
    [b"\0"],
    [datetime.date(2026, 1, 2)],
    [Name("a")],
    ["1"],
    ["a"],
    [Point(1, "a"), (1, "a")],
    [((),)],
]
#: Functions are copied, but this module is not, so they can report their calls here.
CALLS = []


def operators(job):
    """Uses every operator, with one named output for each."""
    lines = job.read_text()
    words = lines.flat_map(str.split)
    counts = words.count_by_value()
    counts.write_text("count")
    words.distinct().order_by(lambda word: (len(word), word), reverse=True, limit=2).write_text("top")
    words.filter(
        lambda word, stop: word not in stop, job.of(["to"]).broadcast_list().then(set)
    ).count_by_value().write_json("side")
    lengths = words.key_by(len)
    lengths.reduce(lambda a, b: a + b).union(lengths.min()).union(lengths.max()).write_text("reduce")
    lengths.flat_map_groups(lambda length, same: [next(same)]).write_text("first")
    others = job.of([("be", 0.1), ("be", 0.2), ("be", 1), ("absent", 2)]).as_pairs().sum()
    counts.full_join(others).map(lambda *both: both).map(lambda key, both: repr((key, both))).write_text("full")
    counts.left_join(others).map(lambda *both: both).filter(
        lambda key, both, table: key in table, others.broadcast_map()
    ).write_text("left")
    job.of(VALUES).key_by(lambda value: 0).map_groups(lambda key, values: repr(list(values))).write_text("values")
    job.of(sum(KEYS, [])).map(lambda key: (key, 1)).as_pairs().reduce(int.__add__).map(
        lambda *pair: repr(pair)
    ).write_text("keys")
    job.of(range(3)).flat_map(reused).map_partitions(lambda rows: rows).write_json("reused")
    large = job.of([0]).flat_map(lambda _: ((i % 2, i) for i in range(60_000))).as_pairs()
    large.map_groups(lambda key, values: sum(values) if key else next(values)).write_text("large")
    halved = job.counter("halved")

    def halve(number, iteration):
        halved.add(number % 2 == 0)
        return number // 2 if number % 2 == 0 else number + 100 * iteration

    def body(numbers, loop):
        loop.until(halved, lambda count: count == 0)
        return numbers.map(halve, loop.number())

    job.of([12, 6]).iterate(job.arg("limit", 5), body).write_text("loop")


def missing_values(job):
    """Joins and aggregates keys and values that are None."""
    left = job.of([(None, "a"), ((1, None), "b"), ((1, "null"), "c"), ((2, ""), "d")])
    right = job.of([(None, "w"), ((1, None), "x"), ((1, "null"), "y"), ((1, "null"), "z"), ((3, ""), "v")])
    key = operator.itemgetter(0)
    for name in ("join", "left_join", "full_join"):
        getattr(left, name)(right, key, key).map(lambda own, other: (own and own[1], other and other[1])).write_text(
            name
        )
    left.semi_join(right, key, key).map(lambda own: own[1]).write_text("semi_join")
    left.anti_join(right, key, key).map(lambda own: own[1]).write_text("anti_join")
    numbers = job.of(
        [(None, 1), (None, None), (None, 2), ("a", None), (("b", 1), 1e100), (("b", 1), 1.0), (("b", 1), -1e100)]
    )
    pairs = numbers.as_pairs()
    pairs.sum().union(pairs.min()).union(pairs.max()).union(pairs.average()).map(lambda *pair: repr(pair)).write_text(
        "single"
    )

    def summary(value):
        return lambda all: all.count().count(value).sum(value).average(value).min(value).max(value)

    pairs.aggregate(summary(lambda number: number)).map(repr).write_text("keyed")
    nothing = numbers.filter(lambda pair: False)
    nothing.aggregate(summary(key)).union(nothing.count()).union(numbers.count()).map(repr).write_text("total")
    swapped = (
        job.of(["ab", "cb", "ca"])
        .flat_map_to_pairs(lambda text: [tuple(text)])
        .reduce_groups(lambda k, vs: [(v, k) for v in vs])
    )
    swapped.sort_by_key().keys().write_text("sorted")


def samples(job):
    equal = job.of([0]).flat_map(lambda _: ["x"] * 2000)
    numbers = job.of([0]).flat_map(lambda _: range(2000))
    equal.sample(0.1, 1).count().write_text("equal")
    numbers.sample(0.5, 1).map(int).sample(0.2, 1).write_text("twice")


def reused(number):
    row = {"number": number, "seen": []}
    for step in range(2):
        row["seen"].append(step)
        yield row


COLUMNS = {"id": int, "name": str, "price": "decimal(19,2)", "day": datetime.date}


def write_tables(job):
    rows = job.of(range(2000)).map(
        lambda i: (i, None if i % 5 else f'a,\n"{i}', decimal.Decimal(i) / 4, datetime.date(2026, 1, 1 + i % 2))
    )
    rows.write_csv("csv", schema=COLUMNS)
    rows.write_parquet("parquet", schema=COLUMNS, partition_by=["day"])
    rows.write_avro("avro", schema=COLUMNS)
    rows.map(lambda row: dict(zip(COLUMNS, row))).write_json("json")


def read_tables(job):
    for name, rows in (
        ("csv", job.read_csv("csv")),
        ("parquet", job.read_parquet("parquet")),
        ("any", job.read_table("any")),
    ):
        rows.map(lambda row: (int(row["id"]), row["name"], float(row["price"]), row["day"])).write_json(name)


def copy_text(job):
    job.read_text().key_by(str).map_groups(lambda line, copies: len(list(copies))).keys().write_text()


def save(job):
    job.of([(1, ("ana", ["x"])), (2, ("bo", []))]).as_pairs().save("users", key=int, value={"name": str, "tags": [str]})


def append(job):
    job.load("users", keys=[2]).map(lambda key, user: (3, {**user, "name": "cy"})).as_pairs().append("users")


def load(job):
    job.load("users").write_json()


def stop_iteration(record):
    raise StopIteration


FAILURES = {
    "generator": lambda record: (each for each in record),
    "stop": stop_iteration,
    "exit": lambda record: sys.exit(0),
    "hard-exit": lambda record: os._exit(0),
}


def failing(job):
    job.read_text().map(FAILURES[job.arg("kind")]).key_by(lambda value: 0).map_groups(
        lambda key, values: 1
    ).write_text()


def silent_mistake(job):
    numbers = job.of(range(100))
    seen = set()
    if job.arg("kind") == "mean":
        numbers.key_by(lambda number: 0).reduce(lambda a, b: (a + b) / 2).write_text()
    else:
        numbers.filter(lambda number: number not in seen and not seen.add(number)).write_text()
