"""Lists the libraries whose use of files we can follow. Any other native code may read files unnoticed.

A *name* is that of a module, followed by the attributes that some code takes of it, as in ``pyarrow.compute.add``.
"""

from __future__ import annotations

import importlib.machinery
import os
import re
import sys
from typing import Iterable

#: The name of a module that the code chooses while it runs.
ANY = "*"

#: The standard modules that open no file for their caller. Each list includes the native parts, less their underscore.
_COMPUTING = frozenset(
    "abc annotationlib array ast audioop base64 binascii bisect blake2 builtins calendar cloudpickle cmath"
    " collections colorsys contextlib contextvars copy copyreg csv dataclasses datetime decimal difflib email"
    " enum errno fnmatch fractions functools future__ graphlib hashlib heapq hmac html ipaddress itertools"
    " jangada json keyword math md5 numbers operator pprint queue quopri random re reprlib sched secrets sha1"
    " sha2 sha256 sha3 sha512 sre stat statistics string stringprep strptime struct textwrap thread threading"
    " time types typing typing_extensions unicodedata uuid warnings weakref weakrefset zlib".split()
)
#: The standard modules that reach files, programs and the network only in ways that `_reads` observes.
_OBSERVED = frozenset(
    "argparse asyncio atexit bz2 codecs compression concurrent configparser elementtree encodings fcntl"
    " filecmp fileinput ftplib gc genericpath getopt getpass gettext glob gzip http imaplib importlib inspect"
    " io locale logging lzma mailbox marshal mimetypes mmap multiprocessing netrc ntpath optparse os pathlib"
    " pickle pkgutil platform plistlib posix posixpath pyexpat resource select selectors shlex shutil signal"
    " smtplib socket sqlite3 ssl subprocess sys sysconfig tarfile tempfile tomllib traceback urllib wave xml"
    " xmlrpc zipfile zoneinfo".split()
)
#: The libraries whose native code works only on the values and the open files that it is given.
_NATIVE = frozenset("brotli charset_normalizer markupsafe numpy regex xxhash yaml".split())
#: The parts of Arrow that work in memory. Its readers and file systems open files in native code.
_ARROW = re.compile(
    r"pyarrow(\.lib)?\.(compute|_compute|types|__version__|(set_)?cpu_count|[A-Z]\w*(Array|Scalar|Type|Error)"
    r"|Arrow[A-Z]\w+|Array|Scalar|Table|RecordBatch|Schema|Field|Buffer|Tensor|NA|array|chunked_array|table"
    r"|record_batch|scalar|nulls|repeat|schema|field|py_buffer|concat_\w+|unify_schemas|infer_type|from_numpy_dtype"
    r"|type_for_alias|_reconstruct_\w+|_restore_\w+|null|bool_|u?int\d+|float\d+|decimal\d+|date\d+|time\d+|timestamp"
    r"|duration|month_day_nano_interval|uuid|json_|(large_)?(string|utf8|binary|list_?)(_?view)?|map_|struct"
    r"|dictionary|fixed_shape_tensor|run_end_encoded)(\..*)?"
)
#: The readers of pandas that open their files with Python's ``open``. The others pass a path to another library.
_PANDAS_READERS = ("read_csv", "read_fwf", "read_json", "read_pickle", "read_table")
_PANDAS_FILES = re.compile(r"pandas|.*\.(io|read_\w+|HDFStore|ExcelFile)(\..*)?")
#: A library that imports one of these standard modules can reach files through it.
_STANDARD_NATIVE = ("ctypes", "dbm", "shelve")

_STANDARD = os.path.join(os.path.dirname(os.__file__), "")
_IMPORT = re.compile(rb"^[ \t]*(?:from[ \t]+(\w+)[\w.]*[ \t]+import\b|import[ \t]+([\w., \t]+))", re.MULTILINE)


def _top(name: str) -> str:
    return name.partition(".")[0].lstrip("_")


def only_computes(name: str) -> bool:
    return _top(name) in _COMPUTING and name not in ("builtins", "builtins.open")


def is_known(name: str) -> bool:
    """Returns whether a name belongs to a library that this module lists."""
    top = _top(name)
    return top in _COMPUTING or top in _OBSERVED or top in _NATIVE or top in ("pandas", "pyarrow")


def _is_safe(name: str) -> bool:
    """Returns whether a name of a known library reaches files only through Python."""
    if _top(name) == "pyarrow":
        return bool(_ARROW.fullmatch(name))
    if _top(name) == "pandas":
        return name.rpartition(".")[2] in _PANDAS_READERS or not _PANDAS_FILES.fullmatch(name)
    return not name.startswith(("numpy.ctypeslib", "os.fwalk", "sqlite3.attach"))


def unobserved(name: str) -> str:
    """Returns the native code through which a name may read files, or an empty string.

    Of a library that is not known, it examines what this process has imported. The rest has not run.
    """
    if is_known(name):
        return "" if _is_safe(name) else name
    top = name.partition(".")[0]
    if top in sys.modules and _is_standard(top):
        return top
    loaded: dict[str, list[str]] = {}
    for each, module in list(sys.modules.items()):
        loaded.setdefault(each.partition(".")[0], []).append(getattr(module, "__dict__", {}).get("__file__") or "")
    pending = sorted(loaded) if name == ANY else [top]
    for each in pending:
        if each in loaded and each in ("pandas", "pyarrow", *_STANDARD_NATIVE):  # We do not see which parts it uses.
            return each
        if each in loaded and each != "__main__" and not is_known(each) and not _is_standard(each):
            if any(file.endswith(tuple(importlib.machinery.EXTENSION_SUFFIXES)) for file in loaded[each]):
                return each
            pending += sorted(set(_imports(loaded[each])).difference(pending))
    return ""


def _is_standard(top: str) -> bool:
    file = getattr(sys.modules.get(top), "__dict__", {}).get("__file__") or ""
    return top in sys.builtin_module_names or (file.startswith(_STANDARD) and "-packages" not in file)


def _imports(files: Iterable[str]) -> Iterable[str]:
    """Yields the top-level modules that some source files import, also inside functions."""
    for path in (each for each in files if each.endswith(".py") and os.path.isfile(each)):
        with open(path, "rb") as file:
            for module, several in _IMPORT.findall(file.read()):
                yield from re.findall(r"(?:^|,)\s*(\w+)", (module or several).decode())
