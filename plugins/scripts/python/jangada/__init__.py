"""Map and reduce jobs in Python, for a laptop or a Jangada cluster.

A script defines its job in a function, and passes that function to `run`::

    from jangada import JobBuilder, run

    def define(job: JobBuilder) -> None:
        job.read_text().flat_map(str.split).count_by_value().write_text()

    if __name__ == "__main__":
        run(define)

Run it with ``python3 wordcount.py books --output counts``. Test it with `jangada.testing.run_local`.

A notebook or a program with several jobs uses a session::

    with jangada.connect() as session:
        counts = session.read_text("books").flat_map(str.split).count_by_value().collect()
"""

from . import _versions

_versions.check_python()

from ._definition._aggregates import Aggregates
from ._definition._builder import JobBuilder
from ._definition._graph import Broadcast, DataSet, Iteration, Joined, KeyedDataSet, KeyedJoined
from ._errors import DefinitionError, JobFailed
from ._launch._session import JobHandle, Session, connect
from ._launch._submit import Result, run, submit
from ._operators._calls import Options
from ._operators._task import Counter, Secret

__version__ = "0.0.0"

__all__ = [
    "Aggregates",
    "Broadcast",
    "Counter",
    "DataSet",
    "DefinitionError",
    "Iteration",
    "JobBuilder",
    "JobFailed",
    "JobHandle",
    "Joined",
    "KeyedDataSet",
    "KeyedJoined",
    "Options",
    "Result",
    "Secret",
    "Session",
    "connect",
    "run",
    "submit",
]
