"""Runs scripts and their modules from texts, in this process, and gives the identity and the result of each node."""

from __future__ import annotations

import contextlib
import importlib
import json
import os
import pathlib
import sys
import tempfile
import types
from typing import Any, Iterator, Mapping, NamedTuple
from unittest import mock

import jangada
from jangada._definition import _builder, _plan
from jangada._launch import _local, _shipping
from jangada._records import _values

_PLACES = ("line", "method", "functions", "inputs", "side_inputs", "modules")


class Program(NamedTuple):
    plan: _plan.Plan
    shipment: _shipping.Shipment

    def identities(self) -> list[str]:
        """Returns what a cache compares of each node before it, and a resume of any other: also the earlier nodes."""
        found: list[str] = []
        cached = self.plan.before_caches()
        for index, node in enumerate(self.plan.nodes):
            # The end of a loop also follows from its conditions.
            sources = range(index) if node["op"] == "end" else [*node["inputs"], *node.get("side_inputs", ())]
            earlier = [
                "" if index in cached and self.plan.nodes[each]["op"] == "cache" else found[each] for each in sources
            ]
            own = {name: value for name, value in node.items() if name not in _PLACES}
            found.append(_shipping._identity.digest(json.dumps([own, earlier], default=repr)))
        return found

    def results(self, inputs: Mapping[str, Any]) -> dict[int, Any]:
        """Returns the bytes of each node's records. Those of a call that fails are the class of its exception."""
        results: dict[int, Any] = {}

        class Interpreter(_local._Interpreter):
            def _call(own, node: dict, parts: list[list]) -> list[list]:
                index = next(index for index, each in enumerate(self.plan.nodes) if each is node)
                own._entries.clear()  # Otherwise one side of a join would fail for the keys of the other.
                try:
                    records = super()._call(node, parts)
                except Exception as error:
                    results.setdefault(index, type(error).__name__)
                    raise
                if node["op"] == "call":  # In a loop, only the first iteration follows from earlier nodes.
                    results.setdefault(index, records)
                return records

            def _compute(own, node: dict, *parts: Any) -> list[list]:
                return [] if node["op"] == "write" else super()._compute(node, *parts)

        _values.register(self.shipment.definitions)
        with contextlib.suppress(Exception):
            Interpreter(self.plan, inputs, {}, {}).run()
        return results


@contextlib.contextmanager
def loaded(files: Mapping[str, str], directory: str | None = None) -> Iterator[Program]:
    """Runs the file ``job.py`` as a script, up to the submission of its job."""
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(directory or stack.enter_context(tempfile.TemporaryDirectory()))
        for name, text in files.items():
            (root / name).parent.mkdir(exist_ok=True)
            (root / name).write_text(text)
        main, defines = types.ModuleType("__main__"), []
        stack.callback(_forget, str(root), sys.modules["__main__"], os.getcwd())
        stack.enter_context(mock.patch.object(sys, "path", [str(root), *sys.path]))
        stack.enter_context(mock.patch.object(sys, "dont_write_bytecode", True))
        stack.enter_context(mock.patch.object(jangada, "run", defines.append))
        os.chdir(root)
        sys.modules["__main__"] = main
        importlib.invalidate_caches()
        exec(compile(files["job.py"], "job.py", "exec", dont_inherit=True), vars(main))
        plan, _ = _builder.build(defines[0], {})
        yield Program(plan, _shipping.Shipment(plan, []))


def _forget(root: str, main: types.ModuleType, directory: str) -> None:
    os.chdir(directory)
    sys.modules["__main__"] = main
    for name, module in list(sys.modules.items()):
        if (getattr(module, "__dict__", {}).get("__file__") or "").startswith(root):
            del sys.modules[name]
