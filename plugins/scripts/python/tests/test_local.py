"""Tests of the package that need no Java."""

import collections
import dataclasses
import functools
import itertools
import operator
import os
import tempfile
import unittest

from jangada import DefinitionError
from jangada.testing import run_local

import jobs


def lines(function, text="a"):
    """Runs a job that writes what the function makes of the input lines."""
    return run_local(lambda job: function(job.read_text()).write_text(), text).output


def shuffled(function):
    return lines(
        lambda text: text.map(function).key_by(lambda value: 0).map_groups(lambda key, values: repr(list(values)))
    )


class SecretsTest(unittest.TestCase):
    @staticmethod
    def define(job):
        token = job.secret("token")
        job.read_text().map(lambda line: f"{token} {token.get()}").write_text()

    def test_only_get_shows_the_value(self):
        self.assertEqual(run_local(self.define, "a", secrets={"token": "v1"}).output, ["<secret token> v1"])

    def test_missing_secret_fails_the_run(self):
        with self.assertRaisesRegex(DefinitionError, "the secret 'token': pass it in secrets"):
            run_local(self.define, "a", secrets={"other": "v1"})

    def test_define_cannot_read_the_value(self):
        with self.assertRaisesRegex(DefinitionError, "only in a task"):
            run_local(lambda job: job.secret("token").get(), secrets={"token": "v1"})

    def test_name_cannot_be_a_path(self):
        with self.assertRaisesRegex(DefinitionError, "not a valid name"):
            run_local(lambda job: job.secret("../bob/token"))


class SilentMistakesTest(unittest.TestCase):
    def test_variable_of_a_for_loop_must_be_bound(self):
        def define(job, binds=False):
            text = job.read_text()
            for level in ("a", "b"):
                text.filter(
                    (lambda line, level=level: level in line) if binds else lambda line: level in line
                ).write_text(level)

        with self.assertRaisesRegex(DefinitionError, "level=level"):
            run_local(define, "a\nb")
        self.assertEqual(run_local(lambda job: define(job, True), "a\nb").outputs, {"a": ["a"], "b": ["b"]})

    def test_loop_must_converge(self):
        def doubled(allows):
            def body(texts, loop):
                (loop.allow_unconverged() if allows else loop).until(loop.number(), lambda number: number == 3)
                return texts.map(lambda text: text * 2)

            return lines(lambda text: text.iterate(2, body))

        with self.assertRaisesRegex(RuntimeError, "not converged"):
            doubled(False)
        self.assertEqual(doubled(True), ["aaaa"])


class NamesTest(unittest.TestCase):
    def test_names_change_no_result(self):
        def counts(text, name):
            return name(name(name(text).flat_map(str.split)).count_by_value())

        self.assertEqual(
            lines(lambda text: counts(text, lambda data: data.named("mine")), "a b a"),
            lines(lambda text: counts(text, lambda data: data), "a b a"),
        )

    def test_name_is_one_short_line(self):
        for name in ("", " ", "a\nb", "x" * 61, 7):
            with self.assertRaisesRegex(DefinitionError, "1 to 60 characters"):
                lines(lambda text: text.named(name))


class LostOrderTest(unittest.TestCase):
    def test_sort_without_effect_is_refused(self):
        for method, rest in {
            "distinct": lambda ordered: ordered.map(str).distinct(),
            "count_by_value": lambda ordered: ordered.count_by_value(),
            "union": lambda ordered: ordered.union(ordered._job.of(["x"])),
            "semi_join": lambda ordered: ordered.semi_join(ordered._job.of(["x"]), str, str),
            "max": lambda ordered: ordered.key_by(len).max(),
            "order_by": lambda ordered: ordered.order_by(len),
        }.items():
            with (
                self.subTest(method),
                self.assertRaisesRegex(DefinitionError, f"order_by .* has no effect, because {method} "),
            ):
                lines(lambda text: rest(text.order_by(str)))
        with self.assertRaisesRegex(DefinitionError, "sort_by_key .* has no effect"):
            lines(lambda text: text.key_by(len).sort_by_key().count())

    def test_sort_that_may_have_an_effect_is_accepted(self):
        for function in [
            lambda text: text.order_by(str, limit=1).distinct(),
            lambda text: text.order_by(str).limit(1).distinct(),
            lambda text: text.order_by(str).map_partitions(iter).distinct(),
            lambda text: text.order_by(str).key_by(len).reduce(operator.add).values().distinct(),
            lambda text: text.order_by(str).distinct().order_by(str),
        ]:
            self.assertEqual(lines(function), ["a"])


class OneValuePerKeyTest(unittest.TestCase):
    def test_operator_for_each_key_is_refused_after_an_aggregation(self):
        for aggregate in [
            lambda pairs: pairs.count(),
            lambda pairs: pairs.sum().filter(max).map_values(abs),
            lambda pairs: pairs.average(),
            lambda pairs: pairs.reduce(max),
            lambda pairs: pairs.map_groups(lambda key, values: 1),
        ]:
            for method, remedy in (("count", r"keys\(\).count"), ("min", "order_by"), ("max", "reverse=True")):
                with self.subTest(method), self.assertRaisesRegex(DefinitionError, f"only one value.*{remedy}"):
                    lines(lambda text: getattr(aggregate(text.map(len).key_by(abs)), method)())

    def test_new_keys_can_be_aggregated(self):
        self.assertEqual(lines(lambda text: text.count_by_value().values().key_by(abs).count()), ["1\t1"])


def merged(merge, values):
    return run_local(lambda job: job.of(values).key_by(lambda value: 0).reduce(merge).values().write_json()).output[0]


class MergeCheckTest(unittest.TestCase):
    def test_function_that_is_not_associative_fails(self):
        for count in (3, 4, 30):
            numbers = list(range(1, count + 1))
            for merge, values in [
                (lambda a, b: (a + b) / 2, numbers),
                (operator.sub, numbers),
                (lambda a, b: a + 1, numbers),
                (lambda a, b: (a[0], a[1] - b[1]), [("x", n) for n in numbers]),
                (lambda a, b: (max(a[0], b[0]), (a[1] + b[1]) / 2), [(10**12, n) for n in numbers]),
                (lambda a, b: {"n": a["n"] - b["n"]}, [{"n": n} for n in numbers]),
            ]:
                with (
                    self.subTest(values),
                    self.assertRaisesRegex(DefinitionError, r"reduce \(test_local.py:\d+\) is not associative"),
                ):
                    merged(merge, values)

    def test_correct_functions_pass(self):
        def add_to_first(first, second):
            first["n"] += second.pop("n")
            return first

        self.assertAlmostEqual(merged(operator.add, [0.1, 0.2, 0.3, 0.7]), 1.3)
        merged(operator.add, [10**17, 1.0, -(10**17), 1.0])
        self.assertCountEqual(merged(lambda a, b: (*a[1:], a[0]), [(1, 2, 3, None)] * 3), [1, 2, 3, None])
        self.assertEqual(merged(operator.sub, [5, 3]), 2)
        self.assertEqual(merged(add_to_first, [{"n": n} for n in range(10)]), {"n": 45})
        self.assertCountEqual(
            merged(lambda a, b: sorted(a + b)[:2][:: 1 if a < b else -1], [[n, 9 - n] for n in range(9)]), [0, 1]
        )

    def test_counters_and_files_see_no_further_calls(self):
        def define(job, path=None):
            merges = job.counter("merges")

            def merge(first, second):
                merges.add()
                if path:
                    with open(path, "a") as file:
                        file.write("x")
                return first + second

            job.of(range(10)).key_by(lambda value: 0).reduce(merge).write_text()

        self.assertEqual(run_local(define).counters, {"merges": 9})
        with tempfile.NamedTemporaryFile() as file:
            run_local(lambda job: define(job, file.name))
            self.assertEqual(os.path.getsize(file.name), 9)

    def test_message_names_the_check_that_suppresses_only_itself(self):
        for kind, name, other in ("mean", "MERGE", "STATE"), ("seen", "STATE", "MERGE"):
            with self.subTest(kind):
                run_local(lambda job: jobs.silent_mistake(job.suppress_check(name)), args={"kind": kind})
                with self.assertRaisesRegex(DefinitionError, rf'suppress_check\("{name}"\)'):
                    run_local(lambda job: jobs.silent_mistake(job.suppress_check(other)), args={"kind": kind})
        with self.assertRaisesRegex(DefinitionError, "there is no check 'state'"):
            run_local(lambda job: job.suppress_check("state"))

    def test_checks_of_the_definition_can_be_suppressed(self):
        def define(job, *names):
            limit = 1
            numbers = job.suppress_check(*names).of([1, 2, 3]).filter(lambda n: n > limit)
            limit = 2
            numbers.order_by(lambda n: n).distinct().write_text()

        self.assertEqual(list(run_local(lambda job: define(job, "CAPTURE", "LOST_ORDER")).output), ["3"])
        with self.assertRaisesRegex(DefinitionError, "LOST_ORDER"):
            run_local(lambda job: define(job, "CAPTURE"))

    def test_non_deterministic_turns_no_check_off(self):
        for kind in ("mean", "seen"):
            with self.subTest(kind), self.assertRaisesRegex(DefinitionError, "suppress_check"):
                run_local(lambda job: jobs.silent_mistake(job.non_deterministic()), args={"kind": kind})

    def test_cache_leaves_the_keys_of_a_join_checked(self):
        def cached_later(pairs):
            both = pairs.union(pairs)
            pairs.cache()
            return both

        for index, cache in enumerate([lambda p: p.cache(), lambda p: p.union(p).cache(), cached_later]):
            with self.subTest(index), self.assertRaisesRegex(DefinitionError, "join"):
                lines(lambda text: cache(text.key_by(str)).join(text.key_by(len)).map(max))


SEEN = []


class StateCheckTest(unittest.TestCase):
    def test_function_that_remembers_records_fails(self):
        self.addCleanup(SEEN.clear)
        seen, numbers, counts, total = set(), itertools.count(), collections.defaultdict(int), 0

        def occurrence(line):
            counts[line] += 1
            yield counts[line]

        def running_total(line):
            nonlocal total
            total += len(line)
            return total

        for index, function in enumerate(
            [
                lambda text: text.filter(lambda line: line not in seen and not seen.add(line)),
                lambda text: text.filter(lambda line: line not in SEEN and not SEEN.append(line)),
                lambda text: text.map(lambda line: (next(numbers), line)),
                lambda text: text.map(running_total),
                lambda text: text.flat_map(occurrence),
                lambda text: text.key_by(len).map_values(lambda line: next(numbers)),
                lambda text: text.key_by(len).filter(
                    lambda key, line, keys=set(): key not in keys and not keys.add(key)
                ),
            ]
        ):
            with self.subTest(index), self.assertRaisesRegex(DefinitionError, "remembers earlier records"):
                lines(function, [str(number) for number in range(9000)])

    def test_no_operator_or_option_turns_the_check_off(self):
        numbers = itertools.count()

        def number(line):
            return next(numbers) + 1 // len(line)

        async def later(line):
            sum(range(3_000_000))  # The input ends before the first call does.
            return next(numbers)

        options = [{"retries": 1}, {"on_error": "skip"}, {"remember": True}, {"memory": "1GiB"}, {"concurrency": 1}]
        functions = [lambda text, each=each: text.map(number, **each) for each in options]
        functions += [lambda text: text.map(number).cache(), lambda text: text.map(later)]
        for index, function in enumerate(functions):
            with self.subTest(index), self.assertRaisesRegex(DefinitionError, "remembers earlier records"):
                lines(function, ["", "a", "", "b", "", "c"] if index == 1 else "a\nb")

    def test_other_functions_and_plain_objects_are_checked(self):
        class Seen:
            def __init__(self):
                self._all = set()

            def __call__(self, line):
                return line not in self._all and not self._all.add(line)

        @dataclasses.dataclass(frozen=True)
        class Line:
            text: str

        numbers, large, named = itertools.count(), set(range(3000)), collections.namedtuple("Named", "text")
        for index, function in enumerate(
            [
                lambda text: text.key_by(lambda line: next(numbers)),
                lambda text: text.aggregate(lambda all: all.sum(lambda line: next(numbers))),
                lambda text: text.key_by(len).map_groups(lambda key, values: next(numbers) + len(next(values))),
                lambda text: text.key_by(len).flat_map_groups(lambda key, values: [next(numbers)]),
                lambda text: text.join(text, str, str).flat_map(lambda left, right: [next(numbers)]),
                lambda text: text.filter(Seen()),
                lambda text: text.map(Line).filter(Seen()).map(lambda line: line.text),
                lambda text: text.map(named).map(lambda line: named(line.text + str(next(numbers))).text),
                lambda text: text.filter(lambda line: line not in large and not large.add(line)),
            ]
        ):
            with self.subTest(index), self.assertRaisesRegex(DefinitionError, "remembers earlier records"):
                lines(function, "a\nb")

    def test_plain_objects_may_cache_and_have_effects(self):
        class Box:
            def __init__(self, text):
                self.text = text

        class Log:
            def __init__(self, path):
                self.path, self.calls = path, 0

            def write(self, line):
                self.calls += 1
                with open(self.path, "a") as file:
                    return file.write(line)

        calls = []
        self.assertEqual(
            lines(lambda text: text.map(lambda x: calls.append(x) or Box(x)).map(lambda box: box.text)), ["a"]
        )
        self.assertEqual(len(lines(lambda text: text.map(lambda x: calls.append(x) or str(Box(x))))), 1)
        self.assertEqual(
            lines(lambda text: text.key_by(len).map_groups(lambda k, all: calls.append(k) or list(all))), ["1\ta"]
        )
        with tempfile.TemporaryDirectory() as root:
            log = Log(os.path.join(root, "log"))
            lines(lambda text: text.map(log.write), "a\nb")
            lines(lambda text: text.map(lambda line: log).map(lambda each: calls.append(1) or each.write("x")))
            self.assertEqual(os.path.getsize(log.path), 3)

    def test_caches_and_buffers_pass(self):
        cache, row, calls = {}, [], []

        def reuse(line):
            calls.append(line)
            row[:] = [line, float("nan")]
            return row

        self.assertEqual(
            lines(lambda text: text.map(lambda line: cache.setdefault(line, line * 2)), "a\nb\na"), ["aa", "bb", "aa"]
        )
        self.assertEqual(lines(lambda text: text.map(reuse).map(len), "a\nb"), ["2", "2"])

    def test_function_that_opens_a_file_is_not_called_again(self):
        with tempfile.TemporaryDirectory() as root:
            path, calls = os.path.join(root, "log"), []

            def log(line):
                calls.append(line)
                with open(path, "a") as file:
                    return file.write(line)

            lines(lambda text: text.map(log), "a\nb")
            wrapped = functools.partial(log)
            lines(lambda text: text.map(lambda line: calls.append(line) or wrapped(line)), "a\nb")
            self.assertEqual(os.path.getsize(path), 4)


class OperatorsTest(unittest.TestCase):
    def test_check_of_a_count_runs_for_an_empty_input(self):
        def checked(text):
            text.count().require("has lines", lambda count: count > 0)
            return text

        self.assertEqual(lines(checked), ["a"])
        with self.assertRaisesRegex(Exception, "the check 'has lines' has failed for the value 0"):
            lines(checked, "")

    def test_positions_and_a_merged_broadcast(self):
        def marked(text):
            longest = text.map(len).broadcast_reduce(0, max)
            padded = text.map(lambda line, width: line.rjust(width, "_"), longest)
            return padded.zip_with_index()

        self.assertEqual(lines(marked, "b\nçaa\nb\n"), ["__b\t0", "çaa\t1", "__b\t2"])

    def test_every_operator(self):
        result = run_local(jobs.operators, "to be or\r\nnot to be\n")
        self.assertEqual(
            result.outputs,
            {
                "count": ["be\t2", "not\t1", "or\t1", "to\t2"],
                "top": ["not", "to"],
                "side": [["be", 2], ["not", 1], ["or", 1]],
                "reduce": ["2\ttobeortobe", "3\tnot", "2\tbe", "3\tnot", "2\tto", "3\tnot"],
                "first": ["2\tto", "3\tnot"],
                "full": [
                    "('absent', (None, 2))",
                    "('be', (2, 1.3))",
                    "('not', (1, None))",
                    "('or', (1, None))",
                    "('to', (2, None))",
                ],
                "left": ["be\t2\t1.3"],
                "values": [f"0\t{jobs.VALUES!r}"],
                "keys": [repr((equal[0], len(equal))) for equal in jobs.KEYS],
                "reused": [{"number": number, "seen": seen} for number in range(3) for seen in ([0], [0, 1])],
                "large": ["0\t0", "1\t900000000"],
                "loop": ["303", "503"],
            },
        )
        self.assertEqual(result.counters, {"halved": 3})

    def test_none_works_like_null_in_sql(self):
        outputs = run_local(jobs.missing_values).outputs
        for name, expected in {
            "join": ["c\ty", "c\tz"],
            "left_join": ["a\t", "b\t", "c\ty", "c\tz", "d\t"],
            "full_join": ["a\t", "b\t", "c\ty", "c\tz", "d\t", "\tv", "\tw", "\tx"],
            "semi_join": ["c"],
            "anti_join": ["a", "b", "d"],
            "single": [repr((None, n)) for n in (3, 1, 2, 1.5)]
            + ["('a', None)"] * 4
            + [repr((("b", 1), n)) for n in (1.0, -1e100, 1e100, 1 / 3)],
            "keyed": [
                repr(row)
                for row in [
                    (None, 3, 2, 3, 1.5, 1, 2),
                    ("a", 1, 0, *[None] * 4),
                    ("b", 1, 3, 3, 1.0, 1 / 3, -1e100, 1e100),
                ]
            ],
            "total": ["(0, 0, None, None, None, None)", "0", "7"],
        }.items():
            with self.subTest(name):
                self.assertCountEqual(outputs[name], expected)
        self.assertEqual(outputs["sorted"], ["a", "b", "b"])

    def test_sample_draws_each_record(self):
        outputs = run_local(jobs.samples).outputs
        self.assertAlmostEqual(int(outputs["equal"][0]), 200, delta=60)
        self.assertAlmostEqual(len(outputs["twice"]), 200, delta=60)
        self.assertEqual(run_local(jobs.samples).outputs, outputs)

    def test_data_sets(self):
        users = run_local(jobs.save).data
        self.assertEqual(users, {"users": {1: {"name": "ana", "tags": ["x"]}, 2: {"name": "bo", "tags": []}}})
        self.assertEqual(run_local(jobs.append, data=users).data["users"][3], {"name": "cy", "tags": []})

    def test_data_from_outside_has_no_tags(self):
        rows = [{"a": {"$tuple": [1]}}]
        self.assertEqual(run_local(lambda job: job.read_json().union(job.of([])).write_json(), rows).output, rows)

    def test_merge_may_change_its_arguments(self):
        shared = []

        def merge(first, second):
            first.extend([*second, 1])
            return first

        self.assertEqual(
            lines(lambda text: text.flat_map(lambda _: [("a", shared), ("b", shared)] * 2).as_pairs().reduce(merge)),
            ["a\t1", "b\t1"],
        )
        self.assertEqual(shared, [])


class RefusalsTest(unittest.TestCase):
    def test_value_that_cannot_be_pickled(self):
        with self.assertRaisesRegex(TypeError, "generator .* cannot be pickled"):
            shuffled(lambda line: (each for each in line))

    def test_any_value_passes_between_consecutive_functions(self):
        self.assertEqual(lines(lambda text: text.map(lambda line: (each for each in line)).map(list).map(len)), ["1"])

    def test_mistakes_in_functions(self):
        for function, message in [
            (lambda text: text.flat_map(str.upper), "must return a list"),
            (lambda text: text.map(lambda line: object()).count_by_value(), "cannot be a key"),
            (lambda text: text.as_pairs(), "a key and a value"),
            (lambda text: text.map(jobs.stop_iteration), "StopIteration"),
            (lambda text: text.key_by(len).map_groups(lambda key, values: (min(values), max(values))), "only once"),
            (lambda text: text.key_by(len).map_groups(lambda key, values: len(values)), r"list\(values\)"),
            (lambda text: text.key_by(len).sum(), "sum needs"),
            (lambda text: text.map(lambda line: ("a\tb", 1)), "has a tab"),
            (lambda text: text.map(lambda line: {"a": 1}), "write_json"),
        ]:
            with self.subTest(message), self.assertRaisesRegex((TypeError, ValueError, RuntimeError), message):
                lines(function)

    def test_mistakes_in_the_definition(self):
        for define, message in [
            (lambda job: job.read_text(), "no output"),
            (lambda job: [job.read_text().map(str), job.read_text().discard()], "never used"),
            (lambda job: job.read_text().key_by(len).join(job.read_text()), "needs a KeyedDataSet"),
            (lambda job: job.read_text().map(max, 3), "no broadcast variable"),
            (lambda job: job.read_text().sample(10, 1), "from 0 to 1"),
            (lambda job: job.read_text().aggregate(lambda all: all), "lists aggregates"),
            (lambda job: list(job.read_text()), "only describes"),
            (lambda job: job.counter("a").add(), "only in a function"),
            (lambda job: job.arg("n"), "is missing"),
        ]:
            with self.subTest(message), self.assertRaisesRegex(DefinitionError, message):
                run_local(define, "a")

    def test_arguments_are_checked(self):
        with self.assertRaisesRegex(DefinitionError, "unknown job argument 'limt': the job takes 'limit'"):
            run_local(jobs.operators, "a", args={"limt": 1})
        with self.assertRaisesRegex(DefinitionError, "must be of type int"):
            run_local(jobs.operators, "a", args={"limit": "x"})

    def test_functions_that_would_give_nonsense(self):
        async def later(line):
            return False

        def yields(line):
            yield False

        with self.assertRaisesRegex(DefinitionError, "always be true"):
            lines(lambda text: text.filter(yields))
        with self.assertRaisesRegex(DefinitionError, "cannot be async"):
            lines(lambda text: text.key_by(later))
        with self.assertRaisesRegex(TypeError, "reduce returned None"):
            lines(lambda text: text.map(list).key_by(len).reduce(lambda a, b: a.extend(b)), "a\nb")

    def test_columns_are_matched_by_name_and_type(self):
        def write(record):
            return run_local(
                lambda job: job.of([0]).map(lambda _: record).write_csv(schema={"user": int, "hits": int})
            ).output

        self.assertEqual(write(collections.namedtuple("Row", "hits user")(500, 7)), [{"user": 7, "hits": 500}])
        with self.assertRaisesRegex(TypeError, "'hits' is declared as int, but is the str"):
            write((7, "x"))
