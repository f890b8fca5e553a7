"""Measures the cost of scheduling on a real cluster.

It uses only the command line, so it works for any commit. It needs Linux.
"""

import os
import subprocess
import time
from pathlib import Path

WARM_UP_TASKS = 10_000
TASKS = 20_000
MASTERS = ("m1", "m2", "m3")
WORKERS = ("w1", "w2")


def _jangada(clone, *words):
    command = [str(word) for word in (clone / "bin/jangada", *words)]
    done = subprocess.run(command, text=True, capture_output=True)
    if done.returncode:
        raise RuntimeError(f"{' '.join(command)} failed:\n{done.stderr[-1500:]}")
    return done.stdout.strip()


def _cpu_seconds(cluster, node):
    """Returns the CPU time of a node's own process, without its executors."""
    pid = (cluster / "pids" / f"{node}.pid").read_text().split()[0]
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def throughput(clone, work):
    """Runs tasks that do nothing on a new default cluster, and returns the figures by their names."""
    cluster = work / "cluster"
    masters = _jangada(clone, "cluster", "start", "--dir", cluster)
    try:
        _jangada(clone, "run", "noop", "--arg", f"tasks={WARM_UP_TASKS}", "--masters", masters)
        before = {node: _cpu_seconds(cluster, node) for node in MASTERS + WORKERS}
        start = time.monotonic()
        _jangada(clone, "run", "noop", "--arg", f"tasks={TASKS}", "--masters", masters)
        elapsed = time.monotonic() - start
        millis = {node: (_cpu_seconds(cluster, node) - spent) * 1000 / TASKS for node, spent in before.items()}
    finally:
        _jangada(clone, "cluster", "stop", "--dir", cluster)
    *followers, leader = sorted(millis[master] for master in MASTERS)
    return {
        "Tasks per second": TASKS / elapsed,
        "CPU ms per task, leader": leader,
        "CPU ms per task, each follower": sum(followers) / len(followers),
        "CPU ms per task, workers without executors": sum(millis[worker] for worker in WORKERS),
    }
