"""Decodes the blocks in which the engine sends a table column by column; see docs/internals/formats/scripts.md."""

from __future__ import annotations

from typing import Any, Iterator

from .._records import _text
from . import _doubts, _functions

#: The column with the members of JSON objects that the sample has not shown.
_REST = "\0rest"


def _length(block: bytes, start: int = 0) -> int:
    return int.from_bytes(block[start : start + 8], "big")


def counts(records: Iterator[bytes]) -> Iterator[int]:
    """Yields the number of rows of each block. It does not need pyarrow."""
    return (_length(record) for record in records if record[:1] != b"\n")


def _parts(block: bytes) -> Iterator[bytes]:
    end = 8
    while end < len(block):
        start = end + 8
        end = start + _length(block, end)
        yield block[start:end]


def _table(block: bytes, keeps_types: bool) -> Any:
    from . import _arrow

    rows, parts = _length(block), _parts(block)
    columns: dict[str, Any] = {}
    for name, layout, present, numbers, text in zip(*[parts] * 5):
        if layout != b"json":
            buffers = [present, numbers, text] if layout == b"string" else [present, numbers]
            kind = _arrow.named_type(layout.decode())
            columns[name.decode()] = _arrow.pa.Array.from_buffers(kind, rows, list(map(_arrow.pa.py_buffer, buffers)))
        elif name.decode() == _REST:
            columns.update(_arrow.by_column([members or {} for members in _text.loads(b"[%b]" % text, "strict")]))
        else:
            columns[name.decode()] = _text.loads(b"[%b]" % text, "strict")
    return _arrow.table_of_columns(columns, keeps_types)


def tables(keeps_types: bool, records: Iterator[bytes]) -> Iterator[Any]:
    """Yields a table for each block, and one without rows for each range whose types are all known.

    Args:
        keeps_types: Whether a column has exactly the type of the input if its values allow that, as in a copy.
    """
    from . import _arrow

    notices = _functions.Notices(None)
    for record in records:
        if record[:1] == b"\n":
            notices.take(record)
            kinds = {each["name"]: _arrow.described_type(each["type"]) for each in notices.columns if each["has_type"]}
            if kinds and all(kind is not None for kind in kinds.values()):
                yield _arrow.pa.Table.from_batches([], _arrow.pa.schema(kinds))
        else:
            notices.task.follow([])
            doubts = {each["name"]: each["doubt"] for each in notices.columns if each["doubt"]}
            yield _doubts.marked(_table(record, keeps_types), doubts)
