"""Map and reduce jobs in Python, for a laptop or a Jangada cluster.

A script defines its job in a function, and passes that function to `run`::

    from jangada import Job, run

    def define(job: Job) -> None:
        job.read_text().flat_map(str.split).count().write_text()

    if __name__ == "__main__":
        run(define)

Run it with ``python3 wordcount.py books --output counts``. Test it with `jangada.testing.run_local`.
"""

from ._errors import DefinitionError, JobFailed
from ._graph import Counter, DataSet, Job, KeyedDataSet, Loop, SideInput
from ._submit import Result, run, submit

__version__ = "0.1.0"

__all__ = [
    "Counter",
    "DataSet",
    "DefinitionError",
    "Job",
    "JobFailed",
    "KeyedDataSet",
    "Loop",
    "Result",
    "SideInput",
    "run",
    "submit",
]
