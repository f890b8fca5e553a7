"""The API with which a script describes its job. It records a plan for the engine and the functions for the tasks."""

from __future__ import annotations

import functools
import itertools
import os
import re
from typing import (
    TYPE_CHECKING,
    Any,
    AsyncIterable,
    Awaitable,
    Callable,
    Coroutine,
    Generic,
    Iterable,
    Iterator,
    Literal,
    Mapping,
    Protocol,
    Sequence,
    TypedDict,
    TypeVar,
    Union,
    overload,
)

from .._errors import DefinitionError, describe
from .._operators import _blocks, _calls, _checks, _doubts, _functions, _lines, _task
from .._operators._calls import Needs, Options, finished
from .._operators._functions import Function, Stage, as_dict, check, check_condition
from .._operators._task import Counter
from .._records import _columns, _display, _keys, _text, _values
from . import _aggregates, _plan, _tables
from ._aggregates import Aggregates
from ._plan import Node
from ._tables import Origin

if TYPE_CHECKING:
    from typing_extensions import TypeVarTuple, Unpack

    #: The broadcast variables after a function. Each stands for its value, so a type checker must accept it as
    #: anything.
    Sides = TypeVarTuple("Sides")
    from typing import Any as _Value
else:

    class _Value:
        pass


_NO_ORIGIN = Origin()

T = TypeVar("T")
R = TypeVar("R")
K = TypeVar("K")
V = TypeVar("V")
W = TypeVar("W")
U = TypeVar("U")
E = TypeVar("E", bound="_Elements")
Several = Union[Iterable[R], AsyncIterable[R], Awaitable[Iterable[R]]]
Output = Union[str, "os.PathLike[str]", None]
Partitions = Union[bool, str, Sequence[str]]

#: The message of a failed check shows this many characters of its record.
_MAX_SHOWN = 500

#: What users of PySpark, Dask and Ray Data try first.
_EQUIVALENTS = {
    "reduce_by_key": "as_pairs().reduce(f)",
    "group_by_key": "as_pairs().map_groups(lambda key, values: ...)",
    "groupby": "key_by(f), and then aggregate, reduce or map_groups",
    "group_by": "key_by(f), and then aggregate, reduce or map_groups",
    "count_by_key": "as_pairs().count()",
    "sort_by": "order_by(key)",
    "sort": "order_by(key)",
    "sort_by_key": "as_pairs().sort_by_key()",
    "map_values": "as_pairs().map_values(f)",
    "top": "order_by(key, reverse=True, limit=n)",
    "topk": "order_by(key, reverse=True, limit=n)",
    "take_ordered": "order_by(key, limit=n).collect()",
    "frequencies": "count_by_value()",
    "compute": "collect()",
    "take_all": "collect()",
    "collect_as_map": "dict(pairs.collect())",
    "save_as_text_file": "write_text(path)",
    "flatten": "flat_map(list)",
    "sum": "aggregate(lambda all: all.sum(f))",
    "mean": "aggregate(lambda all: all.average(f))",
    "max": "aggregate(lambda all: all.max(f))",
    "min": "aggregate(lambda all: all.min(f))",
    "reduce": "key_by(lambda record: 0).reduce(f)",
    "coalesce": "repartition(n)",
    "drop_duplicates": "key_by(f).first().values()",
    "subtract": "anti_join",
    "left_outer_join": "left_join",
    "full_outer_join": "full_join",
    "take_sample": "sample(fraction, seed).take(n)",
    "random_sample": "sample(fraction, seed)",
    "pluck": "map(lambda record: record[name])",
    "foldby": "key_by(f).reduce(merge)",
    "head": "limit(n).to_pandas()",
    "take_batch": "limit(n).to_arrow()",
    **dict.fromkeys(("print_schema", "dtypes", "columns"), "schema()"),
    "to_textfiles": "write_text(path)",
    "to_dataframe": "to_pandas()",
    "foreach": "map(f).discard()",
    **dict.fromkeys(
        ("fold_by_key", "aggregate_by_key", "combine_by_key"),
        "as_pairs().map_values(start).reduce(merge), where start makes a total of one value",
    ),
    **dict.fromkeys(("persist", "materialize"), "cache()"),
    **dict.fromkeys(("partition_by", "partitioned_by"), "write_parquet(partition_by=[...])"),
    **dict.fromkeys(
        ("replace_partitions", "overwrite_partitions", "insert_into"),
        "write_parquet(partition_by=[...], replace_partitions=True)",
    ),
    **dict.fromkeys(("expect", "check", "validate", "ensure"), "require(name, condition)"),
    "transform": "map_partitions(f)",
}


class Owner(Protocol):
    """What a data set needs of the job or session to which it belongs. `_builder.Sources` documents the methods."""

    _loop: Node | None

    def _add(self, op: str, *inputs: Node, form: str = ..., **members: Any) -> Node: ...

    def _call(self, source: Node, function: Function, form: str = ..., sides: Sequence[Node] = ...) -> Node: ...

    def _finish(self, sink: Callable[[str | None], Node], output: Any, options: Mapping[str, Any]) -> Any: ...

    def _collect(self, records: Node) -> list: ...

    def _require(self, check: Node) -> None: ...

    def of(self, records: Iterable[T]) -> DataSet[T]: ...


class JobOptions(TypedDict, total=False):
    """The options of a write method in a session, where it runs a job and returns its `JobHandle`.

    Attributes:
        wait: Whether the method waits for the job, and raises `JobFailed` if it fails. The default is True.
        overwrite: Whether the job may replace an existing output.
        resume: The id of a failed job, which is resumed with the present functions.
        options: Further options of ``jangada run``.
    """

    wait: bool
    overwrite: bool
    resume: str
    options: Sequence[str]


class WriteOptions(JobOptions, total=False):
    """The options of the methods that write text or Avro in a session; see `JobOptions`.

    Attributes:
        compression: How the files are compressed. By default, text is not.
    """

    compression: Literal["gzip", "zstd"]


class Broadcast(_Value, Generic[T]):
    """A small value that the job computes, and that later functions can read. It may have 64 MiB.

    Pass it after a function, which then receives the value as a further argument::

        stop_words = job.read_text("stop").broadcast_list()
        words.filter(lambda word, stop: word not in stop, stop_words)
    """

    def __init__(self, node: Node, convert: Callable[[list], T]) -> None:
        self._node = node
        self._convert = convert

    def then(self, function: Callable[[T], R]) -> Broadcast[R]:
        """Returns a broadcast variable whose value is computed from this one once in each task.

        For example, ``broadcast_list().then(set)`` is a set.
        """
        convert = self._convert
        return Broadcast(self._node, lambda records: function(convert(records)))

    def __bool__(self) -> bool:
        raise DefinitionError(
            "a broadcast variable has no value here: pass it after the function, as in map(function, broadcast)"
        )

    def __reduce__(self) -> tuple:
        raise DefinitionError(
            "a function captures a broadcast variable: pass it after the function, as in map(function, broadcast)"
        )


def _number(records: list) -> int:
    return int(records[0])


class Iteration:
    """Controls a loop from within its body; see `DataSet.iterate`."""

    def __init__(self, job: Owner) -> None:
        self._job = job
        self._conditions: list[Node] = []

    def _check(self) -> None:
        if self._job._loop is None:
            raise DefinitionError(f"{_plan.label()} is called outside its loop: call it in the body of iterate")

    def number(self) -> Broadcast[int]:
        """Returns the number of the current iteration, starting at 1."""
        self._check()
        return Broadcast(self._job._add("iteration"), _number)

    def allow_unconverged(self) -> Iteration:
        """Accepts the result of the last iteration even if no condition of `until` holds."""
        self._check()
        self._conditions.append(self._job._add("allow_unconverged"))
        return self

    def until(self, value: Counter | Broadcast[Any], condition: Callable[[Any], object]) -> None:
        """Ends the loop after the first iteration in which a condition holds.

        The job fails if the loop reaches its limit first.

        Args:
            value: A broadcast variable, or a counter, which then holds the count of this iteration only.
        """
        self._check()
        if not isinstance(value, (Counter, Broadcast)):
            raise DefinitionError("until takes a counter, or the result of broadcast_list or broadcast_map")
        side = Broadcast(self._job._add("counter", name=value._name), _number) if isinstance(value, Counter) else value
        node = self._job._add("until")
        node.sides = [side._node]
        node.function = Function(
            lambda once, tested: [bool(condition(tested)) for _ in once], _text.dumps, (side._convert,)
        )
        self._conditions.append(node)


class _Elements:
    """What records and pairs have in common. Not thread-safe."""

    _FORM = "records"
    _PACK: Any = staticmethod(_values.pack)

    def __init__(self, job: Owner, node: Node, origin: Origin = _NO_ORIGIN) -> None:
        self._job = job
        self._node = node
        self._origin = origin
        #: A node with the same records as Arrow tables, if they come from such tables.
        self._batches: Node | None = None
        #: The nodes that read the same rows as blocks, by their content, if the engine decodes their table.
        self._blocks: dict[str, Node] = {}
        #: Returns the types of the columns without a job, if the records are the rows of a table.
        self._types: Callable[[], dict[str, str]] | None = None
        #: Like `_types`, but also after a filter, whose function could have changed the rows.
        self._columns: Callable[[], dict[str, str]] | None = None
        #: Returns the first records, if the source can stop early by itself.
        self._limited: Callable[[int], Any] | None = None

    def _watched(self: E, watch: _checks.Watch) -> E:
        if self._node.function:
            self._node.function = self._node.function._replace(watch=watch)
        return self

    def _call(
        self,
        stage: Stage,
        pack: Callable[[Any], bytes],
        form: str,
        sides: Sequence[Any] = (),
        caller: Any = None,
        source: Any = None,
    ) -> Node:
        for side in sides:
            if not isinstance(side, Broadcast):
                raise DefinitionError(
                    f"{describe(side)} follows a function, but is no broadcast variable: use broadcast_list() or"
                    " broadcast_map() for a data set, and a closure for any other value"
                )
        function = Function(
            stage,
            pack,
            tuple(side._convert for side in sides),
            None,
            caller,
            bool(caller and caller.rejects),
            bool(caller and caller.remember),
        )
        node = self._job._call(source or self._node, function, form, [side._node for side in sides])
        node.is_located &= not (caller and caller.is_async)
        node.variables += _plan.variables(caller)
        return node

    def _records(self, stage: Stage, sides: Sequence[Any] = (), caller: Any = None) -> DataSet[Any]:
        return DataSet(self._job, self._call(stage, _values.pack, "records", sides, caller), self._origin.changed())

    def _pairs(self, stage: Stage, sides: Sequence[Any] = (), caller: Any = None) -> KeyedDataSet[Any, Any]:
        return KeyedDataSet(
            self._job, self._call(stage, _values.pack_pair, "pairs", sides, caller), self._origin.changed()
        )

    def _caller(self, function: Any, options: Mapping[str, Any], is_class: bool = False) -> _calls.Caller:
        if not is_class and isinstance(function, type) and any("__call__" in vars(each) for each in function.__mro__):
            raise DefinitionError(
                f"{_plan.label()} got the class {function.__name__}: pass an object of it, or use map_batches"
            )
        return _calls.Caller(
            check(function, may_be_async=True), _plan.label(), options, self._node.is_located, is_class
        )

    def _from_blocks(self, content: str, stage: Stage) -> Node | None:
        """Returns a call that reads the blocks in place of the rows, unless there are none, or the rows are cached."""
        if not self._blocks or self._node.cache:
            return None
        self._node.is_optional = self._node.inputs[0].is_optional = True
        return self._job._call(self._blocks[content], Function(stage, _values.pack))

    def _as_batches(self, keeps_types: bool = False) -> Node | None:
        """Returns a node with the records as Arrow tables, if it can get those without a Python object for each."""
        return self._batches or self._from_blocks("columns", functools.partial(_blocks.tables, keeps_types))

    def _plain(self) -> Node:
        """Returns a node whose records have the usual form of this class."""
        return self._node if self._node.form == self._FORM else self._call(iter, self._PACK, self._FORM)

    def _then(self: E, op: str, **members: Any) -> E:
        """Adds an operator of the engine that keeps some of the records as they are."""
        node = self._job._add(op, self._node, form=self._node.form, **members)
        return type(self)(self._job, node, self._origin)

    def _same(self, other: Any, method: str) -> Any:
        if type(other) is not type(self) or other._job is not self._job:
            advice = (
                ": as_pairs() takes tuples as pairs, and items() or values() gives records"
                if isinstance(other, _Elements)
                else ""
            )
            raise DefinitionError(
                f"{method} needs a {type(self).__name__} of this job, not a {type(other).__name__}{advice}"
            )
        return other

    def _union(self: E, other: Any) -> E:
        node = self._job._add("union", self._plain(), self._same(other, "union")._plain(), form=self._FORM)
        return type(self)(self._job, node, self._origin.united(other._origin))

    def _iterate(self, limit: int, body: Callable[[Any, Iteration], Any]) -> Any:
        job = self._job
        if type(limit) is not int or limit < 1 or job._loop:
            raise DefinitionError(
                f"iterate needs a limit of at least 1, unlike {describe(limit)}, and cannot be inside another loop"
            )
        loop, start = Iteration(job), job._add("iterate", self._plain(), form=self._FORM, limit=limit)
        job._loop = start
        try:
            result = self._same(
                body(type(self)(job, start, self._origin.changed()), loop), "the result of the body of iterate"
            )._plain()
        finally:
            job._loop = None
        end = job._add("end", result, form=self._FORM)
        end.sides = [start, *loop._conditions]
        return type(self)(job, end, self._origin.changed())

    def _sink(
        self, kind: str, pack: Callable[[Any], bytes], stage: Callable[..., Any] = iter, **members: Any
    ) -> Callable[[str | None], Node]:
        return lambda output: self._job._add(
            "write", self._call(stage, pack, "bytes"), format=kind, output=output, **members
        )

    def repartition(self: E, tasks: int) -> E:
        """Spreads the records evenly over a number of tasks, in which the next functions run. Their order is lost."""
        if type(tasks) is not int or tasks < 1:
            raise DefinitionError(f"repartition needs a number of tasks of at least 1, not {describe(tasks)}")
        return self._then("repartition", tasks=tasks)

    def cache(self: E, version: str | None = None) -> E:
        """Keeps the records for later jobs, and returns this data set.

        With ``--cache DIR``, a job computes the records only for the files and the code that have changed. Its output
        equals that of a run with an empty cache. A session also keeps the records for its later actions.

        The records must come from files or from `Session.of` through functions of single records or batches. After a
        shuffle, a query or a loop, the call has no effect, and the job warns of that.

        Args:
            version: Stands for what the cache cannot check, such as a model behind a URL. Change it to compute the
                records again. A function needs it if it uses the network, another program, the date, random numbers,
                or native code that may read files.
        """
        if version is not None and (type(version) is not str or not version):
            raise DefinitionError(f'cache takes a version such as "1", not {describe(version)}')
        (self._batches or self._node).cache = _plan.CacheCall(_plan.caller()[1], version)
        return self

    def named(self: E, name: str) -> E:
        """Names the data set in the console, in plans and in progress reports, and returns it.

        A name changes no result.

        The name of a reader's result is shown for its table. Any other name is shown for the step that computes the
        data set.
        """
        if (
            type(name) is not str
            or not name.strip()
            or len(name.encode("utf-16-le", "replace")) > 120
            or not name.isprintable()
        ):
            raise DefinitionError(
                f"{_plan.label()} needs a name of 1 to 60 characters on one line, not {describe(name)}"
            )
        for node in filter(None, (self._node, self._batches, *self._blocks.values())):
            source = node
            while source.op == "call" and source.method.startswith("read_"):
                source = source.inputs[0]
            (source if source.op == "read" else node.inputs[0] if node.op == "end" else node).members["title"] = name
        return self

    def write_json(
        self,
        output: Output = None,
        *,
        partition_by: Sequence[str] = (),
        replace_partitions: Partitions = False,
        **options: Unpack[WriteOptions],
    ) -> Any:
        """Writes each record or pair as one line of JSON; see `DataSet.write_text`. A tuple becomes an array.

        Args:
            partition_by: Members of dicts whose values become directories such as ``country=BR``.
            replace_partitions: See `DataSet.write_parquet`.
        """
        keys = names_of(partition_by)
        sink = _tables.write_lines(self, None, keys) if keys else self._sink("json", bytes, stage=_lines.write_json)
        return self._job._finish(_tables.replacing(sink, keys, replace_partitions), output, options)

    def discard(self, **options: Unpack[WriteOptions]) -> Any:
        """Computes the data set and writes nothing. Use it for a job that is run for its counters or side effects."""
        return self._job._finish(lambda _: self._job._add("discard", self._node), NotImplemented, options)

    def _refuse(self, *others: Any) -> Any:
        raise DefinitionError(
            "a data set only describes records: in a session, get them with collect(), or one of them with first()"
        )

    __iter__ = __bool__ = __int__ = __float__ = __lt__ = __gt__ = __le__ = __ge__ = __getitem__ = _refuse

    def __eq__(self, other: object) -> bool:
        return self is other or self._refuse()

    def __hash__(self) -> int:
        return id(self)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} of {self._node.label}; collect() or first() computes it>"

    def __reduce__(self) -> tuple:
        return self._node.__reduce__()

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            snake = re.sub("(?<=[a-z])(?=[A-Z])", "_", name).lower()
            advice = snake if hasattr(type(self), snake) else _EQUIVALENTS.get(snake)
            if advice and isinstance(self, KeyedDataSet):
                advice = advice.replace("as_pairs().", "")
            elif not advice and hasattr(DataSet, snake):
                advice = f"items().{snake}"
            elif not advice and hasattr(KeyedDataSet, snake):
                advice = f"key_by(f).{snake} or as_pairs().{snake}"
            raise AttributeError(
                f"a {type(self).__name__} has no method {name}" + (f": use {advice}" if advice else "")
            )


def _same(result: Any) -> Any:
    return result


def _decoded_lines(lines: Iterator[bytes]) -> Iterator[str]:
    return (line.decode() for line in lines)


def _no_key(record: Any) -> Any:
    """Stands for the key function that a user of Spark omits."""
    raise DefinitionError("a join of records needs a key function for each side")


class DataSet(_Elements, Generic[T]):
    """A distributed collection of records.

    Each operator returns a new data set, and nothing is read until the job runs.

    A record is anything that can be pickled. A function can be followed by broadcast variables, whose values it
    receives as further arguments. The functions of `map`, `flat_map`, `filter` and `map_batches` may be ``async``, and
    take the `Options` ``retries``, ``on_error``, ``max_errors``, ``remember``, ``concurrency``, ``gpus``, ``memory``
    and ``resources``.
    """

    @staticmethod
    def _of_batches(job: Owner, tables: Node, origin: Origin) -> DataSet[Any]:
        from .._operators import _arrow

        rows = job._call(tables, Function(functools.partial(_arrow.rows, tables.is_located), _values.pack))
        rows.is_optional = True
        result: DataSet[Any] = DataSet(job, rows, origin)
        result._batches = tables
        return result

    @overload
    def map(
        self,
        function: Callable[[T, Unpack[Sides]], Coroutine[Any, Any, R]],
        *broadcasts: Unpack[Sides],
        **options: Unpack[Options],
    ) -> DataSet[R]: ...

    @overload
    def map(
        self, function: Callable[[T, Unpack[Sides]], R], *broadcasts: Unpack[Sides], **options: Unpack[Options]
    ) -> DataSet[R]: ...

    def map(self, function: Any, *broadcasts: Any, **options: Any) -> DataSet[Any]:  # type: ignore[misc]
        """Transforms each record into one record."""
        caller = self._caller(function, options)

        def stage(records: Iterator[Any], *sides: Any) -> Iterator[Any]:
            if caller.is_plain():
                return (finished(function(record, *sides)) for record in records)
            return (result for _, result in caller.results(records, sides, _same))

        return self._records(stage, broadcasts, caller)._watched(_checks.state(function))

    def flat_map(
        self, function: Callable[[T, Unpack[Sides]], Several[R]], *broadcasts: Unpack[Sides], **options: Unpack[Options]
    ) -> DataSet[R]:
        """Transforms each record into any number of records, which the function returns or yields."""
        caller = self._caller(function, options)
        stage = (
            _functions.flat_map(function)
            if caller.is_plain()
            else functools.partial(_functions.flat_map_calls, caller, None)
        )
        return self._records(stage, broadcasts, caller)._watched(_checks.state(function, outcome=_checks.several))

    def filter(
        self, condition: Callable[[T, Unpack[Sides]], object], *broadcasts: Unpack[Sides], **options: Unpack[Options]
    ) -> DataSet[T]:
        """Keeps the records that satisfy a condition."""
        check_condition(condition)
        caller = self._caller(condition, options)

        def stage(records: Iterator[Any], *sides: Any) -> Iterator[Any]:
            if caller.is_plain():
                return (record for record in records if finished(condition(record, *sides)))
            return (record for record, holds in caller.results(records, sides, bool) if holds)

        kept = self._records(stage, broadcasts, caller)._watched(_checks.state(condition, outcome=bool))
        kept._columns = self._columns
        return kept._with(self._origin)

    def _with(self, origin: Origin) -> DataSet[T]:
        self._origin = origin
        return self

    def map_batches(
        self,
        function: Callable[..., Any],
        *broadcasts: Broadcast[Any],
        size: int = 1024,
        format: Literal["arrow", "pandas", "numpy", "list"] = "arrow",
        **options: Unpack[Options],
    ) -> DataSet[Any]:
        """Passes batches of records to a function, which returns or yields batches with any number of records.

        Between `read_parquet` and `write_parquet`, the rows never become Python objects. The result must not depend on
        how the records are divided into batches. With ``on_error="skip"``, a batch that fails is divided until its bad
        records are found.

        Args:
            function: A function, or a class. One object of the class is created for each process, and is called for
                each batch. Use a class to load a model, and ``functools.partial`` to pass arguments to it.
            size: The largest number of records in a batch.
            format: ``arrow`` gives a ``pyarrow.Table``, ``pandas`` a ``DataFrame``, and ``numpy`` a dict of arrays.
                These need pyarrow, and records that are dicts or dataclasses. The function may return any of them, and
                the results are dicts. ``list`` gives a list of records of any kind, and takes such a list.
        """
        if type(size) is not int or size < 1 or format not in ("arrow", "pandas", "numpy", "list"):
            raise DefinitionError(
                f"map_batches needs a size of at least 1, and the format arrow, pandas, numpy or list, not {format!r}"
            )
        caller = self._caller(function, options, isinstance(_calls.callee(function), type))
        caller.is_located = False
        if format == "list":
            result = self._records(functools.partial(_functions.map_lists, caller, size), broadcasts, caller)
            result._node.is_located = False
            return result
        if not _tables.uses_pyarrow(None):
            raise DefinitionError(
                f'the format {format!r} of map_batches needs pyarrow: install it, or use format="list"'
            )
        from .._operators import _arrow

        batches = self._as_batches()
        stage = functools.partial(_arrow.map_batches, caller, size, format, batches is None)
        tables = self._call(stage, _values.pack, "records", broadcasts, caller, batches)
        tables.is_located = False
        return DataSet._of_batches(self._job, tables, self._origin.changed())

    def map_partitions(
        self,
        function: Callable[[Iterator[T], Unpack[Sides]], Iterable[R]],
        *broadcasts: Unpack[Sides],
        **needs: Unpack[Needs],
    ) -> DataSet[R]:
        """Passes an iterator over the records of each task to a function, which returns or yields the output records.

        Use it to open a connection once for each task. The result must not depend on how the records are divided among
        tasks. A task without records may not call the function.
        """
        caller = self._caller(check(function), needs)
        if not caller.is_plain():
            raise DefinitionError(
                "map_partitions cannot retry, skip or remember single records: use map or map_batches"
            )

        def stage(records: Iterator[Any], *sides: Any) -> Iterator[Any]:
            task = _task.current()
            try:
                for result in _functions.several("map_partitions", function(records, *sides)):
                    task.ticks += 1
                    yield result
            except Exception as error:
                if not hasattr(error, "_jangada_subject"):
                    error._jangada_reads_ahead = True  # type: ignore[attr-defined]
                raise
            for _ in records:  # Earlier functions may count their records.
                pass

        result = self._records(stage, broadcasts, caller)
        result._node.is_located = False
        return result

    def key_by(self, key: Callable[[T, Unpack[Sides]], K], *broadcasts: Unpack[Sides]) -> KeyedDataSet[K, T]:
        """Gives each record a key, and keeps the record as the value."""
        check(key)
        return self._pairs(lambda records, *sides: ((key(r, *sides), r) for r in records), broadcasts)._watched(
            _checks.state(key)
        )

    def as_pairs(self: DataSet[tuple[K, V]]) -> KeyedDataSet[K, V]:
        """Takes each record, which must be a tuple of two elements, as a key and a value."""
        return self._pairs(
            lambda records: (r if type(r) is tuple and len(r) == 2 else _functions.as_pair(r) for r in records)
        )

    def flat_map_to_pairs(
        self, function: Callable[[T, Unpack[Sides]], Iterable[tuple[K, V]]], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[K, V]:
        """Transforms each record into any number of (key, value) tuples, which the function returns or yields."""
        return self.flat_map(function, *broadcasts).as_pairs()

    def count(self) -> DataSet[int]:
        """Counts all records.

        The result has one record, even if there are none. In a session, ``count().first()`` gives it.
        """
        sizes = self._from_blocks("counts", _blocks.counts)
        measure: Callable[[Any], int] = int if sizes else len if self._batches else lambda record: 1
        counts = self._call(
            lambda records: [((), sum(map(measure, records)))],
            _values.pack_pair,
            "pairs",
            source=sizes or self._batches,
        )
        return KeyedDataSet[Any, int](self._job, counts).union(self._job.of([((), 0)]).as_pairs()).sum().values()

    def aggregate(self, aggregates: Callable[[Aggregates[T]], Aggregates[T]]) -> DataSet[tuple]:
        """Computes aggregates of all records, as in ``lambda all: all.count().max(len)``.

        The result is one tuple with an element for each aggregate, even if there are no records.
        """
        return self.key_by(lambda record: ())._aggregate(aggregates, True)

    def require(self, name: str, condition: Callable[[T, Unpack[Sides]], object], *broadcasts: Unpack[Sides]) -> None:
        """Makes the job fail, and publish nothing, unless each record satisfies a condition.

        The job is not retried, shows the name and the record, and has the exit code 9. To check a total, call it on the
        result of `count` or `aggregate`, which has a record even for an empty input.

        In a session, the check is part of the next job that writes, and of each later one that writes from the same
        source. A further check of the same name takes its place.
        """
        if type(name) is not str or not name.strip():
            raise DefinitionError(f'require needs a name such as "at least 1,000 rows" first, not {describe(name)}')
        check_condition(condition)

        def stage(records: Iterator[Any], *sides: Any) -> Iterator[bytes]:
            for record in records:
                if not finished(condition(record, *sides)):
                    yield repr(record)[:_MAX_SHOWN].encode("utf-8", "backslashreplace")

        self._job._require(self._job._add("require", self._call(stage, bytes, "bytes", broadcasts), name=name))

    def zip_with_index(self) -> KeyedDataSet[T, int]:
        """Pairs each record with its position, from 0. One task numbers all records, which must be valid keys."""
        numbered = self._job._add("index", self._plain(), form="bytes")

        def stage(pairs: Iterator[bytes]) -> Iterator[tuple]:
            return ((_values.unpack(record), int(index)) for record, index in map(_values.split, pairs))

        return KeyedDataSet(self._job, self._job._call(numbered, Function(stage, _values.pack_pair), "pairs"))

    def pipe(self, *words: str) -> DataSet[str]:
        """Passes the records of each task to a command as the lines of `write_text`, and returns its output lines."""
        if not words or not all(isinstance(word, str) for word in words):
            raise DefinitionError(f'pipe needs the words of a command, as in pipe("tr", "a-z", "A-Z"), not {words!r}')
        lines = self._job._add("pipe", self._call(iter, _text.line, "bytes"), form="bytes", words=list(words))
        return DataSet(self._job, self._job._call(lines, Function(_decoded_lines, _values.pack)))

    def sample(self, fraction: float, seed: int) -> DataSet[T]:
        """Keeps a random sample that is the same in every run.

        Each record is an independent draw, even if records are equal.

        After a function, a grouping or a join, the sample needs a shuffle and has no order. Take it before you sort.

        Args:
            fraction: The probability that a record is kept, from 0 to 1.
            seed: An int of 64 bits. Another seed gives an independent sample.
        """
        if (
            type(fraction) not in (int, float)
            or not 0 <= fraction <= 1
            or type(seed) is not int
            or seed.bit_length() > 63
        ):
            raise DefinitionError(
                f"sample({fraction!r}, {seed!r}) needs a fraction from 0 to 1, and an int of 64 bits as its seed"
            )
        return self._then("sample", fraction=fraction, seed=seed)

    def join(
        self, other: DataSet[U], key: Callable[[T], Any] = _no_key, other_key: Callable[[U], Any] = _no_key
    ) -> Joined[T, U]:
        """Matches each record with each record of `other` that has the same key; see `KeyedDataSet.join`."""
        return Joined(self.key_by(key).join(self._keyed(other, other_key)))

    def left_join(
        self, other: DataSet[U], key: Callable[[T], Any] = _no_key, other_key: Callable[[U], Any] = _no_key
    ) -> Joined[T, U | None]:
        """Like `join`, but a record without a match is kept once, with None."""
        return Joined(self.key_by(key).left_join(self._keyed(other, other_key)))

    def full_join(
        self, other: DataSet[U], key: Callable[[T], Any] = _no_key, other_key: Callable[[U], Any] = _no_key
    ) -> Joined[T | None, U | None]:
        """Like `join`, but a record of either side without a match is kept once, with None."""
        return Joined(self.key_by(key).full_join(self._keyed(other, other_key)))

    def semi_join(
        self, other: DataSet[U], key: Callable[[T], Any] = _no_key, other_key: Callable[[U], Any] = _no_key
    ) -> DataSet[T]:
        """Keeps the records that have a match in `other`, each once."""
        return self.key_by(key).semi_join(self._keyed(other, other_key)).values()._with(self._origin)

    def anti_join(
        self, other: DataSet[U], key: Callable[[T], Any] = _no_key, other_key: Callable[[U], Any] = _no_key
    ) -> DataSet[T]:
        """Keeps the records that have no match in `other`."""
        return self.key_by(key).anti_join(self._keyed(other, other_key)).values()._with(self._origin)

    def _keyed(self, other: DataSet[U], key: Callable[[U], Any]) -> KeyedDataSet[Any, U]:
        if key is _no_key:
            raise DefinitionError(
                "a join of records needs a key function for each side: to join tuples of a key and a value, call"
                " as_pairs() on both"
            )
        self._same(other, "a join")
        return other.key_by(key)

    def count_by_value(self) -> KeyedDataSet[T, int]:
        """Counts the occurrences of each distinct record. The records must be valid keys."""
        return (
            self._pairs(_functions.count_early)
            ._grouped(lambda groups: ((key, sum(counts)) for key, counts in groups), ())
            ._marked()
        )

    def distinct(self) -> DataSet[T]:
        """Removes duplicates. The records must be valid keys."""
        return self.count_by_value().keys()._with(self._origin)

    def union(self, other: DataSet[T]) -> DataSet[T]:
        """Combines the records of two data sets, in no particular order."""
        return self._union(other)

    def order_by(self, key: Callable[[T], Any], reverse: bool = False, limit: int | None = None) -> DataSet[T]:
        """Sorts all records, so that the output files are sorted when they are read in sequence.

        Args:
            key: Computes a valid key, such as a tuple, for a record.
            limit: The number of records to keep from the start. Up to 100,000 are found without a full sort.
        """
        check(key)
        if limit is not None and (type(limit) is not int or limit < 0):
            raise DefinitionError(f"order_by needs a limit of at least 0, not {describe(limit)}")
        keyed = self._call(lambda records: ((key(record), record) for record in records), _values.pack_sorted, "bytes")
        DataSet(self._job, keyed)._watched(_checks.state(key))
        return DataSet(self._job, self._job._add("sort", keyed, descending=bool(reverse), limit=limit), self._origin)

    def limit(self, count: int) -> DataSet[T]:
        """Keeps the first records.

        If they come from one reader without a shuffle, the job starts with one task and the first MiB, and reads more
        only while it has too few. Functions then do not see the rest.
        """
        if type(count) is not int or count < 0:
            raise DefinitionError(f"limit needs a number of at least 0, not {describe(count)}")
        if self._limited:
            return self._limited(count)
        if self._node.op != "call":
            return self._then("limit", count=count)
        first = self._call(lambda records: itertools.islice(records, count), self._PACK, self._FORM)
        first.members["may_stop"] = True
        return DataSet(self._job, first, self._origin)._then("limit", count=count)

    def iterate(self, limit: int, body: Callable[[DataSet[T], Iteration], DataSet[T]]) -> DataSet[T]:
        """Applies a loop body up to `limit` times, each time to the result of the previous iteration.

        The body only describes an iteration, so it is called once. `Iteration.until` ends the loop earlier. Loops
        cannot be nested.
        """
        return self._iterate(limit, body)

    def broadcast_list(self) -> Broadcast[list[T]]:
        """Makes all records available to later functions as a list."""
        return Broadcast(self._job._add("collect", self._node), _functions.DECODERS[self._node.form])

    def broadcast_reduce(self, if_empty: T, merge: Callable[[T, T], T]) -> Broadcast[T]:
        """Merges all records into one value for later functions. `merge` must be associative and commutative."""
        merged = self.key_by(lambda record: 0).reduce(merge).values()
        return merged.broadcast_list().then(lambda values: values[0] if values else if_empty)

    def collect(self) -> list[T]:
        """Runs a job in a session, and returns all records. On a cluster, their pickles may have 48 MiB.

        Raises:
            JobFailed: If the job fails.
        """
        return self._job._collect(self._node)

    def take(self, count: int) -> list[T]:
        """Like `collect`, for the first records. It reads only as much as it needs; see `limit`."""
        return self.limit(count).collect()

    def first(self) -> T:
        """Like `collect`, for the first record. Raises ValueError if there is none."""
        for record in self.take(1):
            return record
        raise ValueError("the data set has no records")

    def show(self, count: int = 20) -> None:
        """Prints the first records, as a table if they are dicts; see `take`."""
        print(_display.table(self.take(count)))

    def schema(self) -> dict[str, str]:
        """Returns the name of each column's type, such as ``{"zip": "string", "n": "long"}``. It needs a session.

        For a reader, it runs no job. For a query, it reads no rows of files. Otherwise it computes the first 20
        records, and describes them. A record that has no columns is the column ``value``.
        """
        if self._types:
            return self._types()
        if self._limited:
            from .._operators import _arrow

            return {field.name: _arrow.type_name(field.type) for field in self._limited(0).to_arrow().schema}
        return _display.types(self.take(20))

    def to_arrow(self) -> Any:
        """Like `collect`, but returns a ``pyarrow.Table``. The records must be dicts, dataclasses or named tuples."""
        return _doubts.checked(self._as_table())

    def _as_table(self) -> Any:
        _tables.uses_pyarrow(True)
        from .._operators import _arrow

        batches = self._as_batches()
        if batches:
            return _arrow.concatenate(self._job._collect(batches))
        if self._origin.is_unchanged:
            return _arrow.concatenate(self._job._collect(self._job._call(*_tables.conformed(self, None))))
        if self._origin.keeps_columns:
            return _arrow.assembled(self._job._collect(self._call(_arrow.tabulated, _values.pack, "records")))
        return _arrow.table_of(self.collect())

    def to_pandas(self, columns: Sequence[str] | None = None) -> Any:
        """Like `collect`, but returns a ``pandas.DataFrame``, with the index that pandas has stored in Parquet.

        Args:
            columns: The names of the columns, for records that are tuples or single values.
        """
        import pandas  # type: ignore

        if (self._batches or self._origin.is_unchanged) and columns is None:
            from .._operators import _arrow

            return _arrow.to_indexed_pandas(self._as_table(), self._batches is not None)
        rows = [_columns.as_row(record) for record in self.collect()]
        frame, exact = pandas.DataFrame(rows, columns=columns), pandas.DataFrame(rows, columns=columns, dtype=object)
        doubts = _doubts.of_values(exact.items())
        for index, kind in enumerate(frame.dtypes):  # Floats would round large integers beside a missing value.
            if str(frame.columns[index]) in doubts:
                frame.isetitem(index, exact.iloc[:, index])
            elif kind == "float64" and pandas.api.types.infer_dtype(exact.iloc[:, index], skipna=True) == "integer":
                frame.isetitem(index, exact.iloc[:, index].astype("Int64"))
        return frame

    def write_text(self, output: Output = None, **options: Unpack[WriteOptions]) -> Any:
        """Writes each record as one line. The elements of a tuple or list are separated by tabs, and None is empty.

        Args:
            output: In a session, the output directory. In ``define``, the name of a subdirectory of the job's output,
                which a job with several outputs must give.

        Returns:
            In a session, the `JobHandle`.
        """
        return self._job._finish(self._sink("text", _text.line), output, options)

    def write_csv(
        self,
        output: Output = None,
        *,
        schema: Any = None,
        separator: str = ",",
        partition_by: Sequence[str] = (),
        spreadsheet: bool = False,
        replace_partitions: Partitions = False,
        **options: Unpack[WriteOptions],
    ) -> Any:
        """Writes CSV files with a header; see `write_parquet`. Without a schema, another pass finds the columns.

        Args:
            spreadsheet: Whether a person opens the files in a spreadsheet. A field that would be a formula, such as
                ``=1+1``, then gets an apostrophe before it, and each file starts with a byte order mark.
        """
        keys = names_of(partition_by)
        if schema is None:
            sink = _tables.write_lines(self, separator, keys, spreadsheet)
        else:
            sink = _tables.write_rows(self, "csv", schema, keys, separator=separator, spreadsheet=spreadsheet)
        return self._job._finish(_tables.replacing(sink, keys, replace_partitions), output, options)

    def write_avro(
        self,
        output: Output = None,
        *,
        schema: Any,
        partition_by: Sequence[str] = (),
        replace_partitions: Partitions = False,
        **options: Unpack[WriteOptions],
    ) -> Any:
        """Writes Avro files; see `write_parquet`."""
        keys = names_of(partition_by)
        sink = _tables.write_rows(self, "avro", schema, keys)
        return self._job._finish(_tables.replacing(sink, keys, replace_partitions), output, options)

    def write_parquet(
        self,
        output: Output = None,
        *,
        schema: Any = None,
        partition_by: Sequence[str] = (),
        compression: str = "zstd",
        use_pyarrow: bool | None = None,
        replace_partitions: Partitions = False,
        **options: Unpack[JobOptions],
    ) -> Any:
        """Writes Parquet files, or a table of Iceberg or PostgreSQL; see `write_text`.

        A record is a dict, a dataclass or a named tuple, or with a schema a tuple.

        Args:
            schema: A dataclass, a pyarrow schema, or the type of each column, such as ``{"word": str, "count": int}``.
                A type is str, int, float, bool, bytes, date, datetime, a list of one type, a dict of types, or a text
                such as ``"decimal(18,2)"`` or ``"instant"``. Without a schema, pyarrow finds the types, which can take
                another pass.
            partition_by: Columns whose values become directories such as ``country=BR``.
            use_pyarrow: Whether pyarrow encodes the files in the tasks. The default is True if it is installed.
            replace_partitions: With True, the job adds or replaces only the partitions that get rows, and keeps the
                rest of the table. With directories such as ``["day=2026-03-03"]``, it replaces exactly those: a row of
                another partition fails it, and one without rows is removed.
        """
        keys = names_of(partition_by)
        is_table = _tables.is_external(self._job._output or output)
        sink = None
        if _tables.uses_pyarrow(use_pyarrow):
            from .._operators import _arrow

            converted = schema if schema is None else _arrow.schema_of(schema)
            if schema is None or converted is not None:
                sink = _tables.write_with_pyarrow(self, converted, keys, compression, is_table)
        if sink is None and compression != "zstd":
            raise DefinitionError("without pyarrow, Parquet is compressed with zstd: remove compression")
        sink = sink or _tables.write_rows(self, "parquet", schema, keys)
        return self._job._finish(_tables.replacing(sink, keys, replace_partitions, is_table), output, options)


class KeyedDataSet(_Elements, Generic[K, V]):
    """A distributed collection of pairs of a key and a value. A key can occur any number of times.

    A key is a string, bytes, a number, a date or time, None, or a tuple, list, dict or dataclass of these. Keys are
    equal and sort as they do in Python, and a group has the key of its first pair. The values of a key stay in input
    order.

    None works like NULL in SQL. All pairs with the key None form one group, but match nothing in a join. `sum`,
    `average`, `min` and `max` skip values that are None, and give None for a key that has no others.
    """

    _FORM = "pairs"
    _PACK = staticmethod(_values.pack_pair)
    _has_one_value_per_key = False
    _follows_join = False

    def _marked(self, has_one_value_per_key: bool = True) -> KeyedDataSet[Any, Any]:
        self._has_one_value_per_key = has_one_value_per_key
        return self

    def _joined(self) -> KeyedDataSet[Any, Any]:
        self._follows_join = True
        return self

    def _require_several_values(self, method: str, remedy: str) -> None:
        """In Spark these methods look at all pairs together. Here they would do nothing, so the user expects that."""
        if self._has_one_value_per_key:
            raise DefinitionError(
                f"{method} works on each key separately, but each key has only one value here: to look at all pairs"
                f" together, use {remedy}"
            )

    def map_values(
        self, function: Callable[[V, Unpack[Sides]], W], *broadcasts: Unpack[Sides], **options: Unpack[Options]
    ) -> KeyedDataSet[K, W]:
        """Transforms the value of each pair."""
        caller = self._caller(function, options)

        def stage(pairs: Iterator[tuple], *sides: Any) -> Iterator[tuple]:
            if caller.is_plain():
                return ((key, finished(function(value, *sides))) for key, value in pairs)
            return ((pair[0], result) for pair, result in caller.results(pairs, sides, _same, _calls.Values))

        result = self._pairs(stage, broadcasts, caller)
        return result._watched(_checks.state(function, lambda pair: (pair[1],)))._marked(self._has_one_value_per_key)

    def filter(
        self, condition: Callable[[K, V, Unpack[Sides]], object], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[K, V]:
        """Keeps the pairs for which ``condition(key, value)`` holds."""
        check_condition(check(_functions.check_for_pairs(condition)))
        result = self._pairs(
            lambda pairs, *sides: ((k, v) for k, v in pairs if finished(condition(k, v, *sides))), broadcasts
        )
        return result._watched(_checks.state(condition, tuple, outcome=bool))._marked(self._has_one_value_per_key)

    def map(
        self, function: Callable[[K, V, Unpack[Sides]], R], *broadcasts: Unpack[Sides], **options: Unpack[Options]
    ) -> DataSet[R]:
        """Transforms each pair into the record ``function(key, value)``."""
        caller = self._caller(_functions.check_for_pairs(function), options)

        def stage(pairs: Iterator[tuple], *sides: Any) -> Iterator[Any]:
            if caller.is_plain():
                return (finished(function(key, value, *sides)) for key, value in pairs)
            return (result for _, result in caller.results(pairs, sides, _same, _calls.Pairs))

        return self._records(stage, broadcasts, caller)._watched(_checks.state(function, tuple))

    def flat_map(
        self,
        function: Callable[[K, V, Unpack[Sides]], Several[R]],
        *broadcasts: Unpack[Sides],
        **options: Unpack[Options],
    ) -> DataSet[R]:
        """Transforms each pair into the records that ``function(key, value)`` returns or yields."""
        caller = self._caller(_functions.check_for_pairs(function), options)
        stage = _functions.flat_map(lambda pair, *sides: caller.function(*pair, *sides))
        if not caller.is_plain():
            stage = functools.partial(_functions.flat_map_calls, caller, _calls.Pairs)
        return self._records(stage, broadcasts, caller)._watched(
            _checks.state(function, tuple, outcome=_checks.several)
        )

    def keys(self) -> DataSet[K]:
        """Returns the key of each pair."""
        return self._records(lambda pairs: (key for key, _ in pairs))

    def values(self) -> DataSet[V]:
        """Returns the value of each pair."""
        return self._records(lambda pairs: (value for _, value in pairs))

    def items(self) -> DataSet[tuple[K, V]]:
        """Returns each pair as a record, which is a tuple."""
        return self._records(iter)

    def count(self) -> KeyedDataSet[K, int]:
        """Counts the pairs of each key."""
        self._require_several_values("count", "keys().count()")
        return self.keys().count_by_value()

    def sum(self) -> KeyedDataSet[K, V]:
        """Adds the values of each key, which must be ints, floats or decimals.

        Floats are added exactly and rounded once, so the result does not depend on their order.
        """
        self._require_several_values("sum", "values().aggregate(lambda all: all.sum(lambda value: value))")
        return self._summarize("sum")

    def first(self) -> KeyedDataSet[K, V]:
        """Keeps the first value of each key, in input order. Use it to remove duplicates."""
        self._require_several_values("first", "items().first()")
        return self._reduce(lambda first, second: first)

    def top(self, count: int, key: Callable[[V], Any] = _same, reverse: bool = False) -> KeyedDataSet[K, V]:
        """Keeps the largest values of each key, the largest first, or with `reverse` the smallest.

        Earlier values win ties, and None is skipped.
        """
        self._require_several_values("top", "items().order_by(lambda pair: pair[1], reverse=True, limit=n)")
        if type(count) is not int or count < 1:
            raise DefinitionError(f"top needs a number of at least 1, not {describe(count)}")
        check(key)
        ranked = self.map_values(
            lambda value: [(_keys.encode(rank, True), value) for rank in [key(value)] if rank is not None]
        )
        best = ranked._reduce(
            lambda first, second: sorted(first + second, key=lambda each: each[0], reverse=not reverse)[:count]
        )
        return best._pairs(lambda pairs: ((k, value) for k, values in pairs for _, value in values))

    def cogroup(self, other: KeyedDataSet[K, W]) -> KeyedDataSet[K, tuple[list[V], list[W]]]:
        """Gives each key of either data set the lists of its values in both.

        The values of one key must fit in memory.
        """
        sides = self.map_values(lambda value: (0, value)).union(
            self._same(other, "cogroup").map_values(lambda value: (1, value))
        )
        return sides._grouped(_functions.cogroup, ())._marked()

    def min(self) -> KeyedDataSet[K, V]:
        """Finds the smallest value of each key."""
        self._require_several_values("min", "items().order_by(lambda pair: pair[1], limit=1)")
        return self._reduce(lambda first, second: _aggregates.merge("min", first, second))

    def max(self) -> KeyedDataSet[K, V]:
        """Finds the largest value of each key."""
        self._require_several_values("max", "items().order_by(lambda pair: pair[1], reverse=True, limit=1)")
        return self._reduce(lambda first, second: _aggregates.merge("max", first, second))

    def average(self) -> KeyedDataSet[K, float]:
        """Computes the mean of the values of each key, which must be ints, floats or decimals."""
        self._require_several_values("average", "values().aggregate(lambda all: all.average(lambda value: value))")
        return self._summarize("average")

    def _summarize(self, kind: str) -> KeyedDataSet[K, Any]:
        totals = self._pairs(lambda pairs: ((key, _aggregates.start(kind, value)) for key, value in pairs))
        merged = totals._reduce(functools.partial(_aggregates.merge, kind))
        return merged._pairs(lambda pairs: ((key, _aggregates.finish(kind, total)) for key, total in pairs))._marked()

    def aggregate(self, aggregates: Callable[[Aggregates[V]], Aggregates[V]]) -> DataSet[tuple]:
        """Computes aggregates of the values of each key, like GROUP BY in SQL.

        The function names them, as in ``lambda all: all.count().max(len)``. Each result is a tuple of the key and then
        the aggregates. A key that is a tuple is spread over several elements.
        """
        return self._aggregate(aggregates, False)

    def _aggregate(self, aggregates: Any, is_total: bool) -> DataSet[tuple]:
        kinds, functions = _aggregates.listed(aggregates)

        def merge(first: list, second: list) -> list:
            return [_aggregates.merge(*each) for each in zip(kinds, first, second)]

        def finish(key: Any, totals: list) -> tuple:
            return (
                *(key if isinstance(key, tuple) else (key,)),
                *[_aggregates.finish(*each) for each in zip(kinds, totals)],
            )

        starts = self.map_values(lambda value: [_aggregates.start(kind, f(value)) for kind, f in zip(kinds, functions)])
        starts._watched(_checks.state(lambda value: [f(value) for f in functions], lambda pair: (pair[1],)))
        partial = starts._pairs(_functions.merge_early(merge))
        if is_total:
            partial = partial.union(self._job.of([((), [None] * len(kinds))]).as_pairs())
        return partial._grouped(_functions.merge_groups(merge), ()).map(finish)

    def reduce(self, merge: Callable[[V, V], V]) -> KeyedDataSet[K, V]:
        """Merges the values of each key into one.

        `merge` must be associative, because it also runs before the shuffle.
        """
        guarded = functools.partial(_functions.merge_after_join, check(merge)) if self._follows_join else check(merge)
        partial = self._pairs(_functions.merge_early(guarded))._watched(_checks.merge_of_pairs(merge))
        return partial._grouped(_functions.merge_groups(guarded), ())._watched(_checks.merge_of_groups(merge))._marked()

    def _reduce(self, merge: Callable[[V, V], V]) -> KeyedDataSet[K, V]:
        """Like `reduce`, for a function that needs no check."""
        return self._pairs(_functions.merge_early(merge))._grouped(_functions.merge_groups(merge), ())._marked()

    def map_groups(
        self, function: Callable[[K, Iterator[V], Unpack[Sides]], R], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[K, R]:
        """Computes ``function(key, values)`` for each key. This is the reduce function of classic MapReduce.

        The values are an iterator, so they need not fit in memory. They can be read once, during the call.
        """
        check(function)
        result = self._grouped(lambda groups, *sides: ((k, function(k, v, *sides)) for k, v in groups), broadcasts)
        return result._watched(_checks.state_of_groups(function))._marked()

    def flat_map_groups(
        self, function: Callable[[K, Iterator[V], Unpack[Sides]], Iterable[R]], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[K, R]:
        """Like `map_groups`, but the function returns or yields any number of values for the key."""
        check(function)

        def stage(groups: Iterator[tuple], *sides: Any) -> Iterator[tuple]:
            for key, values in groups:
                for result in _functions.several("flat_map_groups", function(key, values, *sides)):
                    yield key, result

        return self._grouped(stage, broadcasts)._watched(_checks.state_of_groups(function, _checks.several))

    def reduce_groups(
        self, function: Callable[[K, Iterator[V], Unpack[Sides]], Iterable[tuple[U, R]]], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[U, R]:
        """Like `map_groups`, but the function returns or yields any number of tuples of a new key and a value."""
        return self.flat_map_groups(function, *broadcasts).values().as_pairs()

    def sort_by_key(self) -> KeyedDataSet[K, V]:
        """Sorts all pairs by key, so that the output files are sorted when they are read in sequence."""
        return self.items().order_by(lambda pair: pair[0]).as_pairs()._marked(self._has_one_value_per_key)

    def _grouped(self, stage: Stage, sides: Sequence[Any]) -> KeyedDataSet[Any, Any]:
        return _Elements(self._job, self._job._add("group", self._plain(), form="groups"), self._origin)._pairs(
            stage, sides
        )

    def join(self, other: KeyedDataSet[K, W]) -> KeyedJoined[K, V, W]:
        """Matches each value with each value of `other` that has the same key.

        Call ``map`` or ``flat_map`` on the result.

        A key that is None, or a tuple that contains None, matches nothing. Pass the smaller data set as `other`.
        """
        return KeyedJoined(self._join(other, "inner"))

    def left_join(self, other: KeyedDataSet[K, W]) -> KeyedJoined[K, V, W | None]:
        """Like `join`, but a value without a match is kept once, with None."""
        return KeyedJoined(self._join(other, "left"))

    def full_join(self, other: KeyedDataSet[K, W]) -> KeyedJoined[K, V | None, W | None]:
        """Like `join`, but a value of either side without a match is kept once, with None."""
        return KeyedJoined(self._join(other, "full"))

    def semi_join(self, other: KeyedDataSet[K, W]) -> KeyedDataSet[K, V]:
        """Keeps the pairs whose key has a match in `other`, each once."""
        return self._join(other, "semi")

    def anti_join(self, other: KeyedDataSet[K, W]) -> KeyedDataSet[K, V]:
        """Keeps the pairs whose key has no match in `other`."""
        return self._join(other, "anti")

    def _join(self, other: Any, kind: str) -> KeyedDataSet[Any, Any]:
        """Pairs of `other` whose key has None stay out of the join, so they match nothing."""
        self._same(other, "a join")
        left = self._plain()
        right = other._call(
            lambda pairs: (pair for pair in pairs if not _keys.has_none(pair[0])), _values.pack_pair, "bytes"
        )
        node = self._job._add("join", left, right, form="pairs" if kind in ("semi", "anti") else "matches", kind=kind)
        joined: KeyedDataSet[Any, Any] = KeyedDataSet(self._job, node, self._origin.changed(other._origin))
        if kind == "full":
            return joined.union(other._pairs(lambda pairs: ((k, (None, v)) for k, v in pairs if _keys.has_none(k))))
        return joined

    def union(self, other: KeyedDataSet[K, V]) -> KeyedDataSet[K, V]:
        """Combines the pairs of two data sets, in no particular order."""
        return self._union(other)

    def iterate(
        self, limit: int, body: Callable[[KeyedDataSet[K, V], Iteration], KeyedDataSet[K, V]]
    ) -> KeyedDataSet[K, V]:
        """Applies a loop body repeatedly; see `DataSet.iterate`."""
        return self._iterate(limit, body)

    def broadcast_map(self) -> Broadcast[dict[K, V]]:
        """Makes all pairs available to later functions as a dict. The job fails if a key has several values."""
        return Broadcast(self._job._add("collect", self._plain()), _functions.DECODERS["pairs"]).then(as_dict)

    def collect(self) -> list[tuple[K, V]]:
        """Returns all pairs as tuples; see `DataSet.collect`."""
        return self.items().collect()

    def take(self, count: int) -> list[tuple[K, V]]:
        """Returns the first pairs as tuples; see `DataSet.take`."""
        return self.items().take(count)

    def to_pandas(self, columns: Sequence[str] = ("key", "value")) -> Any:
        """Returns all pairs as a ``pandas.DataFrame`` with two columns; see `DataSet.collect`."""
        return self.items().to_pandas(columns)

    def write_text(self, output: Output = None, **options: Unpack[WriteOptions]) -> Any:
        """Writes each pair as a line of key, tab and value; see `DataSet.write_text`."""
        return self._job._finish(self._sink("text", _text.pair_line), output, options)

    def save(self, name: str, key: Any = None, value: Any = None, **options: Unpack[WriteOptions]) -> Any:
        """Replaces a named data set with these pairs when the job succeeds. Each key must occur once.

        By default, keys are strings and values are stored as JSON, in which a tuple is an array.

        Args:
            key: The type of the keys, as for `DataSet.write_parquet`, or ``"json"`` for any key.
            value: The type of the values. Give it if Java jobs will read the data set.
        """
        return self._save(name, key, value, False, options)

    def append(self, name: str, key: Any = None, value: Any = None, **options: Unpack[WriteOptions]) -> Any:
        """Like `save`, but adds to the data set and replaces only the values of these keys. It keeps its types."""
        return self._save(name, key, value, True, options)

    def _save(self, name: str, key: Any, value: Any, appends: bool, options: Mapping[str, Any]) -> Any:
        key, value = _columns.declared(key), _columns.declared(value)
        schemas = {
            f"{part}_schema": kind and _columns.schema_of(kind) for part, kind in (("key", key), ("value", value))
        }
        objects = self._call(iter, _tables.saver(key, value), "bytes")
        return self._job._finish(
            lambda _: self._job._add("save", objects, name=name, append=appends, **schemas), NotImplemented, options
        )


class _Matches:
    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            raise AttributeError(
                f"the matches of a join have no method {name}: first call map(lambda left, right: ...)"
            )


class KeyedJoined(_Matches, Generic[K, V, W]):
    """The matches of a join of pairs. A function receives the two values of a match, and its results keep the key."""

    def __init__(self, matches: KeyedDataSet[K, Any]) -> None:
        self._matches = matches

    def map(self, function: Callable[[V, W, Unpack[Sides]], R], *broadcasts: Unpack[Sides]) -> KeyedDataSet[K, R]:
        """Transforms each match into the value ``function(left, right)``."""
        check(_functions.check_for_pairs(function, "a join", "left, right: ..."))
        return self._matches.map_values(
            lambda match, *sides: function(match[0], match[1], *sides), *broadcasts
        )._joined()

    def flat_map(
        self, function: Callable[[V, W, Unpack[Sides]], Iterable[R]], *broadcasts: Unpack[Sides]
    ) -> KeyedDataSet[K, R]:
        """Transforms each match into the values that ``function(left, right)`` returns or yields."""
        check(_functions.check_for_pairs(function, "a join", "left, right: ..."))

        def stage(matches: Iterator[tuple], *sides: Any) -> Iterator[tuple]:
            for key, match in matches:
                for result in _functions.several("flat_map", function(match[0], match[1], *sides)):
                    yield key, result

        return (
            self._matches._pairs(stage, broadcasts)
            ._watched(_checks.state(function, lambda match: tuple(match[1]), _checks.several))
            ._joined()
        )


class Joined(_Matches, Generic[T, U]):
    """The matches of a join of records. A function receives the two records of a match."""

    def __init__(self, matches: KeyedJoined[Any, T, U]) -> None:
        self._matches = matches

    def map(self, function: Callable[[T, U, Unpack[Sides]], R], *broadcasts: Unpack[Sides]) -> DataSet[R]:
        """Transforms each match into the record ``function(left, right)``."""
        return self._matches.map(function, *broadcasts).values()

    def flat_map(
        self, function: Callable[[T, U, Unpack[Sides]], Iterable[R]], *broadcasts: Unpack[Sides]
    ) -> DataSet[R]:
        """Transforms each match into the records that ``function(left, right)`` returns or yields."""
        return self._matches.flat_map(function, *broadcasts).values()


def names_of(names: Iterable[T]) -> list[T]:
    return [names] if isinstance(names, str) else list(names)  # type: ignore[list-item]
