#!/usr/bin/env python3
"""Measures the tasks per second of a real cluster, and the CPU time of each. It needs Linux, and an idle machine."""

import concurrent.futures
import contextlib
import os
import subprocess
import tempfile
import time
from pathlib import Path

HOME = Path(__file__).resolve().parent.parent.parent
WARM_UP_TASKS = 10_000
TASKS = 20_000
SAMPLE_SECONDS = 0.2
MASTERS = ("m1", "m2", "m3")
WORKERS = ("w1", "w2")


def _jangada(clone, *words):
    command = [str(word) for word in (clone / "bin/jangada", *words)]
    done = subprocess.run(command, text=True, capture_output=True)
    if done.returncode:
        raise RuntimeError(f"{' '.join(command)} failed:\n{done.stderr[-1500:]}")
    return done.stdout.strip()


def _pid(cluster, node):
    return (cluster / "pids" / f"{node}.pid").read_text().split()[0]


def _cpu_seconds(pid):
    """Returns the CPU time of one process, without its children."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def _sample_descendants(pid, seconds):
    """Records the CPU time of each descendant of a process. An executor that has exited can no longer be asked."""
    for children in Path(f"/proc/{pid}/task").glob("*/children"):
        with contextlib.suppress(OSError):
            for child in children.read_text().split():
                seconds[child] = _cpu_seconds(child)
                _sample_descendants(child, seconds)


def throughput(clone, work, tasks=TASKS):
    """Runs tasks that do nothing on a new default cluster, and returns the figures by their names."""
    cluster = work / "cluster"
    masters = _jangada(clone, "cluster", "start", "--dir", cluster)
    try:
        _jangada(clone, "run", "noop", "--arg", f"tasks={WARM_UP_TASKS}", "--masters", masters)
        pids = {node: _pid(cluster, node) for node in MASTERS + WORKERS}
        before = {node: _cpu_seconds(pid) for node, pid in pids.items()}
        executors = {}
        for worker in WORKERS:
            _sample_descendants(pids[worker], executors)
        executors_before = sum(executors.values())
        start = time.monotonic()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            job = pool.submit(_jangada, clone, "run", "noop", "--arg", f"tasks={tasks}", "--masters", masters)
            while concurrent.futures.wait([job], timeout=SAMPLE_SECONDS).not_done:
                for worker in WORKERS:
                    _sample_descendants(pids[worker], executors)
            job.result()
        elapsed = time.monotonic() - start
        millis = {node: (_cpu_seconds(pids[node]) - spent) * 1000 / tasks for node, spent in before.items()}
        executor_millis = (sum(executors.values()) - executors_before) * 1000 / tasks
    finally:
        _jangada(clone, "cluster", "stop", "--dir", cluster)
    *followers, leader = sorted(millis[master] for master in MASTERS)
    return {
        "Tasks per second": tasks / elapsed,
        "CPU ms per task, leader": leader,
        "CPU ms per task, each follower": sum(followers) / len(followers),
        "CPU ms per task, workers and executors": sum(millis[worker] for worker in WORKERS) + executor_millis,
    }


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="jangada-coordinator") as directory:
        for name, value in throughput(HOME, Path(directory)).items():
            print(f"{name}: {value:,.2f}")
