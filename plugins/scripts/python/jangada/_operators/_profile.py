"""Finds the line of the job's own code that a task is running, or waiting in."""

from __future__ import annotations

import functools
import os
import sys
import threading
from types import FrameType

from .. import _package


def line_name(file: str, line: int | None) -> str:
    return f"{'cell' if 'ipykernel' in file else os.path.basename(file)}:{line}"


@functools.lru_cache(maxsize=1000)
def _owner(file: str) -> str:
    if _package.any_copy_contains(file):
        return "engine"
    is_installed = file.startswith(("<", sys.prefix + os.sep + "lib", sys.base_prefix + os.sep + "lib"))
    return "library" if is_installed or "-packages" + os.sep in file else "job"


def current_line() -> str | None:
    """Returns the innermost line of the job's code in the main thread, or None if this package is at work."""
    frame: FrameType | None = sys._current_frames().get(threading.main_thread().ident or 0)
    while frame is not None and _owner(frame.f_code.co_filename) == "library":
        frame = frame.f_back
    if frame is None or _owner(frame.f_code.co_filename) == "engine":
        return None
    return line_name(frame.f_code.co_filename, frame.f_lineno)
