"""Pickles Arrow tables. It imports pyarrow, so it is imported only when a record is a table."""

from __future__ import annotations

from typing import Any

import pyarrow as pa  # type: ignore

from .. import _versions
from .._errors import DefinitionError

_versions.check(pa, DefinitionError)


def reduce_table(table: Any) -> tuple:
    """Pickles a table in the IPC format. Its own pickle would contain the whole table from which it was sliced."""
    sink = pa.BufferOutputStream()
    with pa.ipc.new_stream(sink, table.schema) as writer:
        writer.write_table(table)
    return _restore_table, (sink.getvalue().to_pybytes(),)


def _restore_table(content: bytes) -> Any:
    return pa.ipc.open_stream(content).read_all()
