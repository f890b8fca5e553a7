"""Runs a job in a unit test, in the calling process, without Java.

::

    from jangada.testing import run_local

    def test_counts_words():
        assert run_local(define, "a b\na").output == ["a\t2", "b\t1"]

Functions and records are pickled as on a cluster, and the records are spread over several tasks. A value that a cluster
would refuse therefore fails the test too. Exceptions of the job's functions reach the caller unchanged.
"""

from ._launch._local import LocalResult, run_local

__all__ = ["LocalResult", "run_local"]
