"""The sources of a job, and the function that builds a job from its definition."""

from __future__ import annotations

import functools
import os
import re
from typing import (
    TYPE_CHECKING,
    Any,
    Callable,
    Iterable,
    Literal,
    Mapping,
    Sequence,
    TypedDict,
    TypeVar,
    Union,
    overload,
)

from .._errors import DefinitionError, describe
from .._operators import _calls, _checks, _functions, _task
from .._operators._functions import Function
from .._operators._task import Counter, Secret
from .._records import _values
from . import _plan, _tables
from ._graph import DataSet, KeyedDataSet, WriteOptions, names_of
from ._plan import Node

if TYPE_CHECKING:
    from typing_extensions import Unpack

T = TypeVar("T")
Input = Union[str, "os.PathLike[str]"]

_REQUIRED: Any = object()
#: `of` divides its records among this many tasks, unless there are fewer records.
_TASKS_OF_RECORDS = 16


class ReadOptions(TypedDict, total=False):
    """What a reader does with bad data.

    Attributes:
        on_error: With ``"skip"``, a bad row or the rest of a damaged file is left out and listed in the output
            ``_rejects``.
        max_errors: The job fails if the reader skips more often than this. The default is 1,000.
    """

    on_error: Literal["fail", "skip"]
    max_errors: int


class TableOptions(ReadOptions, total=False):
    """The options of all readers of tables. Java, SQL and the command line have the same.

    Attributes:
        types: The type of some columns, as in ``{"zip": str, "price": Decimal}``. A type may also be a name such as
            ``"decimal(18,2)"``, or a function that converts text.
        detect_types: If False, CSV fields are strings, and JSON rows are as the module json parses them.
        sample: How much text decides the types, such as ``"64MiB"`` or ``"all"``. The default is 4 MiB.
        allow_missing_columns: Whether files may have unrelated sets of columns.
        partitions: If False, directories such as ``year=2026`` add no columns.
        file_column: The name of a further column, which has the path of each row's file.
    """

    types: Mapping[str, Any] | type[str]
    detect_types: bool
    sample: str
    allow_missing_columns: bool
    partitions: bool
    file_column: str


class CsvOptions(TableOptions, total=False):
    """The options for CSV files.

    Attributes:
        separator: The character between fields. By default it is a comma, a semicolon, a tab or a bar.
        header: Whether the first row has the names. By default it has, unless it looks like data.
        columns: The names of the columns, for files without a header.
        nulls: Further texts that stand for None, such as ``["NA"]``.
        encoding: UTF-8, or another encoding such as ``"windows-1252"``.
        skip_lines: The number of lines before the header. By default, titles and comments are found.
        comments: The character that starts a line to skip.
        backslash_escapes: Whether a backslash escapes a quote, as in the files of Spark.
        no_quotes: Whether quotes are ordinary characters.
        allow_ragged_rows: Whether a row may lack its last fields.
        repeated_headers: What happens to a row that repeats the header.
        empty_rows: What happens to a row of empty fields. By default it is skipped.
        total_row: What happens to a last row with the totals of the others. By default it fails the job.
        trim_spaces: Whether the spaces around fields are removed. By default they are if each separator has one.
        decimal_comma: Whether numbers have a decimal comma, if the sample does not show it.
        patterns: Patterns of dates and times, such as ``["%d/%m/%Y"]``.
        max_record_bytes: The limit on a row, such as ``"16MiB"``. The default is 1 MiB.
    """

    separator: str
    header: bool
    columns: Sequence[str]
    nulls: Sequence[str]
    encoding: str
    skip_lines: int
    comments: str
    backslash_escapes: bool
    no_quotes: bool
    allow_ragged_rows: bool
    repeated_headers: Literal["fail", "skip", "keep"]
    empty_rows: Literal["skip", "keep"]
    total_row: Literal["fail", "skip", "keep"]
    trim_spaces: bool
    decimal_comma: bool
    patterns: Sequence[str]
    max_record_bytes: str


class Sources:
    """The methods that `JobBuilder` and `Session` share. Not thread-safe.

    In a session, the arguments of a read method are paths, directories, glob patterns or URIs. In ``define``, they are
    the names of the inputs that are given as ``NAME=PATH``, and without arguments the method reads the unnamed inputs.
    """

    def __init__(self) -> None:
        self._options: dict[str, Any] = {}
        self._suppressed: set[str] = set()
        self._loop: Node | None = None
        self._requirements: list[Node] = []
        #: Whether tables come from the engine, and not from the rows of a unit test.
        self._reads_blocks = True

    def _inputs(self, inputs: Sequence[Any]) -> dict[str, Any]:
        """Returns the members of a node that reads these inputs."""
        raise NotImplementedError

    #: The output that the command line names. In a session, each write method names its own.
    _output = ""

    def _finish(self, sink: Callable[[str | None], Node], output: Any, options: Mapping[str, Any]) -> Any:
        """Handles a write method. `sink` adds its node, given the name of the output."""
        raise NotImplementedError

    def _collect(self, records: Node) -> list:
        raise DefinitionError(
            f"{_plan.label()} needs a session, because define only describes a job: use jangada.connect(), or write"
            " the data set"
        )

    def _require(self, check: Node) -> None:
        self._requirements.append(check)

    def _ask(self, *words: str) -> Any:
        """Returns the JSON that a command prints."""
        raise DefinitionError(
            f"{_plan.label()} needs a session, because define only describes a job: use jangada.connect()"
        )

    def _resolve(self, query: str, tables: list[str], options: dict[str, str]) -> dict:
        """Finds the files that a query names. In ``define``, inputs come only from the command line."""
        return {"text": query, "paths": {}, "options": options, "output": {}}

    def _add(self, op: str, *inputs: Node, form: str = "records", **members: Any) -> Node:
        return Node(op, inputs, form, self._loop, members)

    def _call(self, source: Node, function: Function, form: str = "records", sides: Sequence[Node] = ()) -> Node:
        node = self._add("call", source, form=form)
        node.function, node.sides, node.is_located = function, list(sides), source.is_located
        node.variables = list(_plan.variables(function.stage))
        return node

    def _read(
        self, kind: str, inputs: Sequence[Any], given: Mapping[str, Any], allowed: Any, **members: Any
    ) -> tuple[Node, Any]:
        for name in given.keys() - allowed.__annotations__:
            advice = _tables.advice_for(name) if allowed is not ReadOptions else None
            raise DefinitionError(
                f"{_plan.label()} has no option '{name}': "
                + (f"use {advice}" if advice else f"see help(jangada.Session.{_plan.caller()[0]})")
            )
        rejects = _calls.Rejects.of(_plan.label(), given)
        return self._add(
            "read", form="bytes", format=kind, skips=bool(rejects), **self._inputs(inputs), **members
        ), rejects

    def _parsed(self, kind: str, inputs: Sequence[Any], parse: Callable, options: Mapping[str, Any]) -> DataSet[Any]:
        source, rejects = self._read(kind, inputs, options, ReadOptions)
        stage = _functions.rows(parse, rejects, {})
        return DataSet(self, self._call(source, Function(stage, _values.pack, skips=bool(rejects))))

    def _table(self, kind: str, inputs: Sequence[Any], options: Mapping[str, Any]) -> DataSet[Any]:
        texts, converters = _tables.table_options(options)
        allowed = CsvOptions if kind in ("csv", "table") else TableOptions
        source, rejects = self._read(kind, inputs, options, allowed, options=texts, described=True)
        # A skipped row is listed with its text, and JSON without detected types has no columns.
        is_raw = texts.get("detect_types") == "false"
        has_blocks = self._reads_blocks and not rejects and not (is_raw and kind in ("json", "table"))
        source.members["blocks"] = "rows" if has_blocks else None
        stage = _functions.rows(_functions.table_row, rejects, converters)
        notices, _ = self._read(kind, inputs, options, allowed, options=texts, described=True, footers=True)
        describing = functools.partial(_functions.described_columns, list(converters))
        schemas = self._call(notices, Function(describing, _values.pack))
        schemas.is_optional = notices.is_optional = True
        parsed = self._call(source, Function(stage, _values.pack, skips=bool(rejects)))
        rows: DataSet[Any] = DataSet(self, parsed, _tables.Origin((schemas,), keeps_columns=True))
        for content in ("columns", "counts") if has_blocks and not converters and not is_raw else ():
            blocks, _ = self._read(kind, inputs, options, allowed, options=texts, described=True, blocks=content)
            blocks.is_optional = True
            rows._blocks[content] = blocks
        if not converters:
            rows._types = rows._columns = functools.partial(self._types, source, kind, None)
        return rows

    def _types(self, source: Node, kind: str, columns: list[str] | None) -> dict[str, str]:
        options = {**source.members["options"], **({} if kind == "table" else {"format": kind})}
        paths = [path.partition("=")[2] for path in source.members.get("paths", ())]
        types = self._ask("schema", "--json", *(f"--read={name}={text}" for name, text in options.items()), *paths)
        return types if columns is None else _tables.selected(columns, types)

    @overload
    def read_text(
        self, *inputs: Input, with_file: Literal[False] = False, **options: Unpack[ReadOptions]
    ) -> DataSet[str]: ...

    @overload
    def read_text(
        self, *inputs: Input, with_file: Literal[True], **options: Unpack[ReadOptions]
    ) -> DataSet[tuple[str, str]]: ...

    def read_text(self, *inputs: Input, with_file: bool = False, **options: Unpack[ReadOptions]) -> DataSet[Any]:
        """Reads lines without their LF or CRLF. Bytes that are not UTF-8 become surrogate escapes, as in PEP 383.

        Args:
            with_file: Whether each record is a tuple of the file's path and the line.
        """
        if options or with_file:
            return self._parsed("text", inputs, _line_with_file if with_file else _decoded, options)
        return DataSet(self, self._add("read", form="text", format="text", **self._inputs(inputs)))

    def read_documents(self, *inputs: Input, **options: Unpack[ReadOptions]) -> DataSet[tuple[str, str]]:
        """Reads each file as one record of its path and its text. Each file must fit in memory."""
        return self._parsed("documents", inputs, _document, options)

    def read_csv(self, *inputs: Input, **options: Unpack[CsvOptions]) -> DataSet[dict[str, Any]]:
        """Reads each row of CSV files as a dict; see `CsvOptions` and `TableOptions`.

        Numbers, truth values, dates and times are detected from a sample of all files. An empty field is None, and so
        is NA among numbers or dates. A later value of another type fails the job. A column with several readings, such
        as 01/02/2026, can be copied, but comparing or adding its values fails the job.
        """
        return self._table("csv", inputs, options)

    def read_json(self, *inputs: Input, **options: Unpack[TableOptions]) -> DataSet[dict[str, Any]]:
        """Reads files with one JSON object on each line, or with one array of objects; see `TableOptions`.

        Each row has all members that a sample has shown, with None for those that it lacks. A string stays a string,
        unless ``types`` says otherwise.
        """
        return self._table("json", inputs, options)

    def read_parquet(
        self,
        *inputs: Input,
        columns: Sequence[str] | None = None,
        use_pyarrow: bool | None = None,
        **options: Unpack[TableOptions],
    ) -> DataSet[dict[str, Any]]:
        """Reads each row of Parquet files as a dict, with the values that pyarrow gives.

        Args:
            columns: The columns to read, or None for all.
            use_pyarrow: Whether pyarrow decodes the files in the tasks, which is much faster. The default is True if it
                is installed.
        """
        wanted = None if columns is None else names_of(columns) + names_of(options.get("file_column") or ())
        texts, converters = _tables.table_options(options)
        if converters or not _tables.uses_pyarrow(use_pyarrow):
            rows = self._table("parquet", inputs, options)
            return rows if wanted is None else rows.map(functools.partial(_tables.selected, wanted))
        from .._operators import _arrow

        def tables(footers: bool) -> Node:
            source, rejects = self._read(
                "parquet-pieces", inputs, options, TableOptions, options=texts, columns=wanted, footers=footers
            )
            stage = functools.partial(_arrow.read, wanted, rejects, footers)
            source.is_optional = footers
            return self._call(source, Function(stage, _values.pack, skips=bool(rejects) and not footers))

        schemas = self._call(tables(True), Function(_arrow.schemas, _values.pack))
        schemas.is_optional = schemas.inputs[0].is_optional = True
        batches = tables(False)
        result = DataSet._of_batches(self, batches, _tables.Origin((schemas,), True, True))
        result._types = result._columns = functools.partial(self._types, batches.inputs[0], "parquet", wanted)
        return result

    def sql(
        self,
        query: str,
        /,
        *,
        params: Mapping[str, Any] | Sequence[Any] | None = None,
        options: Mapping[str, Any] | None = None,
        **tables: Any,
    ) -> DataSet[dict[str, Any]]:
        """Returns the rows of a query in the SQL dialect of DuckDB as dicts. It needs pyarrow, and is experimental.

        The query may follow statements that create views, tables and macros. In a session, it may name files, as in
        ``FROM 'sales.csv'``. If it ends in ``COPY``, it runs at once and returns no rows.

        Args:
            params: The values of parameters such as ``$year``, or a list for ``$1`` or ``?``.
            tables: Each table by its name. It is a data set that `write_parquet` could write, a DataFrame or an Arrow
                table as `of` takes them, or Parquet, CSV or JSON files. Files are much faster, because their rows do
                not pass through Python.
            options: The options of ``jangada sql``, such as ``{"memory": "2GiB", "sales.nulls": "NA"}``. For a data
                set, ``"TABLE.schema"`` gives the columns as for `write_parquet`. A data set that may be empty needs
                that.
        """
        _tables.uses_pyarrow(True)
        from .._operators import _arrow

        files, pieces, declared, options = {}, {}, {}, dict(options or {})
        for name, table in tables.items():
            if _is_table(table):
                whole = _arrow.as_table(table)
                options.setdefault(f"{name}.schema", whole.schema)
                table = self.of(whole)
            if isinstance(table, DataSet) and table._job is self:
                schema = _arrow.query_schema(name, options.pop(f"{name}.schema", None))
                rows = self._call(*_tables.conformed(table, schema))
                declared.update(_tables.known_columns(name, schema, table._columns))
                pieces[name] = self._call(rows, Function(functools.partial(_arrow.query_input, name), bytes), "bytes")
            elif all(
                isinstance(path, (str, os.PathLike))
                for path in (table if isinstance(table, (list, tuple)) else [table])
            ):
                files[name] = self._inputs([table])
            else:
                raise DefinitionError(
                    f"the table '{name}' of {_plan.label()} is a {type(table).__name__}: pass files, a DataFrame, or a"
                    " data set of dicts from the same session, such as of(rows)"
                )
        texts = {name: _tables.option_text(value) for name, value in options.items()}
        values = params.items() if isinstance(params, Mapping) else enumerate(params or (), 1)
        texts.update({f"$.{name}": _tables.literal(value) for name, value in values})
        resolved = self._resolve(query, list(tables), texts)
        files.update({name: self._inputs([paths]) for name, paths in resolved["paths"].items()})
        result = self._query(resolved["text"], pieces, files, resolved["options"], declared)
        if not resolved["output"]:
            return result
        _tables.copy(result, resolved["output"])
        return self.of([])

    def _query(self, text: str, pieces: dict[str, Node], files: dict, options: dict, declared: dict) -> DataSet[Any]:
        from .._operators import _arrow

        result = self._add(
            "query",
            *pieces.values(),
            form="bytes",
            language="sql",
            text=text,
            tables=list(pieces),
            files={name: given["names"][0] for name, given in files.items()},
            paths=[path for given in files.values() for path in given.get("paths", ())],
            options=options,
            declared=declared,
        )
        batches = self._call(result, Function(_arrow.query_result, _values.pack))
        schemas = self._call(batches, Function(_arrow.schemas, _values.pack))
        schemas.is_optional = True
        rows = DataSet._of_batches(self, batches, _tables.Origin((schemas,), True, True))

        def limited(count: int) -> DataSet[Any]:
            result.is_optional = batches.is_optional = True
            limit = str(min(count, int(options.get("limit", count))))
            return self._query(text, pieces, files, {**options, "limit": limit}, declared)

        rows._limited = limited
        return rows

    def read_avro(self, *inputs: Input, **options: Unpack[TableOptions]) -> DataSet[dict[str, Any]]:
        """Reads each row of Avro files as a dict, with the same types as `read_parquet`."""
        return self._table("avro", inputs, options)

    def read_table(self, *inputs: Input, **options: Unpack[CsvOptions]) -> DataSet[dict[str, Any]]:
        """Reads CSV, JSON lines, Parquet and Avro, and recognizes the format of each file."""
        return self._table("table", inputs, options)

    def load(self, name: str, keys: Iterable[Any] | None = None) -> KeyedDataSet[Any, Any]:
        """Reads a named data set. A Java record becomes a dict.

        Args:
            keys: The keys to read, or None for all. The job fails if one of them is missing.
        """
        selected = None if keys is None else [_tables.stored_key(key) for key in names_of(keys)]
        objects = self._add("load", form="bytes", name=name, keys=selected)
        return KeyedDataSet(self, self._call(objects, Function(_tables.loaded, _values.pack_pair), "pairs"))

    def of(self, records: Iterable[T]) -> DataSet[T]:
        """Creates a data set from records in memory, or from the rows of a pandas or Arrow table.

        They may have 256 MiB.
        """
        if _is_table(records):
            from .._operators import _arrow

            table = _arrow.as_table(records)
            size = -(-len(table) // _TASKS_OF_RECORDS) or 1
            parts = self.of([table.slice(start, size) for start in range(0, len(table) or 1, size)])
            return DataSet._of_batches(self, parts._node, _tables.Origin())
        if isinstance(records, (str, bytes, Mapping)):
            raise DefinitionError(f"of needs a list of records, not a {type(records).__name__}")
        copies = [_values.snapshot(record) for record in records]
        tasks = max(1, min(len(copies), _TASKS_OF_RECORDS))
        source = self._add("generate", form="bytes", tasks=tasks)
        return DataSet(self, self._call(source, Function(functools.partial(_share, copies, tasks), _values.pack)))

    def counter(self, name: str) -> Counter:
        """Returns the counter with a name of 1 to 100 characters. A job may have 100 counters."""
        if not isinstance(name, str) or not 1 <= len(name) <= 100:
            raise DefinitionError(f"the name of a counter must have 1 to 100 characters, unlike {describe(name)}")
        return Counter(name)

    def secret(self, name: str) -> Secret:
        """Returns a secret of the submitter, such as a password. Functions call its method ``get``.

        The job fails before any task runs if no worker has the secret. A new value invalidates no cache.
        """
        if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,99}", name):
            raise DefinitionError(
                f"{describe(name)} is not a valid name for a secret: use up to 100 letters, digits, dots, hyphens and"
                " underscores, and start with a letter or a digit"
            )
        self._options["secrets"] = sorted({*self._options.get("secrets", ()), name})
        return Secret(name)

    def non_deterministic(self: T) -> T:
        """Declares that functions may give other results when they run again, as with random numbers or a service."""
        self._options["non_deterministic"] = True  # type: ignore[attr-defined]
        return self

    def suppress_check(self: T, *names: str) -> T:
        """Turns off checks for all operators. The message of a check gives its name, such as ``"STATE"``."""
        for name in names:
            if name not in _checks.NAMES:
                raise DefinitionError(f"there is no check {describe(name)}: use one of {', '.join(_checks.NAMES)}")
        self._suppressed.update(names)  # type: ignore[attr-defined]
        return self

    def in_memory(self: T) -> T:
        """Asks workers to keep intermediate data in memory while they have room. This does not change the result."""
        self._options["in_memory"] = True  # type: ignore[attr-defined]
        return self

    def __reduce__(self) -> tuple:
        raise DefinitionError(
            f"a function uses the {type(self).__name__}, which tasks do not have: get arguments, counters and"
            " secrets outside the function"
        )


def _is_table(value: Any) -> bool:
    return type(value).__name__ in ("DataFrame", "Table")


def check_write_options(options: Mapping[str, Any]) -> None:
    for name in options.keys() - WriteOptions.__annotations__:
        advice = f"see help(jangada.DataSet.{_plan.caller()[0]})"
        if name == "mode":
            advice = "use overwrite=True, or replace_partitions=True to keep the other partitions of a table"
        elif re.search("replace|overwrite|existing_data|append", name.lower()):
            advice = "use replace_partitions=True with partition_by, or overwrite=True for the whole output"
        elif name.startswith("partition"):
            advice = "use partition_by"
        raise DefinitionError(f"{_plan.label()} has no option '{name}': {advice}")


def _decoded(text: bytes) -> str:
    return text.decode("utf-8", "surrogateescape")


def _line_with_file(line: bytes) -> tuple:
    return _task.current().file, _decoded(line)


def _document(pair: bytes) -> tuple:
    return tuple(map(_decoded, _values.split(pair)))


def _share(records: list, tasks: int, numbers: Iterable[bytes]) -> Iterable[Any]:
    for task in map(int, numbers):
        yield from _task.current().follow(records[task * len(records) // tasks : (task + 1) * len(records) // tasks])


class JobBuilder(Sources):
    """The argument of a job's ``define`` function. It provides the arguments, sources and counters.

    ``define`` runs once, in the submitting process. Its functions are pickled with the values that they use.
    """

    def __init__(self, arguments: Mapping[str, str]) -> None:
        super().__init__()
        self._arguments = dict(arguments)
        self._known_arguments: set[str] = set()
        self._nodes: list[Node] = []
        self._sinks: list[Node] = []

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
            raise DefinitionError(
                f"argument '{name}' is '{text}', but must be of type {type(default).__name__}"
            ) from None

    def _add(self, op: str, *inputs: Node, form: str = "records", **members: Any) -> Node:
        self._nodes.append(super()._add(op, *inputs, form=form, **members))
        return self._nodes[-1]

    def _inputs(self, inputs: Sequence[Any]) -> dict[str, Any]:
        return {"names": [os.fspath(name) for name in inputs]}

    def _finish(self, sink: Callable[[str | None], Node], output: Any, options: Mapping[str, Any]) -> None:
        check_write_options(options)
        for name in options:
            raise DefinitionError(
                f"{_plan.label()} takes '{name}' only in a session: with run(define), use the command line"
            )
        if output is not NotImplemented and not isinstance(output, (str, type(None))):
            raise DefinitionError(
                f"{_plan.label()} takes the name of an output, not {describe(output)}: pass columns as schema=..."
            )
        self._sinks.append(sink(output))


def build(
    define: Callable[[JobBuilder], object], arguments: Mapping[str, str], is_local: bool = False, output: str = ""
) -> tuple[_plan.Plan, dict[str, Any]]:
    """Calls a definition, checks that it has used all arguments and data sets, and returns its plan and its options."""
    job = JobBuilder(arguments)
    job._reads_blocks = not is_local
    job._output = output
    define(job)
    unknown = sorted(set(arguments) - job._known_arguments)
    if unknown:
        takes = ", ".join(f"'{name}'" for name in sorted(job._known_arguments)) or "none"
        raise DefinitionError(f"unknown job argument '{unknown[0]}': the job takes {takes}")
    if not job._sinks:
        raise DefinitionError("the job has no output: call write_text(), another write method, save() or discard()")
    used = set(_plan.ancestors([*job._sinks, *job._requirements]))
    for node in reversed(job._nodes):
        if node not in used and not node.is_optional:
            raise DefinitionError(
                f"the result of {node.label} is never used: each operator returns a new data set, so write it or"
                " remove the call"
            )
    return _plan.Plan(job._sinks, job._suppressed, job._requirements), job._options
