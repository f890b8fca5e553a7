"""Refuses versions of Python and of libraries that are older than the oldest that we test.

This module runs on any version of Python 3, and imports nothing else of the package.
"""

import re
import sys

#: pyproject.toml and the wheel's metadata declare the same versions.
OLDEST = {"python": (3, 9), "cloudpickle": (2, 0), "pyarrow": (15, 0), "pandas": (1, 5), "numpy": (1, 23)}

#: A newer Python needs a newer cloudpickle: 3.11 changed code objects, and 3.14 changed annotations.
_OLDEST_CLOUDPICKLE_SINCE = {(3, 11): (2, 1), (3, 14): (3, 1, 2)}


def check_python() -> None:
    """Raises ImportError if the interpreter is too old."""
    if sys.version_info < OLDEST["python"]:
        raise ImportError(
            "jangada needs Python %d.%d or later, but %s is Python %d.%d: run the script with a newer Python"
            % (OLDEST["python"] + (sys.executable,) + sys.version_info[:2])
        )


def check(library, error=ImportError):
    """Returns an imported library, or raises an error of the given class if it is too old."""
    name, found = library.__name__, library.__version__
    oldest = OLDEST[name]
    if name == "cloudpickle":
        oldest = max(
            [oldest] + [version for python, version in _OLDEST_CLOUDPICKLE_SINCE.items() if sys.version_info >= python]
        )
    if tuple(int(each) for each in re.findall(r"\d+", found)[:3]) < oldest:
        wanted = ".".join(map(str, oldest))
        raise error(
            "jangada needs %s %s or later, but %s has %s: upgrade it with pip install '%s>=%s'"
            % (name, wanted, sys.executable, found, name, wanted)
        )
    return library
