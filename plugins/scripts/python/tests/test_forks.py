"""A session keeps its interpreters, and no job sees what an earlier one has left in them. It needs Java and Linux."""

import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from unittest import mock

import jangada


def until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "the condition did not come true"
        time.sleep(0.02)


def is_alive(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except OSError:
        return False


def is_spare(pid):
    return os.readlink(f"/proc/{pid}/cwd") == "/"


def use_pandas():
    import numpy
    import pandas

    return len(pandas.DataFrame({"a": numpy.random.rand(2)}))


@unittest.skipUnless(sys.platform == "linux", "only Linux has a fork server")
class ForksTest(unittest.TestCase):
    session: jangada.Session
    servers: set[int]

    @classmethod
    def setUpClass(cls):
        cls.session = jangada.connect(progress=False)
        cls.servers = set()

    @classmethod
    def tearDownClass(cls):
        cls.session.close()
        until(lambda: not any(map(is_alive, cls.servers)))

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)

    def call(self, function):
        """Returns the result of a function in a task, and the parent of its process."""
        ((result, server),) = self.session.of([1]).map(lambda _: (function(), os.getppid())).collect()
        self.servers.add(server)
        return result, server

    def after(self, first, second):
        """Returns the results of two jobs that one server has run."""
        for _ in range(8):  # There may be several spares, which take turns.
            one, server = self.call(first)
            until(lambda server=server: is_spare(server))
            for _ in range(4):
                other, same = self.call(second)
                if same == server:
                    return one, other
        raise AssertionError("no interpreter was used again")

    def test_library_is_imported_once_and_keeps_no_state_of_a_job(self):
        def spoil():
            import json

            import pandas

            pandas.set_option("display.max_rows", 3)
            vars(json)["left"] = os.environ["LEFT"] = "left"
            with open(os.path.join(tempfile.gettempdir(), "left"), "w"):
                return use_pandas()

        def look():
            was_imported = "/pandas/" in pathlib.Path("/proc/self/maps").read_text()
            import json

            import pandas

            left = hasattr(json, "left"), "LEFT" in os.environ, os.listdir(tempfile.gettempdir())
            return was_imported, pandas.get_option("display.max_rows"), left

        self.assertEqual(self.after(spoil, look)[1], (True, 60, (False, False, [])))

    def test_jobs_draw_other_random_numbers(self):
        def draw():
            import random

            import numpy

            return float(numpy.random.rand()), random.random()

        drawn = [each for _ in range(2) for pair in self.after(draw, draw) for each in pair]
        self.assertEqual(len(set(drawn)), len(drawn))

    def test_variable_that_the_script_has_removed_is_gone(self):
        with mock.patch.dict(os.environ, RATE="7"):
            self.assertEqual(self.after(int, lambda: os.environ.get("RATE"))[1], "7")
        self.assertEqual([self.call(lambda: os.environ.get("RATE"))[0] for _ in range(3)], [None] * 3)

    def test_shipped_module_may_have_the_name_of_one_that_a_library_imports(self):
        self.after(use_pandas, use_pandas)
        (self.root / "calendar.py").write_text("IS_OURS = True\n")

        def is_ours(_):
            import calendar

            return getattr(calendar, "IS_OURS", False)

        options = [f"--file={self.root / 'calendar.py'}"]
        self.session.of([1]).map(is_ours).write_text(self.root / "out", options=options)
        self.assertEqual([part.read_text() for part in (self.root / "out").glob("part-*")], ["true\n"])

    def test_library_is_not_blamed_for_the_imports_of_an_earlier_job(self):
        self.after(use_pandas, use_pandas)
        site = self.root / "site-packages"
        site.mkdir()
        (site / "plain.py").write_text("def double(n): return 2 * n\ndef frame():\n    import pandas\n")
        with mock.patch.object(sys, "path", [*sys.path, str(site)]):
            self.addCleanup(sys.modules.pop, "plain")
            import plain

            calls = self.root / "calls"

            def double(number):
                with open(calls, "a") as file:
                    file.write("x")
                return plain.double(number)

            self.after(lambda: plain.double(use_pandas()), lambda: plain.double(1))
            doubled = self.session.of([2]).map(double).cache()
            self.assertEqual([doubled.collect(), doubled.collect(), calls.read_text()], [[4], [4], "x"])

    def test_process_that_a_function_has_started_ends_with_its_job(self):
        started, _ = self.call(lambda: subprocess.Popen(["sleep", "600"], start_new_session=True).pid)
        until(lambda: not is_alive(started))

    def test_spare_that_was_killed_is_replaced(self):
        _, server = self.call(int)
        until(lambda: is_spare(server))
        os.kill(server, signal.SIGKILL)
        until(lambda: not is_alive(server))
        self.assertEqual([self.call(lambda: 7)[0] for _ in range(3)], [7] * 3)

    def test_death_of_a_child_is_reported_with_its_signal(self):
        with self.assertRaisesRegex(jangada.JobFailed, "code 139 .segmentation fault"):
            self.call(lambda: os.kill(os.getpid(), signal.SIGSEGV))
