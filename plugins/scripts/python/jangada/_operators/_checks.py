"""Finds mistakes that would give a wrong result without an error.

A check of a function watches the first records of a task, and calls only copies. Whatever it cannot copy or compare
passes, so each trial ignores all exceptions.
"""

from __future__ import annotations

import itertools
import math
import types
from typing import Any, Callable, Iterable, Iterator, NamedTuple

from .._errors import DefinitionError, describe
from .._records import _keys
from . import _copies

#: The names that messages show and that `suppress_check` takes. They are those of the Java API.
NAMES = ("STATE", "MERGE", "CAPTURE", "LOST_ORDER")

_STATE_RECORDS = 8
_MAX_RESULTS = 100
_MERGE_RECORDS = 1000
_MERGE_TRIALS = 16
_MAX_SAMPLED_ELEMENTS = 20_000
#: Relative to the largest inexact number of a trial. It is far above the rounding error of a float.
_ROUNDING = 1e-5

_SORTS = ("order_by", "sort_by_key")
#: The operators whose results do not depend on the order of their input, and do not keep it.
_UNORDERED = frozenset(
    "distinct count count_by_value union join left_join full_join semi_join anti_join"
    " sum min max average repartition".split()
)


def refusal(check: str, problem: str) -> DefinitionError:
    """Returns the error with which a check refuses a job."""
    return DefinitionError(f'{problem}. If this is intended, call job.suppress_check("{check}")')


class Watch(NamedTuple):
    """A check that watches the records of a function.

    Attributes:
        run: Receives a `Context`, the records and the values of the broadcast variables, and returns the same records.
    """

    name: str
    run: Callable[..., Iterator[Any]]


def check_order(sinks: list, readers: dict) -> None:
    """Refuses the last sort before an output if nothing uses its order. The rule is that of the planner's LostOrder."""
    # Each node on the way to an output, with the later node that discards its order, if there is one.
    pending: list[tuple[Any, Any]] = [(node, None) for node in sinks]
    while pending:
        node, loss = pending.pop()
        if node.op == "sort":
            if loss is not None and node.members["limit"] is None:
                raise refusal(
                    "LOST_ORDER",
                    f"{node.label} has no effect, because {loss.label} does not keep the order:"
                    " sort once, with all sort keys, after the other operators",
                )
            loss = node
        elif node.method in _UNORDERED or node.method in ("map_partitions", "map_batches") or node.op != "call":
            if loss is not None and loss.method in _SORTS:
                continue  # Whatever happens before this node, the output is sorted.
            loss = node if node.method in _UNORDERED else None
        pending += [(each, loss) for each in node.inputs if len(readers[each]) == 1]


class Context(NamedTuple):
    """What a check knows about its job.

    Attributes:
        call: The operator and its line, for messages.
        samples: The last values of each key before a shuffle. The tasks of `run_local` share them, because they are
            tiny.
        endings: Takes empty iterators that run after the operator's last result. Async calls outlast their input.
    """

    call: str
    samples: dict
    endings: list[Iterator[Any]]


def several(results: Iterable[Any]) -> list:
    return list(itertools.islice(results, _MAX_RESULTS))


def state_of_groups(function: Any, outcome: Callable = lambda result: result) -> Watch:
    """Like `state`, for a function of a key and its values. The copy gets the first values of a group."""
    return state(
        lambda key, values, *sides: function(key, iter(values), *sides),
        lambda group: (group[0], group[1].peek()),
        outcome,
    )


def state(
    function: Any, arguments: Callable = lambda record: (record,), outcome: Callable = lambda result: result
) -> Watch:
    """Returns a check that fails a task if a function has changed its variables, and gives two results for one record.

    Args:
        arguments: Returns the arguments of the function for a record.
        outcome: Returns what the operator makes of a result of the function.
    """

    def watch(context: Context, records: Iterator[Any], sides: list) -> Iterator[Any]:
        before = _copies.Copier(True)
        try:
            copy, side_copies = before.copy((function, tuple(sides)))
        except Exception:
            return records
        samples = []

        def head() -> Iterator[Any]:
            for record in itertools.islice(records, _STATE_RECORDS):
                try:
                    samples.append(_copies.data(arguments(record)))
                except Exception:
                    pass
                yield record

        def result(sample: tuple) -> Any:
            return _copies.data(outcome(_awaited(copy(*before.fork().copy(sample), *side_copies))))

        def differing(sample: tuple) -> tuple | None:
            try:
                pair = result(sample), result(sample)
                return pair if _differ(*pair) else None
            except Exception:  # The job may skip such a record.
                return None

        def tail() -> Iterator[Any]:
            changed = samples if _has_changed(before, (function, tuple(sides))) else ()
            found = next(filter(None, map(differing, changed)), None)
            if found:
                raise refusal(
                    "STATE",
                    f"the function of {context.call} remembers earlier records, so its result depends on the splits:"
                    f" the same record gives {describe(found[0])} and then {describe(found[1])}; use distinct,"
                    " map_groups or map_partitions",
                )
            yield from ()

        if not before.has_state:
            return records
        context.endings.append(tail())
        return itertools.chain(head(), records)

    return Watch("STATE", watch)


def _awaited(result: Any) -> Any:
    """Returns the value of a coroutine. A copied function has nothing that it could wait for."""
    if type(result) is types.CoroutineType:
        try:
            result.send(None)
        except StopIteration as end:
            return end.value
    return result


def _differ(first: Any, second: Any) -> bool:
    """Compares two results. NaN is not equal to itself, and a plain object is equal only to itself."""
    one, other = _copies.Copier(False), _copies.Copier(False)
    return one.copy(first) != other.copy(second) and repr(one.contents) != repr(other.contents)


def _has_changed(before: _copies.Copier, original: Any) -> bool:
    after = _copies.Copier(True)
    try:
        after.copy(original)
    except Exception:  # The variables have grown too large, or now hold other objects.
        return True
    return after.contents != before.contents


def merge_of_pairs(merge: Any) -> Watch:
    """Returns a check that `merge` is associative for consecutive values of a key among the first pairs."""

    def watch(context: Context, pairs: Iterator[tuple], sides: list) -> Iterator[tuple]:
        trials = _MergeTrials(merge, context)

        def head() -> Iterator[tuple]:
            budget = _MAX_SAMPLED_ELEMENTS
            for key, value in itertools.islice(pairs, _MERGE_RECORDS):
                copier = _copies.Copier(False)
                try:
                    values = context.samples.setdefault(_keys.encode(key), [])
                    values[:] = [*values[-2:], copier.copy(value)]
                except Exception:
                    context.samples.clear()
                    budget = 0
                else:
                    trials.check(values)
                yield key, value
                budget -= len(copier.contents)
                if budget <= 0 or not trials.remaining:
                    return

        return itertools.chain(head(), pairs) if trials.remaining else pairs

    return Watch("MERGE", watch)


def merge_of_groups(merge: Any) -> Watch:
    """Returns a check that `merge` is associative for the first values of the first groups."""

    def watch(context: Context, groups: Iterator[tuple], sides: list) -> Iterator[tuple]:
        trials = _MergeTrials(merge, context)

        def head() -> Iterator[tuple]:
            for key, group in itertools.islice(groups, _MERGE_RECORDS):
                values = iter(group)
                first = list(itertools.islice(values, 3))
                trials.check(first)
                yield key, itertools.chain(first, values)

        return itertools.chain(head(), groups) if trials.remaining else groups

    return Watch("MERGE", watch)


class _MergeTrials:
    """Merges copies of three values in both groupings, a limited number of times."""

    def __init__(self, merge: Any, context: Context) -> None:
        self._call = context.call
        self._last = None
        try:
            self._merge = _copies.Copier(True).copy(merge)
            self.remaining = _MERGE_TRIALS
        except Exception:
            self.remaining = 0

    def check(self, values: list) -> None:
        if len(values) < 3 or not self.remaining or values == self._last:
            return
        self.remaining -= 1
        try:
            self._last = _copies.data(values)
            a, b, c = [_copies.data(value) for value in values]
            left = _copies.data(self._merge(self._merge(a, b), c))
            a, b, c = [_copies.data(value) for value in values]
            right = _copies.data(self._merge(a, self._merge(b, c)))
            is_reordered = type(left) is tuple and sorted(map(repr, left)) == sorted(map(repr, right))
            if is_reordered or _agree(list(_numbers([left, right, *values]))):
                return
        except Exception:
            return
        raise refusal(
            "MERGE",
            f"the function of {self._call} is not associative, so its result depends on the splits: the values"
            f" {describe(values)} give {describe(left)} or {describe(right)}; use count, sum or"
            " average, or map_groups to process the values one by one",
        )


def _numbers(values: list) -> Iterator[list]:
    """Yields the numbers at each place that all values have.

    Containers whose sizes differ are collections, and are skipped.
    """
    if all(type(value) in (int, float) for value in values):
        yield values
    elif all(type(value) in (tuple, list) and len(value) == len(values[0]) for value in values):
        places = [list(items) for items in zip(*values)]
        is_flat = all(type(item) in (int, float) for place in places for item in place)
        if is_flat or all(type(value) is tuple for value in values):  # Any other list may be a set of records.
            for place in places:
                yield from _numbers(place)
    elif all(type(value) is dict and value.keys() == values[0].keys() for value in values):
        for name in values[0]:
            yield from _numbers([value[name] for value in values])


def _agree(places: list[list]) -> bool:
    """Compares the first two numbers of all places, in any order, because a list may stand for a set."""
    inexact = [abs(number) for place in places if float in map(type, place) for number in place]
    if not all(math.isfinite(number) for number in inexact):
        return True
    tolerance = _ROUNDING * max(inexact, default=0)
    lefts, rights = sorted(place[0] for place in places), sorted(place[1] for place in places)
    return all(abs(left - right) <= tolerance for left, right in zip(lefts, rights))
