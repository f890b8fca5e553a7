"""The graph of a job, and its translation into the plan for the engine; see docs/internals/formats/scripts.md."""

from __future__ import annotations

import functools
import itertools
import os
import sys
import types
from typing import Any, Callable, Collection, Iterator, NamedTuple, Sequence

from .. import _package
from .._errors import DefinitionError
from .._operators import _calls, _checks, _task
from .._operators._functions import Chain, Function, join_keys
from .._operators._task import Label
from .._records import _text, _values

#: The name of the output that lists skipped records.
REJECTS = "_rejects"

_MAX_LABEL_METHODS = 4
_numbers = itertools.count()


class CacheCall(NamedTuple):
    line: str
    version: str | None


class Node:
    """One operator.

    Attributes:
        form: The form of the node's records, which is a key of `_functions.DECODERS`.
        loop: The node that begins the loop whose body contains this node.
        sides: The nodes of the broadcast variables. The end of a loop has its conditions here.
        is_located: Whether a record of this node is processed before the next one is read from its file.
        is_optional: Whether the package has added the node in case that it is needed.
        cache: The call of ``cache`` on this node.
    """

    def __init__(self, op: str, inputs: Sequence[Node], form: str, loop: Node | None, members: dict) -> None:
        if _task.is_running():
            raise DefinitionError("a function calls an operator: call operators only where the job is defined")
        self.op, self.inputs, self.form, self.loop, self.members = op, list(inputs), form, loop, members
        self.number = next(_numbers)
        self.method, self.line = caller(op)
        self.sides: list[Node] = []
        self.function: Function | None = None
        self.variables: list[_Variable] = []
        self.is_located = op == "read"
        self.is_optional = False
        self.cache: CacheCall | None = None

    @property
    def label(self) -> Label:
        return Label(f"{self.method} ({self.line})")

    def __reduce__(self) -> tuple:
        raise DefinitionError(
            "a data set has no records inside a function: use a join, or pass its broadcast_list() after the function"
        )


def caller(method: str = "") -> tuple[str, str]:
    """Returns the method of this package that the user has called, and the line of that call."""
    frame = sys._getframe(1)
    while frame.f_back is not None and _package.contains(frame.f_code.co_filename):
        method, frame = frame.f_code.co_name, frame.f_back
    file = frame.f_code.co_filename
    return method, f"{'cell' if 'ipykernel' in file else os.path.basename(file)}:{frame.f_lineno}"


def label() -> Label:
    return Label("{} ({})".format(*caller()))


class _Variable(NamedTuple):
    """A variable of a function, with the value that it had when the function was passed to its operator."""

    name: str
    holder: Any
    value: Any

    def is_assigned(self) -> bool:
        try:
            now = self.holder[self.name] if type(self.holder) is dict else self.holder.cell_contents
        except (KeyError, ValueError):
            return False
        return now is not self.value and not (
            type(now) is type(self.value) and type(now) in (str, int, float) and now == self.value
        )


def variables(function: Any, depth: int = 5) -> Iterator[_Variable]:
    """Yields the variables that a function captures, and the global variables of the script that it uses.

    It also follows the functions that these variables hold.
    """
    if isinstance(function, _calls.Caller):
        function = function.function
    if depth == 0 or not isinstance(function, types.FunctionType):
        return
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
        try:
            value = cell.cell_contents
        except ValueError:  # The variable gets its first value later.
            continue
        yield _Variable(name, cell, value)
        yield from variables(value, depth - 1)
    if function.__module__ == "__main__":
        from .._code import _bytecode

        for name in sorted({path[0] for path in _bytecode.read(function.__code__).globals}):
            if name in function.__globals__:
                value = function.__globals__[name]
                if getattr(value, "__qualname__", None) != name:  # A notebook may define a function or class again.
                    yield _Variable(name, function.__globals__, value)
                yield from variables(value, depth - 1) if value is not function else ()


def ancestors(ends: Sequence[Node]) -> list[Node]:
    """Returns some nodes and all that they depend on, in the order of their definition."""
    found = set(ends)
    pending = list(ends)
    while pending:
        node = pending.pop()
        new = set(node.inputs + node.sides) - found
        found |= new
        pending += new
    return sorted(found, key=lambda node: node.number)


class Plan:
    """The nodes of a job as the engine sees them. Consecutive functions are one node, and run in one process.

    Attributes:
        nodes: The JSON of each node. The member ``functions`` of a call is an index into `chains`.
    """

    def __init__(self, sinks: Sequence[Node], suppressed: Collection[str], requirements: Sequence[Node] = ()) -> None:
        self.nodes: list[dict[str, Any]] = []
        self.chains: list[Chain] = []
        self._ids: dict[Node, int] = {}
        self._rejects: list[int] = []
        #: By node, the function that checks the keys after its cache. The node's own function may not run at all.
        self._after_cache: dict[Node, Function] = {}
        order = ancestors([*sinks, *requirements])
        readers: dict[Node, list[Node]] = {node: [] for node in order}
        for node in order:
            if "CAPTURE" not in suppressed:
                check_variables(node.variables, node.line, functools.partial(_checks.refusal, "CAPTURE"))
            for source in node.inputs + node.sides:
                readers[source].append(node)
        if "LOST_ORDER" not in suppressed:
            _checks.check_order(list(sinks), readers)
        self._functions = {node: node.function for node in order if node.function}
        for node, function in self._functions.items():
            if function.watch and function.watch.name in suppressed:
                self._functions[node] = function._replace(watch=None)
        if any(sink.op != "discard" for sink in sinks):  # A job without an output has no store.
            for join in (node for node in order if node.op == "join"):
                self._check_keys(join)
        else:
            for node in (node for node in order if node.function and node.function.uses_store):
                raise DefinitionError(
                    f"{node.label} remembers results with the job's output, but discard leaves none: write the results"
                )
        waiting: dict[Node, list[Node]] = {}
        for node in order:
            if node.function is None:
                added = self._add(node.op, node, [self._ids[each] for each in node.inputs], **node.members)
                self._ids[node] = self._add_key_check(node, self._add_cache(node, added))
                continue
            chain = [*(waiting.pop(node.inputs[0], []) if node.inputs else []), node]
            if node.op == "call" and len(readers[node]) == 1 and not node.cache and _may_share(chain, *readers[node]):
                waiting[node] = chain
            else:
                self._ids[node] = self._add_key_check(node, self._add_chain(chain))
        if self._rejects:
            self._add_rejects(sinks)

    def before_caches(self) -> dict[int, bool]:
        """Returns the indexes of the nodes whose records lead to a cache, each with whether all such have a version."""
        found: dict[int, bool] = {}
        for index, node in reversed(list(enumerate(self.nodes))):
            if node["op"] == "cache":
                found[index] = node["version"] is not None
            for each in node["inputs"] if index in found else ():
                found[each] = found[index] and found.get(each, True)
        return found

    def _check_keys(self, join: Node) -> None:
        """Lets the functions that compute the keys of a join compare their kinds.

        A resume does not see the earlier entries.
        """
        name = Label(f"keys-{os.urandom(8).hex()}")
        for node in dict.fromkeys(_producers(join.inputs)):
            functions = self._after_cache if node.cache else self._functions
            function = functions.get(node) or Function(iter, _values.pack_pair)
            functions[node] = function._replace(
                stage=functools.partial(join_keys, function.stage, join.label, name), uses_store=True
            )

    def _add(self, op: str, origin: Node, inputs: list[int], **members: Any) -> int:
        self.nodes.append({"op": op, "inputs": inputs, "method": origin.method, "line": origin.line, **members})
        return len(self.nodes) - 1

    def _add_cache(self, node: Node, source: int) -> int:
        return self._add("cache", node, [source], method="cache", **node.cache._asdict()) if node.cache else source

    def _add_key_check(self, node: Node, source: int) -> int:
        if node not in self._after_cache:
            return source
        chain = Chain("pairs", (self._after_cache[node],), (node.label,))
        return self._add_call("call", node, [source], chain, method="cache", store=True)

    def _add_call(self, op: str, origin: Node, inputs: list[int], chain: Chain, **members: Any) -> int:
        self.chains.append(chain)
        return self._add(op, origin, inputs, functions=len(self.chains) - 1, **members)

    def _add_chain(self, nodes: list[Node]) -> int:
        first = nodes[0]
        functions = tuple(self._functions[node] for node in nodes)
        chain = Chain(
            first.inputs[0].form if first.inputs else "bytes",
            functions,
            tuple(node.label for node in nodes),
        )
        call = self._add_call(
            first.op,
            first,
            [self._ids[each] for each in first.inputs],
            chain,
            method=", ".join(list(dict.fromkeys(node.method for node in nodes))[:_MAX_LABEL_METHODS]),
            side_inputs=[self._ids[side] for node in nodes for side in node.sides],
            store=any(function.uses_store for function in functions),
            may_stop=any(node.members.get("may_stop") for node in nodes),
            runs_empty=functions[0].runs_empty,
            title=next((node.members["title"] for node in reversed(nodes) if "title" in node.members), None),
            resources=next(filter(None, map(_needs, nodes)), None),
        )
        call = self._add_cache(nodes[-1], call)  # It holds the skipped records too.
        if not any(function.skips for function in functions):
            return call
        if first.loop:
            raise DefinitionError(
                f'{first.label} is in a loop, where on_error="skip" is not possible: catch the exception in the'
                " function"
            )
        self._rejects.append(call)
        return self._add("select", first, [call], tag=0)

    def _add_rejects(self, sinks: Sequence[Node]) -> None:
        origin = sinks[-1]
        if any(sink.op != "write" for sink in sinks):
            raise DefinitionError(
                f'{origin.label} leaves no place for the records that on_error="skip" lists: write files instead'
            )
        rejects, *others = [self._add("select", origin, [call], tag=1, method="rejects") for call in self._rejects]
        for other in others:
            rejects = self._add("union", origin, [rejects, other], method="rejects")
        chain = Chain("groups", (Function(_calls.list_rejects, _text.dumps),), (Label("rejects"),))
        lines = self._add_call(
            "call", origin, [self._add("group", origin, [rejects], method="rejects")], chain, method="rejects"
        )
        self._add("write", origin, [lines], format="json", output=REJECTS, method="rejects")


def _producers(nodes: Sequence[Node]) -> Iterator[Node]:
    """Yields the nearest functions and caches whose pairs the engine passes on to some nodes.

    A semi or anti join passes on its left side.
    """
    for node in nodes:
        if node.function or node.cache:
            yield node
        else:
            yield from _producers(node.inputs[:1] if node.op == "join" else node.inputs)


def _needs(node: Node) -> dict:
    return node.function.caller.needs if node.function and node.function.caller else {}


def _may_share(chain: list[Node], reader: Node) -> bool:
    return reader.op == "call" and reader.loop is chain[-1].loop and not (_needs(reader) and any(map(_needs, chain)))


def check_variables(
    captured: Sequence[_Variable], line: str, refusal: Callable[[str], Exception] = DefinitionError
) -> None:
    """Refuses a variable that was assigned after a function captured it, such as the variable of a for loop."""
    for variable in captured:
        if variable.is_assigned():
            name = variable.name
            raise refusal(
                f"the function at {line} uses the variable '{name}', which was assigned again: functions run later and"
                " see only its last value, so call the operator again, or bind the value, as in lambda record,"
                f" {name}={name}: ..."
            )
