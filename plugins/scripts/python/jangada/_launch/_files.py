"""Takes the place of the engine's readers and writers in `testing.run_local`, and gives the records the same form."""

from __future__ import annotations

import base64
import bz2
import csv
import datetime
import decimal
import glob
import gzip
import io
import json
import lzma
import math
import os
import pathlib
import re
import urllib.parse
from typing import Any, Iterator, Mapping

from .._errors import DefinitionError, describe
from .._records import _text, _values

_DECOMPRESSORS = {".gz": gzip.decompress, ".bz2": bz2.decompress, ".xz": lzma.decompress}


class _Part(list):
    """Records of one file."""

    file: str | None = None


def tagged(value: Any) -> bytes:
    """Returns the JSON that the engine sends for a typed value."""

    def tag(item: Any) -> Any:
        if isinstance(item, dict):
            return {name: tag(each) for name, each in item.items()}
        if isinstance(item, (list, tuple)):
            return [tag(each) for each in item]
        if isinstance(item, datetime.datetime):
            return {"\0date_time": item.isoformat()}
        if isinstance(item, (datetime.date, datetime.time, decimal.Decimal)):
            return {"\0" + type(item).__name__.lower(): str(item)}
        return {"\0bytes": base64.b64encode(item).decode()} if isinstance(item, bytes) else item

    return _text.dumps(tag(value))


def _paths(source: Any) -> Iterator[str]:
    for path in map(os.fspath, source):
        found = [path] if os.path.exists(path) else sorted(glob.glob(path))
        if not found:
            raise DefinitionError(f"the input {path} does not exist")
        for root in map(pathlib.Path, found):
            for file in sorted(root.rglob("*")) if root.is_dir() else [root]:
                if file.is_file() and not any(name[0] in "._" for name in file.relative_to(root).parts):
                    yield str(file)


def _directories(paths: list[str]) -> list[dict]:
    """Returns the values of each file's key=value directories."""
    unquote = urllib.parse.unquote
    names = [[name.split("=", 1) for name in path.split(os.sep)[:-1] if "=" in name[1:]] for path in paths]
    found = [{unquote(key): unquote(text) for key, text in each} for each in names]
    missing = ("__HIVE_DEFAULT_PARTITION__", "NULL")
    texts = {
        key
        for each in found
        for key, text in each.items()
        if text not in missing and not re.fullmatch("0|-?[1-9][0-9]{0,17}", text)
    }
    return [
        {key: None if text in missing else text if key in texts else int(text) for key, text in each.items()}
        for each in found
    ]


def _lines(content: bytes) -> list[bytes]:
    lines = content.removeprefix(b"\xef\xbb\xbf").replace(b"\r\n", b"\n").split(b"\n")
    return lines[:-1] if lines[-1] == b"" else lines


def _pieces(content: bytes, footers: bool) -> list[bytes]:
    import pyarrow.parquet as pq  # type: ignore

    metadata = pq.read_metadata(io.BytesIO(content))
    pieces = [b"F" + content[-8 - int.from_bytes(content[-8:-4], "little") :]]
    for index in range(0 if footers else metadata.num_row_groups):
        rows = metadata.row_group(index).num_rows
        pieces += [b"D" + bytes(8) + content, b"G%d 0 %d" % (index, rows)] if rows else []
    return pieces


def _records(node: dict, path: str, content: bytes) -> list[bytes]:
    kind = node["format"]
    if kind == "documents":
        return [_values.joined(path.encode(), content)]
    if kind == "parquet-pieces":
        return _pieces(content, node["footers"])
    if kind == "json" and content.lstrip()[:1] == b"[":
        return [_text.dumps(row) for row in json.loads(content)]
    if kind in ("text", "json"):
        return _lines(content)
    if kind != "csv":
        raise DefinitionError(
            f"run_local cannot read files for {node['method']}: pass the rows as a list of dicts, or use a session"
        )
    text = io.StringIO(content.decode(node["encoding"]).removeprefix("\ufeff"), newline="")
    rows = filter(
        None, csv.reader(text, delimiter=node["separator"], escapechar="\\" if node["backslash_escapes"] else None)
    )
    names = node["columns"] or next(rows, [])
    records = [
        _text.dumps(dict(zip(names, row))) if len(row) == len(names) else f"\nRthe row has {len(row)} fields".encode()
        for row in rows
    ]
    if not node["skips"] and any(record[:1] == b"\n" for record in records):
        raise ValueError(f"a row of {path} does not have {len(names)} fields")
    return records


def _given(node: dict, source: Any) -> list[bytes]:
    """Converts the records of a test as a file of the format would."""
    kind = node["format"]
    if kind == "documents":
        if not isinstance(source, Mapping):
            raise DefinitionError("read_documents needs a dict from the name of each file to its text as its input")
        return [_values.joined(name.encode(), _text.line(text)) for name, text in source.items()]
    if isinstance(source, str):
        if kind not in ("text", "json", "csv"):
            raise DefinitionError("the input of this format must be a list of dicts, or a pathlib.Path")
        return _records(node, "input", _text.line(source))
    if kind == "parquet-pieces":
        import pyarrow.parquet as pq

        from .._operators import _arrow

        file = io.BytesIO()
        pq.write_table(_arrow.table_of(source), file, math.ceil(len(source) / 3) or 1)
        return _pieces(file.getvalue(), node["footers"])
    if kind == "csv":
        return [_text.dumps({name: _text.line(value).decode() for name, value in row.items()}) for row in source]
    return [(_text.line if kind == "text" else _text.dumps if kind == "json" else tagged)(record) for record in source]


def _parts(node: dict, records: list[bytes], tasks: int, file: str, directories: dict) -> Iterator[_Part]:
    head = [b"\nP" + _text.dumps(directories)] if directories and node["format"] not in ("text", "documents") else []
    step = 1
    if node["format"] == "parquet-pieces" and records[0][:1] == b"F":
        head, records, step = head + records[:1], records[1:], 2
    size = step * max(1, math.ceil(len(records) / step / tasks))
    for start in range(0, len(records) or len(head), size):
        part = _Part(head + records[start : start + size])
        part.file = file
        yield part


def read(node: dict, source: Any, tasks: int) -> list[list]:
    """Returns the input of each task that reads a source."""
    source = [source] if isinstance(source, os.PathLike) else source
    if not isinstance(source, list) or not source or not all(isinstance(each, os.PathLike) for each in source):
        return list(_parts(node, _given(node, source), tasks, "input", {}))
    paths = list(_paths(source))
    parts: list[list] = []
    for path, directories in zip(paths, _directories(paths)):
        suffix = os.path.splitext(path)[1]
        if suffix in (".zst", ".lz4"):
            raise DefinitionError(f"run_local cannot decompress {path}: use gzip, or a session")
        content = pathlib.Path(path).read_bytes()
        try:
            records = _records(node, path, _DECOMPRESSORS.get(suffix, bytes)(content))  # type: ignore[operator]
        except (EOFError, OSError, ValueError, lzma.LZMAError) as error:
            if not node.get("skips"):
                raise
            records = [f"\nDfile {path} is damaged: {error}".encode()]
        parts += _parts(node, records, tasks, path, directories)
    return parts


def written(node: dict, records: list[bytes]) -> list:
    """Returns the lines or rows of an output."""
    if node["format"] == "parquet-pieces":
        import pyarrow.parquet as pq

        files: list[tuple[str, list]] = []
        for heading, piece in map(_values.split, records):
            position, _, directory = heading.decode().split(" ", 2)
            files += [(directory + os.sep, [])] if position == "0" else []
            files[-1][1].append(piece)
        tables = [pq.ParquetFile(io.BytesIO(b"".join(pieces))).read() for _, pieces in files]
        return [
            {**row, **added}
            for table, added in zip(tables, _directories([name for name, _ in files]))
            for row in table.to_pylist()
        ]
    if node["format"] != "text":
        return [json.loads(record) for record in records]
    for line in records:
        if b"\n" in line:
            raise ValueError(f"the job writes lines, but {describe(line.decode('utf-8', 'replace'))} has a line break")
    return [line.decode("utf-8", "surrogateescape") for line in records]
