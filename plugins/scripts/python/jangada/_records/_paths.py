"""Names the key=value directories of a partitioned table, as Hive, Spark and the engine do."""

from __future__ import annotations

import re
import urllib.parse
from typing import Any, Iterable, Sequence

from .._errors import DefinitionError, describe

_MISSING = "__HIVE_DEFAULT_PARTITION__"
_ESCAPED = re.compile(r"""[\0-\x1f\x7f-\x9f"#%'*/:=?\\{[\]^]""")
_LOOKS_TYPED = re.compile(r"\s*([-.0-9]|(true|false|nan|inf|infinity)\s*$)", re.IGNORECASE)


def looks_typed(text: str) -> bool:
    """Returns whether a reader could take a text for a number, a date or a truth value."""
    return bool(_LOOKS_TYPED.match(text))


def any_looks_typed(texts: Iterable[str]) -> bool:
    return any(map(_LOOKS_TYPED.match, texts))


def _escaped(text: str) -> str:
    return _ESCAPED.sub(lambda match: urllib.parse.quote(match[0], safe=""), text)


def _name(column: str, value: Any) -> str:
    text = _MISSING if value is None else str(value).lower() if type(value) is bool else str(value)
    if isinstance(value, (bytes, list, dict)) or (value is not None and text in ("", _MISSING)) or "\0" in text:
        raise DefinitionError(
            f"the value {describe(value)} of the column '{column}' cannot name a directory: replace it, or use None"
        )
    if text.lower() == "null":  # DuckDB would read it as a missing value.
        return f"{_escaped(column)}=%{ord(text[0]):X}{text[1:]}"
    return f"{_escaped(column)}={_escaped(text)}"


def directories(columns: Sequence[str], values: Sequence[Any], types: Sequence[str]) -> str:
    """Returns the path for some values.

    If a reader would not detect their types, the path ends with a suffix for the file's name that records them.
    """
    path = "/".join(map(_name, columns, values))
    if all(
        value is None or kind in ("long", "date", "boolean") or (kind == "string" and not looks_typed(str(value)))
        for value, kind in zip(values, types)
    ):
        return path
    names = ["null" if value is None else re.sub("[(,]", "_", kind).rstrip(")") for value, kind in zip(values, types)]
    return f"{path}/.as-{'-'.join(names)}"
