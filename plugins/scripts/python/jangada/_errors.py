"""The exceptions of the package, and the parts of their messages."""

from __future__ import annotations

import reprlib
from typing import Any

_short = reprlib.Repr()
_short.maxstring = _short.maxother = 120
_short.maxlist = _short.maxdict = 12


def describe(value: Any) -> str:
    """Returns the start of a value's representation, for messages."""
    return _short.repr(value)


def advise(error: Any, advice: str) -> None:
    """Attaches a remedy to an exception of any class. The report of the failed task shows it."""
    error._jangada_advice = advice


def blame(error: Any, subject: str) -> None:
    """Notes the input on which an exception was raised. The report of the failed task names it."""
    error._jangada_subject = subject


class DefinitionError(Exception):
    """Reports a mistake in the definition of a job or in its arguments. Another attempt would not help."""


class TooManyErrors(DefinitionError):
    """Reports that more records were skipped than ``max_errors`` allows. The job fails as it does after a check."""


#: The exit code of a job that has failed a check.
CHECK_FAILED = 9


class JobFailed(Exception):
    """Reports that a job has failed, was cancelled or was refused.

    Attributes:
        exit_code: The exit code of ``jangada run``.
        job: The id of the job, or None if it was refused.
    """

    def __init__(self, message: str, exit_code: int, job: str | None = None) -> None:
        super().__init__(message)
        self.exit_code = exit_code
        self.job = job

    def __reduce__(self) -> tuple:
        return JobFailed, (str(self), self.exit_code, self.job)
