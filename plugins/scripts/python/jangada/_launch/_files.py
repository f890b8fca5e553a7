"""Reads the inputs and returns the outputs of `testing.run_local`.

The engine reads tables, so that a test sees the rows and types of a job. Text needs no Java.
"""

from __future__ import annotations

import base64
import bz2
import datetime
import decimal
import glob
import gzip
import io
import itertools
import json
import lzma
import math
import os
import pathlib
import subprocess
import tempfile
from typing import Any, Iterator, Mapping

from .._errors import DefinitionError, describe
from .._operators import _lines as _rows
from .._records import _text, _values
from . import _command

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


def _lines(content: bytes) -> list[bytes]:
    lines = content.removeprefix(b"\xef\xbb\xbf").replace(b"\r\n", b"\n").split(b"\n")
    return lines[:-1] if lines[-1] == b"" else lines


def _from_engine(node: dict, paths: list[str]) -> list[tuple[str, list[bytes]]]:
    """Returns the name and the records of each file."""
    members = {name: value for name, value in node.items() if name not in ("line", "method")}
    ended = subprocess.run(
        [_command.launcher(), "package-read", json.dumps(members), *paths], capture_output=True, check=False
    )
    if ended.returncode != 0:
        raise ValueError(ended.stderr.decode("utf-8", "replace").strip().removeprefix("jangada: "))
    files: list[tuple[str, list[bytes]]] = []
    for line in ended.stdout.splitlines():
        if line[:1] == b"F":
            files.append((base64.b64decode(line[1:]).decode(), []))
        else:
            files[-1][1].append(base64.b64decode(line[1:]))
    return files


def _content(node: dict, source: Any) -> bytes:
    """Returns a file with the rows of a test."""
    kind = node["format"]
    if isinstance(source, str):
        if kind not in ("json", "csv"):
            raise DefinitionError("the input of this format must be a list of dicts, or a pathlib.Path")
        return _text.joined(source)
    if kind == "json":
        return b"".join(_text.dumps(row) + b"\n" for row in source)
    if kind == "csv":
        (found,) = _rows.positions_in_rows(iter(source))
        columns = {name: content for name, (_, content) in found.items()}
        style = _rows.Style(node["options"].get("separator", ","), False)
        pieces = _rows.write_csv(style, _rows.batches(iter(source)), columns)
        return b"".join([_values.split(piece)[1] for piece in pieces][1 if "columns" in node["options"] else 0 :])
    import pyarrow.parquet as pq  # type: ignore

    from .._operators import _arrow

    file = io.BytesIO()
    pq.write_table(_arrow.table_of(source), file, math.ceil(len(source) / 3) or 1)
    return file.getvalue()


def _given(node: dict, source: Any) -> list[bytes]:
    """Converts the records of a test as a file of the format would."""
    kind = node["format"]
    if kind == "documents":
        if not isinstance(source, Mapping):
            raise DefinitionError("read_documents needs a dict from the name of each file to its text as its input")
        return [_values.joined(name.encode(), _text.joined(text)) for name, text in source.items()]
    if kind == "text":
        return _lines(_text.joined(source)) if isinstance(source, str) else [_text.joined(record) for record in source]
    if kind in ("parquet", "avro", "table") and not isinstance(source, str):
        return [tagged(record) for record in source]
    with tempfile.TemporaryDirectory(prefix="jangada-") as directory:
        path = pathlib.Path(directory, "input")
        path.write_bytes(_content(node, source))
        options = {**node["options"], "partitions": "false"}
        if kind == "csv" and not isinstance(source, str):
            options["encoding"] = "UTF-8"
        return [record for _, records in _from_engine({**node, "options": options}, [str(path)]) for record in records]


def _parts(node: dict, records: list[bytes], tasks: int, file: str) -> Iterator[_Part]:
    """Divides the records of a file. Each part starts with the description of the table and any footer."""
    starts = (b"\nT", b"F") if node["format"] == "parquet-pieces" else (b"\nT",)
    head = list(itertools.takewhile(lambda record: record.startswith(starts), records[:2])) if "options" in node else []
    units: list[list[bytes]] = [[]]
    for record in records[len(head) :]:
        units[-1].append(record)
        if node["format"] != "parquet-pieces" or record[:1] == b"G":
            units.append([])
    units = list(filter(None, units))
    size = max(1, math.ceil(len(units) / tasks))
    for start in range(0, len(units) or len(head[:1]), size):
        part = _Part(itertools.chain(head, *units[start : start + size]))
        part.file = file
        yield part


def _text_records(node: dict, path: str) -> list[bytes]:
    suffix = os.path.splitext(path)[1]
    if suffix in (".zst", ".lz4"):
        return [record for _, records in _from_engine(node, [path]) for record in records]
    try:
        content = _DECOMPRESSORS.get(suffix, bytes)(pathlib.Path(path).read_bytes())  # type: ignore[operator]
    except (EOFError, OSError, ValueError, lzma.LZMAError) as error:
        if not node.get("skips"):
            raise
        return [f"\nDfile {path} is damaged: {error}".encode()]
    return _lines(content) if node["format"] == "text" else [_values.joined(path.encode(), content)]


def read(node: dict, source: Any, tasks: int) -> list[list]:
    """Returns the input of each task that reads a source."""
    source = [source] if isinstance(source, os.PathLike) else source
    if not isinstance(source, list) or not source or not all(isinstance(each, os.PathLike) for each in source):
        return list(_parts(node, _given(node, source), tasks, "input"))
    paths = list(_paths(source))
    if node["format"] in ("text", "documents"):
        files = [(path, _text_records(node, path)) for path in paths]
    else:
        files = _from_engine(node, [os.fspath(each) for each in source])
    return [part for path, records in files for part in _parts(node, records, tasks, path)]


def _read_back(node: dict, pieces: list[bytes]) -> list[dict]:
    """Stores the files of an output, and reads them as a later job would."""
    from .._operators import _task

    with tempfile.TemporaryDirectory(prefix="jangada-") as root:
        count = 0
        for heading, piece in map(_values.split, pieces):
            position, _, name = heading.decode().partition("\n")[0].split(" ", 2)
            directory, _, suffix = name.partition("/.")
            count += position == "0"
            path = pathlib.Path(root, directory, f"part-r-{count:05}{'.' * bool(suffix)}{suffix}{node['extension']}")
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("ab") as file:
                file.write(piece)
        if not any(path.is_file() for path in pathlib.Path(root).rglob("*")):
            return []
        if node["extension"] != ".parquet":
            return [_text.loads(row) for _, rows in _from_engine({"format": "table"}, [root]) for row in rows]
        from .._operators import _arrow

        records = [row for _, rows in _from_engine({"format": "parquet-pieces"}, [root]) for row in rows]
    _task.enter(_task.Task(lambda name, content: content, {}, ""))
    try:
        return [row for table in _arrow.read(None, None, False, iter(records)) for row in table.to_pylist()]
    finally:
        _task.enter(None)


def written(node: dict, records: list[bytes]) -> list:
    """Returns the lines or rows of an output."""
    if node["format"] == "pieces":
        return _read_back(node, records)
    if node["format"] != "text":
        return [json.loads(record.rpartition(b"\n")[2]) for record in records]
    for line in records:
        if b"\n" in line:
            raise ValueError(f"the job writes lines, but {describe(line.decode('utf-8', 'replace'))} has a line break")
    return [line.decode("utf-8", "surrogateescape") for line in records]
