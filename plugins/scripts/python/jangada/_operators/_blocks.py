"""Counts the blocks in which the engine sends a table, or turns them into Arrow tables."""

from __future__ import annotations

from typing import Any, Iterator

from .._records import _text, _vectors
from . import _doubts, _functions


def counts(records: Iterator[bytes]) -> Iterator[int]:
    """Yields the number of rows of each block. It does not need pyarrow."""
    return (_vectors.row_count(record) for record in records if _vectors.is_block(record))


def _table(block: bytes, keeps_types: bool) -> Any:
    from . import _arrow

    rows = _vectors.row_count(block)
    columns: dict[str, Any] = {}
    for name, (layout, present, numbers, text) in _vectors.parts(block)[1].items():
        if layout != "json":
            buffers = [present, numbers, text] if layout == "string" else [present, numbers]
            kind = _arrow.named_type(layout)
            columns[name] = _arrow.pa.Array.from_buffers(kind, rows, list(map(_arrow.pa.py_buffer, buffers)))
        elif name != _vectors.REST:
            columns[name] = list(_text.elements(text))
        elif any(present):
            columns.update(_arrow.by_column([members or {} for members in _text.elements(text)]))
    return _arrow.table_of_columns(columns, keeps_types)


def tables(keeps_types: bool, records: Iterator[bytes]) -> Iterator[Any]:
    """Yields a table for each block, and one without rows for each range whose types are all known.

    Args:
        keeps_types: Whether a column has exactly the type of the input if its values allow that, as in a copy.
    """
    from . import _arrow

    notices = _functions.Notices(None)
    for record in records:
        if _vectors.is_block(record):
            notices.task.follow([])
            doubts = {each["name"]: each["doubt"] for each in notices.columns if each["doubt"]}
            yield _doubts.marked(_table(record, keeps_types), doubts)
        else:
            notices.take(record)
            kinds = {each["name"]: _arrow.described_type(each["type"]) for each in notices.columns if each["has_type"]}
            if kinds and all(kind is not None for kind in kinds.values()):
                yield _arrow.pa.Table.from_batches([], _arrow.pa.schema(kinds))
