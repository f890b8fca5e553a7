"""Tells the files of this package from the user's, so that messages and tracebacks point to the user's code."""

import os

DIRECTORY = os.path.dirname(os.path.abspath(__file__))

#: Code objects spell their file as the import did, which may differ from `DIRECTORY`.
_PREFIX = os.path.join(os.path.dirname(__file__), "")


def contains(file: str) -> bool:
    """Returns whether the file of a code object belongs to the package that this process has imported."""
    return file.startswith(_PREFIX)


def any_copy_contains(file: str) -> bool:
    """Like `contains`, but for any copy of the package.

    A function that was pickled by value has the path of the submitter's copy.
    """
    _, found, rest = file.rpartition(f"{os.sep}jangada{os.sep}")
    return bool(found) and os.path.isfile(os.path.join(DIRECTORY, rest))
