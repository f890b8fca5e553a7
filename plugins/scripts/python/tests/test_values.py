"""Tests of keys, values, calls and hashes that need no Java."""

import asyncio
import collections
import dataclasses
import datetime
import enum
import gzip
import itertools
import pathlib
import random
import tempfile
import threading
import time
import unittest
from decimal import Decimal
from unittest import mock

from jangada import DefinitionError
from jangada._operators import _calls
from jangada._records import _keys, _values
from jangada.testing import run_local

import jobs


def result(function, records=(0,)):
    return run_local(lambda job: function(job.of(records)).map(repr).write_text())


class KeysTest(unittest.TestCase):
    def check(self, keys):
        for first, second in itertools.product(keys, repeat=2):
            one, other = _keys.encode(first, True), _keys.encode(second, True)
            self.assertEqual((one < other, one == other), (first < second, first == second), (first, second))

    def test_numbers_compare_as_in_python(self):
        draws = random.Random(1)
        plain = [
            0,
            -0.0,
            1,
            True,
            0.1,
            Decimal("0.1"),
            2**53,
            2**53 + 1,
            10**400,
            10**401,
            Decimal("1e-400"),
            5e-324,
            float("inf"),
        ]
        plain += [Decimal(draws.getrandbits(draws.randrange(1, 70))).scaleb(-draws.randrange(20)) for _ in range(20)]
        plain += [2**64 + draws.randrange(5000) for _ in range(10)]
        numbers = plain + [-number for number in plain]
        self.check(numbers)
        self.check([(number, text) for number in numbers[::4] for text in ("", "a")])

    def test_texts_and_tuples_compare_as_in_python(self):
        texts = ["", "\0", "\0\0", "a", "a\0", "a\0b", "ab", "é", "\ud800", "\uffff", "😀"]
        self.check(texts)
        self.check([(), *[(text,) for text in texts], *[(text, number) for text in texts for number in (-1, 2)]])
        self.check([(text.encode("utf-8", "surrogatepass") + end, 1) for text in texts for end in (b"", b"\xff")])

    def test_times_compare_as_in_python(self):
        zones = [datetime.timezone(datetime.timedelta(hours=hours)) for hours in (-3, 0, 1)]
        self.check(
            [
                datetime.datetime(year, 1, 1, hour, tzinfo=zone)
                for year in (2, 2026)
                for hour in (0, 1, 3)
                for zone in zones
            ]
        )
        self.check([datetime.date.min, datetime.date(1969, 12, 31), datetime.date.max])
        self.check(
            [datetime.timedelta.min, datetime.timedelta(0), datetime.timedelta(microseconds=1), datetime.timedelta.max]
        )

    def test_key_with_its_own_equality_is_refused(self):
        @dataclasses.dataclass(frozen=True)
        class Folded:
            text: str

            def __eq__(self, other):
                return self.text.lower() == other.text.lower()

        with self.assertRaisesRegex(TypeError, "cannot be a key"):
            _keys.encode(Folded("a"))

    def test_keys_share_a_group_exactly_if_they_are_equal(self):
        def look_alike(module, *fields):
            kind = dataclasses.make_dataclass("Key", fields, frozen=True)
            kind.__module__ = module
            return kind

        class Text(str):
            pass

        one, other = look_alike("one", "a"), look_alike("other", "a")
        noted = look_alike("noted", "a", ("note", str, dataclasses.field(compare=False)))
        colors = [enum.Enum("Color", "RED GREEN", module=module) for module in ("one", "other")]
        pair = collections.namedtuple("pair", "a b")
        keys = [
            None,
            0,
            False,
            1,
            1.0,
            Decimal(1),
            "1",
            Text("1"),
            b"1",
            (1,),
            [1],
            (1, 2),
            pair(1, 2),
            {1},
            frozenset([1]),
            {1: None},
        ]
        keys += [one(1), one(1.0), one(2), one(one(1)), other(1), noted(1, "x"), noted(1, "y"), *colors[0], *colors[1]]
        keys += [pathlib.PurePosixPath("a"), pathlib.PureWindowsPath("a"), pathlib.PureWindowsPath("A"), "a", ("a",)]
        keys += [datetime.date(1970, 1, 1), datetime.datetime(1970, 1, 1), datetime.time(0), datetime.timedelta(0)]
        _values.register({})
        for first, second in itertools.product(keys + [(key, 0) for key in keys], repeat=2):
            self.assertEqual(_keys.encode(first) == _keys.encode(second), first == second, (first, second))

    def test_subclass_with_its_own_equality_is_refused(self):
        for base, value in [(str, "a"), (int, 1), (tuple, (1,)), (dict, {1: 2})]:
            key = type("Strict", (base,), {"__eq__": lambda self, other: self is other})(value)
            for each in (key, (key,)):
                with self.subTest(each), self.assertRaisesRegex(TypeError, "cannot be a key"):
                    _keys.encode(each)
        with self.assertRaisesRegex(TypeError, "its own __eq__ or __lt__"):
            _keys.encode(
                type("Numeric", (str,), {"__lt__": lambda self, other: int(self) < int(other)})("10"), sorts=True
            )
        with self.assertRaisesRegex(TypeError, r"use dict\(key\)"):
            _keys.encode(collections.OrderedDict(a=1, b=2))

    def test_missing_time_of_numpy_is_that_of_pandas(self):
        import numpy
        import pandas

        self.assertEqual(_keys.encode(numpy.datetime64("NaT", "ns")), _keys.encode(pandas.NaT))

    def test_classes_with_one_name_are_different_keys(self):
        one, other = [dataclasses.make_dataclass("Key", ["a"], frozen=True) for _ in range(2)]
        counts = result(
            lambda all: all.map(lambda number: (one if number else other)(1)).count_by_value().values(), [0, 1, 1]
        )
        self.assertCountEqual(counts.output, ["1", "2"])

    def test_class_that_each_call_defines_is_refused(self):
        def key(number):
            return dataclasses.make_dataclass("Key", ["a"], frozen=True)(1)

        with self.assertRaisesRegex(Exception, "define the class once"):
            result(lambda all: all.key_by(key).sum().values(), [1, 2])

    def test_rows_can_be_distinct(self):
        self.assertEqual(
            len(result(lambda rows: rows.distinct(), [{"a": 1, "b": [2]}, {"b": [2], "a": 1.0}, {"a": 1}]).output), 2
        )


class ValuesTest(unittest.TestCase):
    def test_decimals_and_infinities_keep_their_order(self):
        prices = [Decimal("9.50"), Decimal("100.00"), Decimal("25.00")]
        self.assertEqual(
            result(lambda all: all.aggregate(lambda a: a.max(abs).sum(abs)), prices).output,
            ["(Decimal('100.00'), Decimal('134.50'))"],
        )
        self.assertEqual(
            result(lambda all: all.order_by(float, reverse=True, limit=2), [1.0, -float("inf"), 3.0]).output,
            ["3.0", "1.0"],
        )

    def test_nan_is_the_largest_in_any_order(self):
        for numbers in itertools.permutations([1.0, float("nan"), 2.0]):
            self.assertEqual(
                result(lambda all: all.aggregate(lambda a: a.min(abs).max(abs).sum(abs)), numbers).output,
                ["(1.0, nan, nan)"],
            )

    def test_equal_values_have_equal_bytes_and_cycles_survive(self):
        text, cycle = "ab" * 3, []
        cycle.append(cycle)
        self.assertEqual(_values.pack([text, text]), _values.pack([text, "".join(text)]))
        copy = _values.unpack(_values.pack(cycle))
        self.assertIs(copy[0], copy)

    def test_top_first_and_cogroup(self):
        def keyed(all):
            return all.key_by(lambda number: number % 2)

        self.assertEqual(
            result(lambda all: keyed(all).top(2).items(), range(7)).output, ["(0, 6)", "(0, 4)", "(1, 5)", "(1, 3)"]
        )
        self.assertEqual(result(lambda all: keyed(all).first().values(), range(3, 9)).output, ["4", "3"])
        self.assertEqual(
            result(lambda all: keyed(all).cogroup(keyed(all.limit(1))).values(), [1, 2]).output,
            ["([2], [])", "([1], [1])"],
        )

    def test_json_keeps_half_a_character_and_the_digits_of_a_decimal(self):
        row = '{"t":"cut \\ud83d"}'
        with self.assertRaisesRegex(ValueError, "unpaired surrogate.*detect_types"):
            run_local(lambda job: job.read_json().write_json(), row)
        copy = run_local(lambda job: job.read_json(detect_types=False).write_json(), row)
        self.assertEqual(copy.output, [{"t": "cut \ud83d"}])
        from jangada._records import _text

        self.assertEqual(_text.dumps([Decimal("12345678901234567.80")]), b"[12345678901234567.80]")

    def test_local_runner_reads_real_files(self):
        with tempfile.TemporaryDirectory() as root:
            path = pathlib.Path(root, "year=2026", "a.csv.gz")
            path.parent.mkdir()
            path.write_bytes(gzip.compress(b"price,paid\n9.50,false\n,true\n"))
            rows = run_local(
                lambda job: job.read_csv(types={"price": Decimal, "paid": bool}).map(repr).write_text(),
                pathlib.Path(root),
            )
        self.assertEqual(
            rows.output,
            ["{'price': Decimal('9.50'), 'paid': False, 'year': 2026}", "{'price': None, 'paid': True, 'year': 2026}"],
        )


@mock.patch.object(_calls, "_FIRST_PAUSE_SECONDS", 0.001)
class CallsTest(unittest.TestCase):
    def setUp(self):
        self.addCleanup(jobs.CALLS.clear)

    def test_failing_call_is_retried_and_then_skipped(self):
        def flaky(number):
            jobs.CALLS.append(number)
            return 6 // (number and jobs.CALLS.count(number) - 1)

        async def later(number):
            return flaky(number)

        for function in (flaky, later):
            jobs.CALLS.clear()
            found = result(lambda all: all.map(function, retries=2, on_error="skip"), [1, 0, 2])
            self.assertEqual(
                (found.output, sorted(jobs.CALLS), found.counters), (["6", "6"], [0, 0, 0, 1, 1, 2, 2], {"rejected": 1})
            )
            self.assertEqual(
                [(each["record"], each["reason"][:17]) for each in found.outputs["_rejects"]],
                [(0, "ZeroDivisionError")],
            )

    def test_limit_counts_the_whole_job(self):
        with self.assertRaisesRegex(DefinitionError, "more than 2 records, the last because of ZeroDivisionError"):
            result(lambda all: all.map(lambda number: 1 / number, on_error="skip", max_errors=2), [0, 0, 0])

    def test_failing_batch_is_divided(self):
        def define(all):
            return all.flat_map(range).map_batches(
                lambda batch: [60 // (n - 3) for n in batch], format="list", on_error="skip"
            )

        self.assertEqual(result(define, [7]).output, ["-20", "-30", "-60", "60", "30", "20"])

    def test_async_calls_overlap_within_their_limit_and_keep_their_order(self):
        async def call(number):
            jobs.CALLS.append(1)
            await asyncio.sleep(0.01 * (number % 3))
            jobs.CALLS.append(-1)
            return number

        self.assertEqual(
            result(lambda all: all.flat_map(range).map(call, concurrency=5), [40]).output, [str(n) for n in range(40)]
        )
        self.assertEqual(max(itertools.accumulate(jobs.CALLS)), 5)

    def test_async_function_shares_nothing_with_the_other_functions_of_its_task(self):
        class Slow:
            def __init__(self, number):
                self.number = number

            def __reduce__(self):
                time.sleep(0.0005)  # Lets the other thread pickle meanwhile.
                return Slow, (_values.snapshot(complex(self.number)).real,)

        def define(job):
            seen = job.counter("seen")

            async def same(record):
                seen.add()
                return record

            job.of(range(600)).map(Slow).map(same, retries=1).map(lambda each: seen.add() or each).repartition(1).map(
                vars
            ).write_json()

        outcome = run_local(define)
        self.assertEqual((outcome.output, outcome.counters), ([{"number": n} for n in range(600)], {"seen": 1200}))

    def test_bad_rows_are_skipped_only_on_request(self):
        text = '{"a": 1}\n{"a": \n\n[1]\n'
        found = run_local(lambda job: job.read_json(on_error="skip").write_json(), text)
        self.assertEqual((found.output, len(found.outputs["_rejects"])), ([{"a": 1}], 2))
        with self.assertRaises(ValueError):
            run_local(lambda job: job.read_json().write_json(), text)


class HabitsTest(unittest.TestCase):
    def test_habit_that_would_give_a_wrong_result_is_refused(self):
        def sums(all):
            for index in (0, 1):
                all = all.sum(lambda row: row[index])
            return all

        async def holds(number, limit):
            return number > limit

        for function, message in [
            (lambda all: all.map(lambda n: (n, 2)).aggregate(sums), "index=index"),
            (lambda all: all.filter(lambda n: holds(n, 2)), "returned a coroutine"),
            (
                lambda all: all.key_by(abs).map_groups(lambda key, values: 0 in values and 1 in values).values(),
                "only once",
            ),
            (lambda all: all.key_by(abs).map(lambda pair: pair[1]), "two arguments"),
            (lambda all: all.count() == all.count(), "only describes records"),
            (lambda all: all.join(all), "call as_pairs"),
            (lambda all: all.join(all, abs, abs).map(lambda pair: pair[1]), "lambda left, right"),
            (
                lambda all: (
                    all.key_by(abs)
                    .join(all.key_by(abs))
                    .flat_map(lambda *both: [both] * 2)
                    .reduce(tuple.__add__)
                    .values()
                ),
                "keep its key",
            ),
            (lambda all: all.write_parquet(partition_cols=["a"], schema={"a": int}), "use partition_by"),
            (lambda all: all.count_by_value().sort_by_key().top(1), "only one value"),
            (lambda all: all.map(abs, remember=lambda number: number % 2), "by the whole record"),
        ]:
            with self.subTest(message), self.assertRaisesRegex((DefinitionError, RuntimeError), message):
                result(function)

    def test_join_of_keys_that_can_never_be_equal_is_refused(self):
        day, noon = datetime.date(2026, 1, 1), datetime.datetime(2026, 1, 1, 12)
        different = [
            ("1", 1),
            (Decimal("0.1"), 0.1),
            ((1, 0.1), (1, Decimal("0.1"))),
            ("a", b"a"),
            (day, noon),
            (day, str(day)),
            (noon, noon.astimezone()),
            ((1, "a"), (1, 2)),
            ((1,), [1]),
            ((1,), 1),
        ]
        for method in ("join", "left_join", "full_join", "semi_join", "anti_join"):

            def joined(left, right):
                def define(job):
                    first = job.of([(None, 0), (left, 0)]).as_pairs()
                    pairs = getattr(first.union(first).repartition(2), method)(job.of([(right, 0)]).as_pairs())
                    (pairs if method in ("semi_join", "anti_join") else pairs.map(lambda *both: 0)).write_text()

                return run_local(define).output

            for keys in different:
                with (
                    self.subTest((method, keys)),
                    self.assertRaisesRegex(DefinitionError, f"^{method} .* of different types"),
                ):
                    joined(*keys)
            for keys in [(1, 1.0), (-1, Decimal(1)), ((1, None), (1, "a")), (("a",), ("a", "b")), ("a", float("nan"))]:
                joined(*keys)

    def test_operators_do_not_share_remembered_results(self):
        def define(all):
            return all.map(str, remember="v1").union(all.map(lambda n: n + 1).map(str, remember="v1"))

        self.assertEqual(result(define, [1]).output, ["'1'", "'2'"])

    def test_column_of_mixed_kinds_is_refused(self):
        from jangada._operators import _arrow

        noon = datetime.datetime(2026, 1, 1, 12)
        for values in (
            [noon, noon.replace(tzinfo=datetime.timezone.utc)],
            [[noon.date()], [noon]],
            [["a"], "bc"],
            [noon, 0],
            ["a", b"b"],
        ):
            with self.subTest(values), self.assertRaisesRegex(ValueError, "it has both"):
                _arrow.table_of([{"a": value} for value in values])


class ShippingTest(unittest.TestCase):
    def test_variable_that_tasks_cannot_have_is_named(self):
        lock, draws = threading.Lock(), random.Random(1)
        for function, message in [
            (lambda all: all.map(lambda number: lock.locked()), "the variable 'lock' of <lambda> .* holds a lock"),
            (
                lambda all: all.map(lambda number: draws.random()),
                "generator 'draws', of which each task would get an equal copy",
            ),
            (lambda all: all.map(lambda number: all), "the variable 'all' .* no records inside a function"),
            (lambda all: all.map(str, retry=1), "no option 'retry'"),
            (lambda all: all.count() == 1, "only describes records"),
        ]:
            with self.subTest(message), self.assertRaisesRegex(DefinitionError, message):
                result(function)
        with self.assertRaisesRegex(AttributeError, r"use as_pairs\(\).reduce"):
            result(lambda all: all.reduceByKey(max))
