"""The API with which a script describes its job. It records a plan for the engine and the functions for the tasks."""

from __future__ import annotations

import functools
import hashlib
import os
import sys
import types
from typing import Any, Callable, Generic, Iterable, Iterator, Mapping, Sequence, TypeVar, overload

from . import _aggregates, _checks, _columns, _functions, _values, _variables
from ._aggregates import Aggregates
from ._errors import DefinitionError
from ._functions import Function, Stage, as_dict, check, check_condition

T = TypeVar("T")
R = TypeVar("R")
K = TypeVar("K")
V = TypeVar("V")
W = TypeVar("W")
U = TypeVar("U")
E = TypeVar("E", bound="_Elements")

_PACKAGE = os.path.dirname(__file__)
_REQUIRED: Any = object()


class JobBuilder:
    """The argument of a job's ``define`` function. It provides the arguments, sources and counters.

    ``define`` runs once when the job is submitted and again in each task, so no function is ever pickled. It must describe
    the same job each time: it may depend only on `arg` and on shipped files.

    A read method without names reads the unnamed inputs. With names, it reads the inputs that are given as ``NAME=PATH``.
    """

    def __init__(self, arguments: Mapping[str, str]) -> None:
        self._arguments = dict(arguments)
        self._known_arguments: set[str] = set()
        self._nodes: list[dict[str, Any]] = []
        self._functions: dict[int, Function] = {}
        self._cells: list[tuple] = []
        self._watches: dict[int, Callable] = {}
        self._counters: dict[str, Counter] = {}
        self._options: dict[str, bool] = {}
        self._is_defined = False

    @overload
    def arg(self, name: str) -> str: ...

    @overload
    def arg(self, name: str, default: None) -> str | None: ...  # type: ignore

    @overload
    def arg(self, name: str, default: T) -> T: ...

    def arg(self, name: str, default: Any = _REQUIRED) -> Any:
        """Returns the value of ``--arg NAME=VALUE``. If the default is an int, float or bool, the value is converted.

        A job is refused if it is given an argument that ``define`` does not read.

        Raises:
            DefinitionError: If the argument is missing and has no default, or cannot be converted.
        """
        self._known_arguments.add(name)
        if name not in self._arguments:
            if default is _REQUIRED:
                raise DefinitionError(f"argument '{name}' is missing: give --arg {name}=VALUE")
            return default
        text = self._arguments[name]
        try:
            if type(default) is bool:
                return {"true": True, "false": False}[text.lower()]
            return type(default)(text) if type(default) in (int, float) else text
        except (KeyError, ValueError):
            raise DefinitionError(f"argument '{name}' is '{text}', but must be of type {type(default).__name__}") from None

    def read_text(self, *inputs: str) -> DataSet[str]:
        """Reads lines without their LF or CRLF. Bytes that are not UTF-8 become surrogate escapes, as in PEP 383."""
        return DataSet(self, self._add("read", format="text", names=inputs))

    def read_documents(self, *inputs: str) -> DataSet[tuple[str, str]]:
        """Reads each file as one record of its name and its text. Each file must fit in memory."""
        return DataSet[list](self, self._add("read", format="documents", names=inputs)).map(lambda file: (file[0], file[1]))

    def read_csv(
        self,
        *inputs: str,
        separator: str = ",",
        columns: Sequence[str] = (),
        encoding: str = "UTF-8",
        backslash_escapes: bool = False,
    ) -> DataSet[dict[str, Any]]:
        """Reads each row of CSV files as a dict of strings.

        Args:
            columns: The names of the columns, for files without a header.
            encoding: UTF-8, or an encoding with one byte for each character.
            backslash_escapes: Whether a backslash escapes a quote, as in the files of Spark.
        """
        return self._read_rows(
            "csv", inputs, separator=separator, columns=_names(columns), encoding=encoding,
            backslash_escapes=backslash_escapes,
        )

    def read_json(self, *inputs: str) -> DataSet[dict[str, Any]]:
        """Reads files with one JSON object on each line."""
        return self._read_rows("json", inputs)

    def read_parquet(self, *inputs: str) -> DataSet[dict[str, Any]]:
        """Reads each row of Parquet files as a dict. Decimals, dates and times are strings, and bytes are Base64."""
        return self._read_rows("parquet", inputs)

    def read_avro(self, *inputs: str) -> DataSet[dict[str, Any]]:
        """Reads each row of Avro files as a dict, like `read_parquet`."""
        return self._read_rows("avro", inputs)

    def read_table(self, *inputs: str) -> DataSet[dict[str, Any]]:
        """Reads CSV, JSON lines, Parquet and Avro, and recognizes the format of each file."""
        return self._read_rows("table", inputs)

    def _read_rows(self, kind: str, inputs: Sequence[str], **options: Any) -> DataSet[dict[str, Any]]:
        rows = self._add("read", format=kind, names=inputs, **options)
        return DataSet(self, self._call(rows, Function(iter, "records", _values.pack, has_tags=False)))

    def load(self, name: str, keys: Iterable[Any] | None = None) -> KeyedDataSet[Any, Any]:
        """Reads a named data set. A Java record becomes a dict.

        Args:
            keys: The keys to read, or None for all. The job fails if one of them is missing.
        """
        selected = None if keys is None else [_values.pack_key(key) for key in _names(keys)]
        objects = self._add("load", name=name, keys=selected)
        return KeyedDataSet(self, self._call(objects, Function(iter, "pairs", _values.pack_pair, has_tags=False), True))

    def of(self, records: Iterable[T]) -> DataSet[T]:
        """Creates a data set from a few records. They are part of the job's plan, which may have about 1 MB."""
        return DataSet(self, self._add("of", records=[_values.pack(record) for record in records]))

    def counter(self, name: str) -> Counter:
        """Returns the counter with a name of 1 to 100 characters. A job may have 100 counters."""
        if name not in self._counters:
            self._counters[name] = Counter(self, name, self._add("counter", name=name))
        return self._counters[name]

    def non_deterministic(self) -> JobBuilder:
        """Declares that functions may give other results when they run again, as with random numbers or web requests.

        Tasks then do not check that the function of ``reduce`` is associative, or that functions remember no records.
        """
        self._options["non_deterministic"] = True
        return self

    def in_memory(self) -> JobBuilder:
        """Asks workers to keep intermediate data in memory while they have room. This does not change the result."""
        self._options["in_memory"] = True
        return self

    def _add(self, op: str, *inputs: int, **members: Any) -> int:
        if self._is_defined:
            raise DefinitionError("a function calls an operator or job.counter: call these only in define itself")
        frame = sys._getframe(1)
        method = op
        while frame.f_back is not None and os.path.dirname(frame.f_code.co_filename) == _PACKAGE:
            method, frame = frame.f_code.co_name, frame.f_back
        line = f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"
        self._nodes.append({"op": op, "inputs": list(inputs), **members, "method": method, "line": line})
        return len(self._nodes) - 1

    def _call(self, source: int, function: Function, gives_pairs: bool = False) -> int:
        node = self._add("call", source, pairs=gives_pairs, side_inputs=[side for side, _ in function.side_inputs])
        self._functions[node] = function
        self._cells += [(node, *cell) for cell in _variables.cells(function.stage)]
        return node

    def _check_cells(self) -> None:
        """Refuses a variable that was assigned after a function captured it, such as the variable of a for loop."""
        for node, name, cell, value in self._cells:
            if _variables.is_assigned(cell, value):
                raise DefinitionError(
                    f"the function at {self._nodes[node]['line']} uses the variable '{name}', which define assigns again: "
                    f"functions run later and see only its last value, so bind it, as in lambda record, {name}={name}: ..."
                )

    def _install_watches(self, samples: dict) -> None:
        for node, watch in () if self._options.get("non_deterministic") else self._watches.items():
            context = _checks.Context(_checks.call_of(self._nodes[node]), self._counters.values(), samples)
            self._functions[node] = self._functions[node]._replace(watch=functools.partial(watch, context))

    def _checksums(self, root: str) -> dict[str, str]:
        stages = (function.stage for function in self._functions.values())
        return _variables.checksums((stage for stage in stages if isinstance(stage, types.FunctionType)), root)

    def _digest(self) -> str:
        """Hashes the plan. Line numbers are left out, because Python versions disagree about them."""
        nodes = [{name: value for name, value in node.items() if name != "line"} for node in self._nodes]
        return hashlib.sha256(_values.dumps([nodes, self._options])).hexdigest()[:16]


def build(define: Callable[[JobBuilder], object], arguments: Mapping[str, str]) -> JobBuilder:
    """Calls a definition, and checks that it has read all arguments."""
    job = JobBuilder(arguments)
    define(job)
    job._is_defined = True
    job._check_cells()
    unknown = sorted(set(arguments) - job._known_arguments)
    if unknown:
        takes = ", ".join(f"'{name}'" for name in sorted(job._known_arguments)) or "none"
        raise DefinitionError(f"unknown job argument '{unknown[0]}': the job takes {takes}")
    if not any(node["op"] in ("write", "save", "discard") for node in job._nodes):
        raise DefinitionError("the job has no output: call write_text(), another write method, save() or discard()")
    _checks.check_order(job._nodes)
    return job


class Broadcast(Generic[T]):
    """A small value that the job computes, and that later functions can read. It may have 64 MiB.

    Pass it after a function, which then receives the value as a further argument::

        stop_words = job.read_text("stop").broadcast_list()
        words.filter(lambda word, stop: word not in stop, stop_words)
    """

    def __init__(self, node: int, convert: Callable[[Any], T]) -> None:
        self._node = node
        self._convert = convert

    def then(self, function: Callable[[T], R]) -> Broadcast[R]:
        """Returns a broadcast variable whose value is computed from this one once in each task, as in ``broadcast_list().then(set)``."""
        return Broadcast(self._node, lambda value: function(self._convert(value)))

    def __bool__(self) -> bool:
        raise DefinitionError("a broadcast variable has no value here: pass it after the function, as in map(function, broadcast)")


class Counter:
    """A sum over all tasks that the job reports. Each task is counted once, however many attempts it needs."""

    def __init__(self, job: JobBuilder, name: str, node: int) -> None:
        self._job = job
        self._name = name
        self._node = node
        self._count = 0

    def add(self, amount: int = 1) -> None:
        """Adds to the counter. Call this in a function of the job, in the thread that called the function."""
        if not self._job._is_defined:
            raise DefinitionError(f"counter '{self._name}' can be added to only in a function, and not in define itself")
        if not isinstance(amount, int):
            raise TypeError(f"counter '{self._name}' takes integers, not {_values.describe(amount)}")
        self._count += amount


class Iteration:
    """Controls a loop from within its body; see `DataSet.iterate`."""

    def __init__(self, job: JobBuilder) -> None:
        self._job = job

    def number(self) -> Broadcast[int]:
        """Returns the number of the current iteration, starting at 1."""
        return Broadcast(self._job._add("iteration"), int)

    def allow_unconverged(self) -> Iteration:
        """Accepts the result of the last iteration even if no condition of `until` holds."""
        self._job._add("allow_unconverged")
        return self

    def until(self, value: Counter | Broadcast[Any], condition: Callable[[Any], object]) -> None:
        """Ends the loop after the first iteration in which a condition holds. The job fails if the loop reaches its limit first.

        Args:
            value: A broadcast variable, or a counter, which then holds the count of this iteration only.
        """
        if not isinstance(value, (Counter, Broadcast)):
            raise DefinitionError("until takes a counter, or the result of broadcast_list or broadcast_map")
        convert: Callable[[Any], Any] = int
        if isinstance(value, Broadcast):
            convert = value._convert
        node = self._job._add("until", side_inputs=[value._node])
        self._job._functions[node] = Function(lambda values: (bool(condition(convert(v))) for v in values), "records", bool)


class _Elements:
    """What records and pairs have in common."""

    _FORM = "records"

    def __init__(self, job: JobBuilder, node: int) -> None:
        self._job = job
        self._node = node

    def _watched(self: E, watch: Callable) -> E:
        self._job._watches[self._node] = watch
        return self

    def _call(self, stage: Stage, pack: Callable[[Any], Any], sides: Sequence[Any] = (), gives_pairs: bool = False) -> int:
        for side in sides:
            if not isinstance(side, Broadcast):
                raise DefinitionError(
                    f"{_values.describe(side)} follows a function, but is no broadcast variable: use broadcast_list() or broadcast_map() for a"
                    " data set, and a closure for any other value"
                )
        function = Function(stage, self._FORM, pack, tuple((side._node, side._convert) for side in sides))
        return self._job._call(self._node, function, gives_pairs)

    def _records(self, stage: Stage, sides: Sequence[Any] = ()) -> DataSet[Any]:
        return DataSet(self._job, self._call(stage, _values.pack, sides))

    def _pairs(self, stage: Stage, sides: Sequence[Any] = ()) -> KeyedDataSet[Any, Any]:
        return KeyedDataSet(self._job, self._call(stage, _values.pack_pair, sides, True))

    def _same(self, other: Any, method: str) -> int:
        if type(other) is not type(self) or other._job is not self._job:
            raise DefinitionError(f"{method} needs a {type(self).__name__} of this job, not a {type(other).__name__}")
        return other._node

    def _iterate(self, limit: int, body: Callable[[Any, Iteration], Any]) -> Any:
        if type(limit) is not int:
            raise DefinitionError(f"the limit of iterate must be an int, not {_values.describe(limit)}")
        current = type(self)(self._job, self._job._add("iterate", self._node, limit=limit))
        result = self._same(body(current, Iteration(self._job)), "the result of the body of iterate")
        return type(self)(self._job, self._job._add("end", result))

    def _write(self, kind: str, convert: Callable[[Any], Any], output: str | None, **options: Any) -> None:
        self._job._add("write", self._call(iter, convert), format=kind, output=output, **options)

    def discard(self) -> None:
        """Computes the data set and writes nothing. Use it for a job that is run for its counters or side effects."""
        self._job._add("discard", self._node)

    def __iter__(self) -> Iterator[Any]:
        raise DefinitionError("a data set only describes records, and has none here: use an operator such as map or broadcast_list")


class DataSet(_Elements, Generic[T]):
    """A distributed collection of records. Each operator returns a new data set, and nothing is read until the job runs.

    A record is a str, int, float, bool, None, bytes, or a list, tuple or dict of these. A dict has strings as keys. Other
    values can pass from one function to the next, but fail the job when they reach a shuffle.

    A function can be followed by broadcast variables, whose values it receives as further arguments.
    """

    def map(self, function: Callable[..., R], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each record into one record."""
        check(function)
        result = self._records(lambda records, *sides: (function(record, *sides) for record in records), broadcasts)
        return result._watched(_checks.state(function))

    def flat_map(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each record into any number of records, which the function returns or yields."""
        result = self._records(_functions.flat_map(check(function)), broadcasts)
        return result._watched(_checks.state(function, outcome=_checks.several))

    def filter(self, condition: Callable[..., object], *broadcasts: Broadcast[Any]) -> DataSet[T]:
        """Keeps the records that satisfy a condition."""
        check_condition(condition)
        result = self._records(lambda records, *sides: (r for r in records if condition(r, *sides)), broadcasts)
        return result._watched(_checks.state(condition, outcome=bool))

    def map_partitions(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Passes an iterator over the records of each task to a function, which returns or yields the output records.

        Use it to load a model or open a connection once for each task. The result must not depend on how the records are
        divided among tasks. A task without records may not call the function.
        """
        check(function)

        def stage(records: Iterator[Any], *sides: Any) -> Iterator[Any]:
            yield from _functions.several("map_partitions", function(records, *sides))
            for _ in records:  # Earlier functions may count their records.
                pass

        return self._records(stage, broadcasts)

    def key_by(self, key: Callable[..., K], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, T]:
        """Gives each record a key, and keeps the record as the value."""
        check(key)
        return self._pairs(lambda records, *sides: ((key(r, *sides), r) for r in records), broadcasts)._watched(_checks.state(key))

    def as_pairs(self: DataSet[tuple[K, V]]) -> KeyedDataSet[K, V]:
        """Takes each record, which must be a tuple of two elements, as a key and a value."""
        return self._pairs(lambda records: (r if type(r) is tuple and len(r) == 2 else _functions.as_pair(r) for r in records))

    def flat_map_to_pairs(self, function: Callable[..., Iterable[tuple[K, V]]], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, V]:
        """Transforms each record into any number of tuples of a key and a value, which the function returns or yields."""
        return self.flat_map(function, *broadcasts).as_pairs()

    def count(self) -> DataSet[int]:
        """Counts all records. The result is one number, even if there are no records."""
        return self.aggregate(lambda all: all.count()).map(lambda row: row[0])

    def aggregate(self, aggregates: Callable[[Aggregates[T]], Aggregates[T]]) -> DataSet[tuple]:
        """Computes aggregates of all records, as in ``lambda all: all.count().max(len)``.

        The result is one tuple with an element for each aggregate, even if there are no records.
        """
        return self.key_by(lambda record: ())._aggregate(aggregates, True)

    def sample(self, fraction: float, seed: int) -> DataSet[T]:
        """Keeps a random sample that is the same in every run. Each record is an independent draw, even if records are equal.

        After a function, a grouping or a join, the sample needs a shuffle and has no order. Take it before you sort.

        Args:
            fraction: The probability that a record is kept, from 0 to 1.
            seed: An int of 64 bits. Another seed gives an independent sample.
        """
        if type(fraction) not in (int, float) or not 0 <= fraction <= 1 or type(seed) is not int or seed.bit_length() > 63:
            raise DefinitionError(f"sample({fraction!r}, {seed!r}) needs a fraction from 0 to 1, and an int of 64 bits as its seed")
        return DataSet(self._job, self._job._add("sample", self._node, fraction=fraction, seed=seed))

    def join(self, other: DataSet[U], key: Callable[[T], Any], other_key: Callable[[U], Any]) -> Joined[T, U]:
        """Matches each record with each record of `other` that has the same key; see `KeyedDataSet.join`."""
        return Joined(self.key_by(key).join(self._keyed(other, other_key)))

    def left_join(self, other: DataSet[U], key: Callable[[T], Any], other_key: Callable[[U], Any]) -> Joined[T, U | None]:
        """Like `join`, but a record without a match is kept once, with None."""
        return Joined(self.key_by(key).left_join(self._keyed(other, other_key)))

    def full_join(self, other: DataSet[U], key: Callable[[T], Any], other_key: Callable[[U], Any]) -> Joined[T | None, U | None]:
        """Like `join`, but a record of either side without a match is kept once, with None."""
        return Joined(self.key_by(key).full_join(self._keyed(other, other_key)))

    def semi_join(self, other: DataSet[U], key: Callable[[T], Any], other_key: Callable[[U], Any]) -> DataSet[T]:
        """Keeps the records that have a match in `other`, each once."""
        return self.key_by(key).semi_join(self._keyed(other, other_key)).values()

    def anti_join(self, other: DataSet[U], key: Callable[[T], Any], other_key: Callable[[U], Any]) -> DataSet[T]:
        """Keeps the records that have no match in `other`."""
        return self.key_by(key).anti_join(self._keyed(other, other_key)).values()

    def _keyed(self, other: DataSet[U], key: Callable[[U], Any]) -> KeyedDataSet[Any, U]:
        self._same(other, "a join")
        return other.key_by(key)

    def count_by_value(self) -> KeyedDataSet[T, int]:
        """Counts the occurrences of each distinct record. The records must be valid keys."""
        return KeyedDataSet(self._job, self._job._add("count", self._call(iter, _values.pack_key)))._marked()

    def distinct(self) -> DataSet[T]:
        """Removes duplicates. The records must be valid keys."""
        return self.count_by_value().keys()

    def union(self, other: DataSet[T]) -> DataSet[T]:
        """Combines the records of two data sets, in no particular order."""
        return DataSet(self._job, self._job._add("union", self._node, self._same(other, "union")))

    def order_by(self, key: Callable[[T], Any], reverse: bool = False, limit: int | None = None) -> DataSet[T]:
        """Sorts all records, so that the output files are sorted when they are read in sequence.

        Args:
            key: Computes a valid key, such as a tuple, for a record.
            limit: The number of records to keep from the start. Up to 100,000 are found without a full sort.
        """
        return DataSet(self._job, self._job._add("sort", self.key_by(key)._node, descending=bool(reverse), limit=limit))

    def limit(self, count: int) -> DataSet[T]:
        """Keeps the first records. The whole input is read in any case."""
        return DataSet(self._job, self._job._add("limit", self._node, count=count))

    def iterate(self, limit: int, body: Callable[[DataSet[T], Iteration], DataSet[T]]) -> DataSet[T]:
        """Applies a loop body up to `limit` times, each time to the result of the previous iteration.

        The body only describes an iteration, so it is called once. `Iteration.until` ends the loop earlier. Loops cannot be nested.
        """
        return self._iterate(limit, body)

    def broadcast_list(self) -> Broadcast[list[T]]:
        """Makes all records available to later functions as a list."""
        return Broadcast(self._job._add("collect", self._node), list)

    def write_text(self, output: str | None = None) -> None:
        """Writes each record as one line. The elements of a tuple or list are separated by tabs, and None is empty.

        Args:
            output: The name of a subdirectory of the job's output. A job with several outputs must name each.
        """
        self._write("text", _values.line, output)

    def write_json(self, output: str | None = None) -> None:
        """Writes each record as one line of JSON. A tuple becomes an array."""
        self._write("json", _values.export, output)

    def write_csv(
        self, columns: Mapping[str, Any], output: str | None = None, separator: str = ",", partition_by: Sequence[str] = ()
    ) -> None:
        """Writes CSV files with a header; see `write_parquet`."""
        self._write_table("csv", columns, output, partition_by, separator=separator)

    def write_parquet(self, columns: Mapping[str, Any], output: str | None = None, partition_by: Sequence[str] = ()) -> None:
        """Writes Parquet files. A record is a dict or named tuple with exactly these columns, or a tuple in their order.

        Args:
            columns: The type of each column, such as ``{"word": str, "count": int}``. A type is str, int, float, bool,
                bytes, Decimal, date, datetime, a list of one type, a dict of types, or the text of a Jangada schema. Any
                column may be None. Parquet and Avro need the size of a decimal, as in ``"decimal(18,2)"``.
            partition_by: Columns whose values become directories such as ``country=BR``.
        """
        self._write_table("parquet", columns, output, partition_by)

    def write_avro(self, columns: Mapping[str, Any], output: str | None = None, partition_by: Sequence[str] = ()) -> None:
        """Writes Avro files; see `write_parquet`."""
        self._write_table("avro", columns, output, partition_by)

    def _write_table(
        self, kind: str, columns: Mapping[str, Any], output: str | None, partition_by: Sequence[str], **options: Any
    ) -> None:
        if not isinstance(columns, Mapping) or not columns:
            raise DefinitionError(f'write_{kind} needs the type of each column, such as {{"word": str, "count": int}}')
        schema = _columns.record_schema(columns, "optional({})")
        decimals = []
        for name, column in columns.items():
            sizes = set(_columns.DECIMAL.findall(f"({_columns.schema_of(column)})"))
            if len(sizes) > 1 or (("", "") in sizes and kind != "csv" and name not in _names(partition_by)):
                raise DefinitionError(
                    f'the decimals in the column {name!r} need one size: give their type as "decimal(18,2)",'
                    " which has 18 digits, of which 2 follow the point"
                )
            decimals += [[name, int(precision), int(scale)] for precision, scale in sizes if precision]
        options.update(schema=_columns.DECIMAL.sub("decimal", schema), partition_by=_names(partition_by), decimals=decimals)
        self._write(kind, lambda record: _columns.typed(record, columns), output, **options)


class KeyedDataSet(_Elements, Generic[K, V]):
    """A distributed collection of pairs of a key and a value. A key can occur any number of times.

    A key is a str, int, float, bool, None, or a tuple of these. Numbers are compared by value: 1.0 is the key 1, and comes
    back from a shuffle as 1. True is not the key 1. The values of a key stay in input order.

    None works like NULL in SQL. All pairs with the key None form one group, but match nothing in a join. `sum`, `average`,
    `min` and `max` skip values that are None, and give None for a key that has no others.
    """

    _FORM = "pairs"
    _has_one_value_per_key = False

    def _marked(self, has_one_value_per_key: bool = True) -> KeyedDataSet[Any, Any]:
        self._has_one_value_per_key = has_one_value_per_key
        return self

    def _require_several_values(self, method: str, remedy: str) -> None:
        """In Spark these methods look at all pairs together. Here they would do nothing, so the user expects that."""
        if self._has_one_value_per_key:
            raise DefinitionError(
                f"{method} works on each key separately, but each key has only one value here: to look at all pairs"
                f" together, use {remedy}"
            )

    def map_values(self, function: Callable[..., W], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, W]:
        """Transforms the value of each pair."""
        check(function)
        result = self._pairs(lambda pairs, *sides: ((k, function(v, *sides)) for k, v in pairs), broadcasts)
        return result._watched(_checks.state(function, lambda pair: (pair[1],)))._marked(self._has_one_value_per_key)

    def filter(self, condition: Callable[..., object], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, V]:
        """Keeps the pairs for which ``condition(key, value)`` holds."""
        check_condition(condition)
        result = self._pairs(lambda pairs, *sides: ((k, v) for k, v in pairs if condition(k, v, *sides)), broadcasts)
        return result._watched(_checks.state(condition, tuple, outcome=bool))._marked(self._has_one_value_per_key)

    def map(self, function: Callable[..., R], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each pair into the record ``function(key, value)``."""
        check(function)
        result = self._records(lambda pairs, *sides: (function(k, v, *sides) for k, v in pairs), broadcasts)
        return result._watched(_checks.state(function, tuple))

    def flat_map(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each pair into the records that ``function(key, value)`` returns or yields."""
        check(function)
        result = self._records(_functions.flat_map(lambda pair, *sides: function(*pair, *sides)), broadcasts)
        return result._watched(_checks.state(function, tuple, outcome=_checks.several))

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
        """Adds the values of each key, which must be ints of 64 bits or floats.

        Floats are added exactly and rounded once, so the result does not depend on their order.
        """
        return KeyedDataSet(self._job, self._job._add("sum", self._node))._marked()

    def min(self) -> KeyedDataSet[K, V]:
        """Finds the smallest value of each key."""
        self._require_several_values("min", "items().order_by(lambda pair: pair[1], limit=1)")
        return self._reduce(lambda first, second: _aggregates.merge("min", first, second))

    def max(self) -> KeyedDataSet[K, V]:
        """Finds the largest value of each key."""
        self._require_several_values("max", "items().order_by(lambda pair: pair[1], reverse=True, limit=1)")
        return self._reduce(lambda first, second: _aggregates.merge("max", first, second))

    def average(self) -> KeyedDataSet[K, float]:
        """Computes the mean of the values of each key, which must be ints or floats."""
        totals = self.map_values(lambda value: _aggregates.start("average", value))
        merged = totals._reduce(lambda first, second: _aggregates.merge("average", first, second))
        return merged.map_values(lambda total: _aggregates.finish("average", total))

    def aggregate(self, aggregates: Callable[[Aggregates[V]], Aggregates[V]]) -> DataSet[tuple]:
        """Computes aggregates of the values of each key, as in ``lambda all: all.count().max(len)``, like GROUP BY in SQL.

        Each result is a tuple of the key and then the aggregates. A key that is a tuple is spread over several elements.
        """
        return self._aggregate(aggregates, False)

    def _aggregate(self, aggregates: Any, is_total: bool) -> DataSet[tuple]:
        kinds, functions = _aggregates.listed(aggregates)

        def merge(first: list, second: list) -> list:
            return [_aggregates.merge(*each) for each in zip(kinds, first, second)]

        def finish(key: Any, totals: list) -> tuple:
            return (*(key if type(key) is tuple else (key,)), *[_aggregates.finish(*each) for each in zip(kinds, totals)])

        starts = self.map_values(lambda value: [_aggregates.start(kind, f(value)) for kind, f in zip(kinds, functions)])
        starts._watched(_checks.state(lambda value: [f(value) for f in functions], lambda pair: (pair[1],)))
        partial = starts._pairs(_functions.merge_early(merge))
        if is_total:
            partial = partial.union(self._job.of([((), [None] * len(kinds))]).as_pairs())
        return partial._grouped(_functions.merge_groups(merge), ()).map(finish)

    def reduce(self, merge: Callable[[V, V], V]) -> KeyedDataSet[K, V]:
        """Merges the values of each key into one. `merge` must be associative, because it also runs before the shuffle."""
        partial = self._pairs(_functions.merge_early(check(merge)))._watched(_checks.merge_of_pairs(merge))
        return partial._grouped(_functions.merge_groups(merge), ())._watched(_checks.merge_of_groups(merge))._marked()

    def _reduce(self, merge: Callable[[V, V], V]) -> KeyedDataSet[K, V]:
        """Like `reduce`, for a function that needs no check."""
        return self._pairs(_functions.merge_early(merge))._grouped(_functions.merge_groups(merge), ())._marked()

    def map_groups(self, function: Callable[..., R], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, R]:
        """Computes ``function(key, values)`` for each key. This is the reduce function of classic MapReduce.

        The values are an iterator, so they need not fit in memory. They can be read once, during the call.
        """
        check(function)
        result = self._grouped(lambda groups, *sides: ((k, function(k, v, *sides)) for k, v in groups), broadcasts)
        return result._watched(_checks.state_of_groups(function))._marked()

    def flat_map_groups(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, R]:
        """Like `map_groups`, but the function returns or yields any number of values for the key."""
        check(function)

        def stage(groups: Iterator[tuple], *sides: Any) -> Iterator[tuple]:
            for key, values in groups:
                for result in _functions.several("flat_map_groups", function(key, values, *sides)):
                    yield key, result

        return self._grouped(stage, broadcasts)._watched(_checks.state_of_groups(function, _checks.several))

    def reduce_groups(self, function: Callable[..., Iterable[tuple[U, R]]], *broadcasts: Broadcast[Any]) -> KeyedDataSet[U, R]:
        """Like `map_groups`, but the function returns or yields any number of tuples of a new key and a value."""
        return self.flat_map_groups(function, *broadcasts).values().as_pairs()

    def sort_by_key(self) -> KeyedDataSet[K, V]:
        """Sorts all pairs by key, so that the output files are sorted when they are read in sequence."""
        return self.items().order_by(lambda pair: pair[0]).as_pairs()

    def _grouped(self, stage: Stage, sides: Sequence[Any]) -> KeyedDataSet[Any, Any]:
        return _Groups(self._job, self._job._add("group", self._node))._pairs(stage, sides)

    def join(self, other: KeyedDataSet[K, W]) -> KeyedJoined[K, V, W]:
        """Matches each value with each value of `other` that has the same key. Call ``map`` or ``flat_map`` on the result.

        A key that is None, or a tuple that contains None, matches nothing. Pass the smaller data set as `other`. Its
        values for one key must fit into 64 MiB.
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
        return KeyedDataSet(self._job, self._job._add("join", self._node, self._same(other, "a join"), kind=kind))

    def union(self, other: KeyedDataSet[K, V]) -> KeyedDataSet[K, V]:
        """Combines the pairs of two data sets, in no particular order."""
        return KeyedDataSet(self._job, self._job._add("union", self._node, self._same(other, "union")))

    def iterate(self, limit: int, body: Callable[[KeyedDataSet[K, V], Iteration], KeyedDataSet[K, V]]) -> KeyedDataSet[K, V]:
        """Applies a loop body repeatedly; see `DataSet.iterate`."""
        return self._iterate(limit, body)

    def broadcast_map(self) -> Broadcast[dict[K, V]]:
        """Makes all pairs available to later functions as a dict. The job fails if a key has several values."""
        return Broadcast(self._job._add("collect", self._node), as_dict)

    def write_text(self, output: str | None = None) -> None:
        """Writes each pair as a line of key, tab and value; see `DataSet.write_text`."""
        self._write("text", _values.pair_line, output)

    def write_json(self, output: str | None = None) -> None:
        """Writes each pair as a line with a JSON array of the key and the value."""
        self._write("json", _values.export, output)

    def save(self, name: str, key: Any = None, value: Any = None) -> None:
        """Replaces a named data set with these pairs when the job succeeds. Each key must occur once.

        By default, keys are strings and values are stored as JSON, in which a tuple is an array.

        Args:
            key: The type of the keys, as for `DataSet.write_parquet`, or ``"json"`` for any key.
            value: The type of the values. Give it if Java jobs will read the data set.
        """
        self._save(name, key, value, False)

    def append(self, name: str, key: Any = None, value: Any = None) -> None:
        """Like `save`, but adds to the data set and replaces only the values of these keys. It keeps its types."""
        self._save(name, key, value, True)

    def _save(self, name: str, key: Any, value: Any, appends: bool) -> None:
        def convert(pair: tuple) -> list:
            return [_values.pack_key(pair[0]), _values.export(pair[1]) if value is None else _columns.typed(pair[1], value)]

        schemas = {f"{part}_schema": kind and _columns.schema_of(kind) for part, kind in (("key", key), ("value", value))}
        self._job._add("save", self._call(iter, convert, gives_pairs=True), name=name, append=appends, **schemas)


class KeyedJoined(Generic[K, V, W]):
    """The matches of a join of pairs. A function receives the two values of a match, and its results keep the key."""

    def __init__(self, matches: KeyedDataSet[K, Any]) -> None:
        self._matches = matches

    def map(self, function: Callable[..., R], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, R]:
        """Transforms each match into the value ``function(left, right)``."""
        check(function)
        return self._matches.map_values(lambda match, *sides: function(*match, *sides), *broadcasts)

    def flat_map(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> KeyedDataSet[K, R]:
        """Transforms each match into the values that ``function(left, right)`` returns or yields."""
        check(function)

        def stage(matches: Iterator[tuple], *sides: Any) -> Iterator[tuple]:
            for key, match in matches:
                for result in _functions.several("flat_map", function(*match, *sides)):
                    yield key, result

        return self._matches._pairs(stage, broadcasts)._watched(_checks.state(function, lambda match: tuple(match[1]), _checks.several))


class Joined(Generic[T, U]):
    """The matches of a join of records. A function receives the two records of a match."""

    def __init__(self, matches: KeyedJoined[Any, T, U]) -> None:
        self._matches = matches

    def map(self, function: Callable[..., R], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each match into the record ``function(left, right)``."""
        return self._matches.map(function, *broadcasts).values()

    def flat_map(self, function: Callable[..., Iterable[R]], *broadcasts: Broadcast[Any]) -> DataSet[R]:
        """Transforms each match into the records that ``function(left, right)`` returns or yields."""
        return self._matches.flat_map(function, *broadcasts).values()


class _Groups(_Elements):
    _FORM = "groups"


def _names(names: Iterable[T]) -> list[T]:
    return [names] if isinstance(names, str) else list(names)  # type: ignore[list-item]
