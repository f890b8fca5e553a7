"""A backend for Ibis, whose expressions run as SQL jobs. It needs the extra ``jangada-mr[ibis]``, and is experimental.

::

    import ibis
    import jangada.ibis

    con = jangada.ibis.connect()
    sales = con.read_parquet("sales")
    print(sales.group_by("country").agg(total=ibis._.cents.sum()).execute())

The backend has no database. It knows each table as files, a data set, a table in memory or a query, and passes those
that an expression uses to `Session.sql`. Every way to run an expression leads there, or is refused.
"""

from __future__ import annotations

import itertools
import os
from typing import TYPE_CHECKING, Any, Iterator, Mapping, NamedTuple

import ibis  # type: ignore
import ibis.expr.operations as ops  # type: ignore
import pyarrow as pa  # type: ignore
import sqlglot  # type: ignore
from ibis.backends.sql import SQLBackend  # type: ignore
from ibis.backends.sql.compilers import duckdb as duckdb_compiler  # type: ignore
from ibis.common.exceptions import IbisError, TableNotFound, UnsupportedOperationError  # type: ignore
from ibis.formats.pandas import PandasData  # type: ignore

from ._definition import _tables
from ._launch import _session

if TYPE_CHECKING:
    from ._definition._graph import DataSet

__all__ = ["Backend", "connect"]

_numbers = itertools.count(1)


class _Table(NamedTuple):
    """What a name stands for. It has a query, or rows that `Session.sql` takes as a table.

    Attributes:
        uses: The tables that the query names, as they were when it was defined.
    """

    schema: Any
    query: str | None = None
    rows: Any = None
    uses: Mapping[str, _Table] = {}


def _quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def _refuse(what: str, remedy: str) -> UnsupportedOperationError:
    return UnsupportedOperationError(f"Jangada cannot {what}: {remedy}")


class Backend(SQLBackend):
    """Runs Ibis expressions in a Jangada session. Create it with `connect`. Not thread-safe."""

    name = "jangada"
    compiler = duckdb_compiler.compiler
    supports_temporary_tables = True

    def do_connect(
        self, session: _session.Session | None = None, *, options: Mapping[str, Any] | None = None, **settings: Any
    ) -> None:
        """Uses a session, or starts one with the arguments of `jangada.connect`.

        Args:
            options: The options of each query, such as ``{"memory": "2GiB"}``. As in Ibis, the time zone is UTC.
        """
        self.session = session or _session.connect(**settings)
        self._owns_session = session is None
        self._options = {"time-zone": "UTC", **(options or {})}
        self._tables: dict[str, _Table] = {}

    def disconnect(self) -> None:
        if self._owns_session:
            self.session.close()

    @property
    def version(self) -> str:
        from importlib import metadata

        try:
            return metadata.version("jangada-mr")
        except metadata.PackageNotFoundError:
            return "unknown"

    @property
    def db_identity(self) -> str:
        return f"jangada-{id(self)}"

    # Tables

    def _define(self, name: str | None, table: _Table, overwrite: bool = True) -> Any:
        name = name or f"ibis_table_{next(_numbers)}"
        if name in self._tables and not overwrite:
            raise IbisError(f"the table {name} exists: pass overwrite=True")
        self._tables[name] = table
        return self.table(name)

    def _read(self, function: str, paths: Any, name: str | None, options: Mapping[str, Any]) -> Any:
        files = [_session.absolute(path) for path in ([paths] if isinstance(paths, (str, os.PathLike)) else paths)]
        arguments = [_tables.literal(files)]
        for option, value in options.items():
            given = value
            if option in ("columns", "types") and hasattr(value, "items"):
                given = {column: self._type_text(kind) for column, kind in value.items()}
            arguments.append(f"{option} = {_tables.literal(given)}")
        query = f"SELECT * FROM {function}({', '.join(arguments)})"
        return self._define(name, _Table(self._describe(query, {}), query))

    def _type_text(self, kind: Any) -> str:
        try:
            return self.compiler.type_mapper.to_string(ibis.dtype(kind))
        except Exception:  # Each parser of Ibis has its own error for a type of DuckDB.
            return str(kind)

    def read_parquet(self, paths: Any, /, *, table_name: str | None = None, **options: Any) -> Any:
        """Returns files as a table. The options are those of DuckDB's reader, or of `Session.read_parquet`."""
        return self._read("read_parquet", paths, table_name, options)

    def read_csv(self, paths: Any, /, *, table_name: str | None = None, **options: Any) -> Any:
        """Like `read_parquet`, for CSV."""
        return self._read("read_csv", paths, table_name, options)

    def read_json(self, paths: Any, /, *, table_name: str | None = None, **options: Any) -> Any:
        """Like `read_parquet`, for JSON."""
        return self._read("read_json", paths, table_name, options)

    def from_data_set(self, rows: DataSet[Any], /, *, schema: Any = None, table_name: str | None = None) -> Any:
        """Returns a data set of dicts from the same session as a table.

        Args:
            schema: Anything that ``ibis.schema`` takes. Without it, a job computes the data set now to find its
                columns, and each later action computes it again.
        """
        if schema is not None:
            return self._define(table_name, _Table(ibis.schema(schema), rows=rows))
        found = self._describe("SELECT * FROM data_set", {"data_set": _Table(None, rows=rows)})
        return self._define(table_name, _Table(found, rows=rows))

    def create_table(
        self,
        name: str,
        /,
        obj: Any = None,
        *,
        schema: Any = None,
        database: str | None = None,
        temp: bool = False,
        overwrite: bool = False,
    ) -> Any:
        """Names an expression or a table in memory until the backend is disconnected. Each action computes it again."""
        self._check_database(database)
        if obj is None:
            raise _refuse("create an empty table, because rows cannot be inserted", "pass its rows")
        table = obj if isinstance(obj, ibis.Table) else ibis.memtable(obj)
        table = table if schema is None else table.cast(ibis.schema(schema))
        if table.op().find((ops.Sample, ops.Impure)):
            raise _refuse("keep random rows for later actions", "write them with to_parquet, and read them again")
        query, uses = self._plan(table)
        return self._define(name, _Table(table.schema(), query, uses=uses), overwrite)

    def create_view(self, name: str, /, obj: Any, *, database: str | None = None, overwrite: bool = False) -> Any:
        """Names an expression until the backend is disconnected."""
        self._check_database(database)
        query, uses = self._plan(obj)
        return self._define(name, _Table(obj.schema(), query, uses=uses), overwrite)

    def drop_table(self, name: str, /, *, database: str | None = None, force: bool = False) -> None:
        self._check_database(database)
        if self._tables.pop(name, None) is None and not force:
            raise TableNotFound(name)

    drop_view = drop_table

    def list_tables(self, *, like: str | None = None, database: Any = None) -> list[str]:
        self._check_database(database)
        return self._filter_with_like(list(self._tables), like)

    def get_schema(self, table_name: str, *, catalog: str | None = None, database: str | None = None) -> Any:
        self._check_database(catalog or database)
        if table_name not in self._tables:
            raise TableNotFound(table_name)
        return self._tables[table_name].schema

    @staticmethod
    def _check_database(database: Any) -> None:
        if database:
            raise _refuse("use databases", "name tables without one")

    def _get_schema_using_query(self, query: str) -> Any:
        return self._describe(query, self._named_in(query, {}))

    def _describe(self, query: str, uses: Mapping[str, _Table]) -> Any:
        columns = self._run(f"DESCRIBE {query}", uses).collect()
        types = self.compiler.type_mapper
        return ibis.Schema({each["column_name"]: types.from_string(each["column_type"]) for each in columns})

    # Queries

    def _plan(self, expr: Any, **options: Any) -> tuple[str, dict[str, _Table]]:
        """Returns the text of an expression, and the tables that it names."""
        self._run_pre_execute_hooks(expr)
        in_memory = {
            table.name: _Table(table.schema, rows=table.data.to_pyarrow(table.schema))
            for table in self._verify_in_memory_tables_are_unique(expr)
        }
        for table in expr.op().find(ops.DatabaseTable):
            if table.source is not self:
                raise _refuse(f"read the table {table.name} of another backend", "pass it through to_pyarrow()")
            if self.get_schema(table.name) != table.schema:
                raise IbisError(f"the table {table.name} has been replaced by one with other columns")
        query = self.compile(expr.as_table(), **options)
        return query, self._named_in(query, in_memory)

    def _named_in(self, query: str, others: Mapping[str, _Table]) -> dict[str, _Table]:
        tree = sqlglot.parse_one(query, dialect="duckdb")
        names = {table.name.lower() for table in tree.find_all(sqlglot.exp.Table)}
        return {name: table for name, table in {**self._tables, **others}.items() if name.lower() in names}

    def _run(self, query: str, uses: Mapping[str, _Table]) -> DataSet[Any]:
        """Passes a query to the session, after a statement for each table that it uses."""
        tables: dict[str, Any] = {}
        options = dict(self._options)

        def body(table: _Table) -> str:
            if table.query is None:
                name = next((name for name, rows in tables.items() if rows is table.rows), f"rows_{len(tables)}")
                tables[name] = table.rows
                if table.schema is not None and not isinstance(table.rows, pa.Table):
                    options[f"{name}.schema"] = table.schema.to_pyarrow()
                return f"SELECT * FROM {name}"
            inner = ", ".join(f"{_quoted(name)} AS ({body(used)})" for name, used in table.uses.items())
            return f"WITH {inner} SELECT * FROM ({table.query})" if inner else table.query

        statements = [f"CREATE VIEW {_quoted(name)} AS {body(table)}" for name, table in uses.items()]
        return self.session.sql(";\n".join([*statements, query]), options=options, **tables)

    def to_data_set(self, expr: Any, /, *, params: Any = None, limit: Any = None) -> DataSet[dict[str, Any]]:
        """Returns the rows of an expression as a data set of dicts, as for ``map_batches``. It runs no job."""
        return self._run(*self._plan(expr, params=params, limit=limit))

    def _arrow(self, expr: Any, params: Any, limit: Any) -> Any:
        schema = expr.as_table().schema()
        if any(kind.is_interval() and kind.unit.short in ("Y", "Q", "M") for kind in schema.types):
            raise _refuse("return an interval of months or years", "add it to a date, or return the number")
        table = self.to_data_set(expr, params=params, limit=limit).to_arrow().rename_columns(list(schema.names))
        columns = []
        for column, field in zip(table.columns, schema.to_pyarrow()):
            try:
                columns.append(column.cast(field.type))
            except (pa.ArrowInvalid, pa.ArrowNotImplementedError):  # The type of Ibis would lose a part of a value.
                columns.append(column)
        return pa.Table.from_arrays(columns, list(schema.names))

    def to_pyarrow(self, expr: Any, /, *, params: Any = None, limit: Any = None) -> Any:
        return expr.__pyarrow_result__(self._arrow(expr, params, limit))

    def to_pyarrow_batches(
        self, expr: Any, /, *, params: Any = None, limit: Any = None, chunk_size: int = 1_000_000
    ) -> Any:
        return self._arrow(expr, params, limit).to_reader(chunk_size)

    def _cursor_batches(
        self, expr: Any, params: Any = None, limit: Any = None, chunk_size: int = 1 << 20
    ) -> Iterator[list]:
        for batch in self.to_pyarrow_batches(expr, params=params, limit=limit, chunk_size=chunk_size):
            yield list(zip(*(column.to_pylist() for column in batch.columns)))

    def execute(self, expr: Any, /, *, params: Any = None, limit: Any = None) -> Any:
        import pandas  # type: ignore

        table = self._arrow(expr, params, limit)
        frame = pandas.DataFrame(
            {
                name: column.to_pylist() if pa.types.is_nested(column.type) or column.null_count else column.to_pandas()
                for name, column in zip(table.column_names, table.columns)
            }
        )
        return expr.__pandas_result__(PandasData.convert_table(frame, expr.as_table().schema()))

    def to_parquet(self, expr: Any, /, path: Any, *, params: Any = None, **options: Any) -> None:
        """Writes a directory of files in a job. The options are those of `DataSet.write_parquet`."""
        self.to_data_set(expr, params=params).write_parquet(path, **self._write_options(options))

    to_parquet_dir = to_parquet

    def to_csv(self, expr: Any, /, path: Any, *, params: Any = None, **options: Any) -> None:
        """Writes a directory of files in a job. The options are those of `DataSet.write_csv`."""
        self.to_data_set(expr, params=params).write_csv(path, **self._write_options(options))

    def to_json(self, expr: Any, /, path: Any, *, params: Any = None, **options: Any) -> None:
        """Writes a directory of files in a job. The options are those of `DataSet.write_json`."""
        self.to_data_set(expr, params=params).write_json(path, **self._write_options(options))

    @staticmethod
    def _write_options(options: Mapping[str, Any]) -> dict[str, Any]:
        """As in DuckDB, an output without partitions replaces the last one."""
        return {"overwrite": not options.get("partition_by"), **options}

    # What needs a database, or a Python function inside a query

    def _register_udfs(self, expr: Any) -> None:
        for call in expr.op().find(ops.ScalarUDF):
            if call.__input_type__.name != "BUILTIN":
                raise _refuse(
                    f"call the Python function {call.__func_name__} in a query",
                    "use to_data_set, then map or map_batches, and then from_data_set",
                )

    def _register_in_memory_tables(self, expr: Any) -> None:
        """Each query gets its own tables in memory."""

    def _register_in_memory_table(self, op: Any) -> None:
        """Each query gets its own tables in memory."""

    def _safe_raw_sql(self, *arguments: Any, **options: Any) -> Any:
        raise _refuse("change a table or run a statement in a database", "derive a new table, or use sql() for a query")

    raw_sql = insert = upsert = truncate_table = rename_table = _safe_raw_sql


def connect(session: _session.Session | None = None, **options: Any) -> Backend:
    """Returns a backend; see `Backend.do_connect`."""
    return Backend().connect(session, **options)
