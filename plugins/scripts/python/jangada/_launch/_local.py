"""Runs a plan in the calling process. Only tables need Java. `jangada.testing` exports this module."""

from __future__ import annotations

import getpass
import io
import itertools
import os
import pickle
import random
import re
from typing import Any, Callable, Iterable, Mapping, NamedTuple

from .._code import _modules
from .._definition import _builder, _plan, _tables
from .._errors import CHECK_FAILED, DefinitionError, JobFailed, describe
from .._operators import _task
from .._records import _text, _values
from . import _files, _shipping

_TASKS = 3


class LocalResult(NamedTuple):
    """The result of `run_local`. Pairs are in the order of their keys after a grouping or a join.

    Attributes:
        output: The lines that ``write_text`` wrote, or the records of any other format.
        outputs: The same for each named output.
        data: The objects of the data set that the job saved, by its name.
        counters: The totals of the counters.
    """

    output: list[Any]
    outputs: dict[str, list[Any]]
    data: dict[str, dict[Any, Any]]
    counters: dict[str, int]


def run_local(
    define: Callable[[_builder.JobBuilder], object],
    input: str | os.PathLike | Iterable[Any] | Mapping[str, str] | None = None,
    *,
    inputs: Mapping[str, Any] | None = None,
    args: Mapping[str, object] | None = None,
    data: Mapping[str, Mapping[Any, Any]] | None = None,
    secrets: Mapping[str, str] | None = None,
) -> LocalResult:
    """Runs a job and returns what it wrote.

    Args:
        input: The unnamed input. It is a ``pathlib.Path`` of local files, or a list of such paths. For ``read_text``,
            it may also be a text or a list of lines. For a table format, it may be a list of dicts, which are converted
            as the format would do. For ``read_documents``, it may be a dict from file names to texts.
        inputs: The named inputs, in the same forms.
        args: The job's arguments. They are converted to strings.
        data: The named data sets that the job loads or appends to.
        secrets: The values of the job's secrets, by their names. They are not masked.

    Raises:
        DefinitionError: If the definition is invalid, or an input or a secret is missing.
        JobFailed: If a record fails a check of ``require``.
    """
    sources = {**(inputs or {}), **({} if input is None else {"": input})}
    arguments = {name: str(value) for name, value in (args or {}).items()}
    plan, options = _builder.build(define, arguments, is_local=True)
    try:
        values = {name: ({} if secrets is None else secrets)[name] for name in options.get("secrets", ())}
    except KeyError as missing:
        raise DefinitionError(f"the job uses the secret {missing}: pass it in secrets") from None
    _values.register(_shipping.Shipment(plan, []).definitions)
    return _Interpreter(plan, sources, data or {}, values).run()


class SecretFiles(dict):
    """The secrets of the local user, from the files that an embedded cluster would read."""

    def __missing__(self, name: str) -> str:
        directory = os.environ.get("JANGADA_SECRET_DIR") or os.path.expanduser("~/.jangada/secrets")
        path = os.path.join(directory, getpass.getuser(), name)
        try:
            with open(path, encoding="utf-8", newline="") as file:
                return re.sub(r"\r?\n\Z", "", file.read())
        except FileNotFoundError:
            raise DefinitionError(f"the secret {name} is missing: put its value into the file {path}") from None


def _copy(chain: Any) -> Any:
    """Copies functions with their variables.

    Classes stay the same, because unpickling one would change the original. So do the functions with a
    ``functools.cache``, whose pickle is only a name.
    """
    classes: list = []

    class Pickler(_values.BasePickler):
        def persistent_id(self, value: Any) -> int | None:
            if not isinstance(value, (type, _modules.CACHED)) and value is not os.environ and type(value) is not object:
                return None
            classes.append(value)
            return len(classes) - 1

    class Unpickler(pickle.Unpickler):
        def persistent_load(self, index: int) -> Any:
            return classes[index]

    file = io.BytesIO()
    Pickler(file, _values.PROTOCOL).dump(chain)
    return Unpickler(io.BytesIO(file.getvalue())).load()


def _groups(pairs: Iterable[bytes]) -> dict[bytes, list]:
    groups: dict[bytes, list] = {}
    for key, value in map(_values.split, pairs):
        groups.setdefault(key, []).append(value)
    return dict(sorted(groups.items()))


def _join(left: list, right: list, kind: str) -> list:
    lefts, rights = _groups(left), _groups(right)
    joined = []
    for key in sorted({*lefts, *rights}):
        own, others = lefts.get(key, []), rights.get(key, [])
        if kind in ("semi", "anti"):
            values = own if bool(others) == (kind == "semi") else []
        else:
            own, others = own or [b""] * (kind == "full"), others or [b""] * (kind != "inner")
            values = [_values.joined(value, other) for value in own for other in others]
        joined += [_values.joined(key, value) for value in values]
    return joined


def _divide(records: list, tasks: int = _TASKS) -> list[list]:
    size = max(1, -(-len(records) // tasks))
    return [records[start : start + size] for start in range(0, len(records), size)]


class _Interpreter:
    """Computes each node of a plan as a list of parts.

    A part is a list of encoded records, and the input of one task.
    """

    def __init__(
        self, plan: _plan.Plan, sources: Mapping[str, Any], data: Mapping[str, Mapping], secrets: Mapping[str, str]
    ) -> None:
        self._secrets = secrets
        self._plan = plan
        self._sources = {
            name: each if isinstance(each, (str, Mapping, os.PathLike)) else list(each)
            for name, each in sources.items()
        }
        self._data = data
        self._parts: dict[int, list[list]] = {}
        self._entries: dict[str, bytes] = {}
        self._iteration = 0
        self._before: dict[str, int] = {}
        self._result = LocalResult([], {}, {}, {})

    def run(self) -> LocalResult:
        self._run(0, len(self._plan.nodes))
        return self._result

    def _run(self, start: int, end: int) -> None:
        index = start
        while index < end:
            node = self._plan.nodes[index]
            if node["op"] == "iterate":
                index = self._loop(index)
            elif node["op"] == "call":
                self._parts[index] = self._call(node, self._parts[node["inputs"][0]])
            else:
                self._parts[index] = self._compute(node, *[self._parts[each] for each in node["inputs"]])
            index += 1

    def _records(self, index: int) -> list:
        node = self._plan.nodes[index]
        if node["op"] == "counter":
            return [b"%d" % (self._result.counters.get(node["name"], 0) - self._before.get(node["name"], 0))]
        return [record for part in self._parts[index] for record in part]

    def _loop(self, start: int) -> int:
        nodes = self._plan.nodes
        end = next(index for index in range(start, len(nodes)) if nodes[index]["op"] == "end")
        conditions = [node for node in nodes[start:end] if node["op"] == "until"]
        current = self._parts[nodes[start]["inputs"][0]]
        for self._iteration in range(1, nodes[start]["limit"] + 1):
            self._before = dict(self._result.counters)
            self._parts[start] = current
            self._run(start + 1, end)
            current = self._parts[nodes[end]["inputs"][0]]
            if any(self._call(node, [[b""]]) == [[b"true"]] for node in conditions):
                break
        else:
            if conditions and not any(node["op"] == "allow_unconverged" for node in nodes[start:end]):
                raise RuntimeError(
                    "the loop has not converged: raise its limit, or accept such a result with allow_unconverged"
                )
        self._parts[end] = current
        return end

    def _store(self, name: str, content: bytes | None) -> bytes | None:
        return self._entries.get(name) if content is None else self._entries.setdefault(name, content)

    def _call(self, node: dict, parts: list[list]) -> list[list]:
        sides = [self._records(each) for each in node.get("side_inputs", ())]
        samples: dict = {}
        instances: dict = {}
        outputs = []
        for part in filter(None, parts):
            if not instances:
                chain = _copy(self._plan.chains[node["functions"]])
            task = _task.Task(self._store, instances, node["code"])
            task.secrets = self._secrets
            task.file = getattr(part, "file", None)
            _task.enter(task)
            try:
                outputs.append(list(chain.run([(part, getattr(part, "offsets", ()))], sides, samples)))
            finally:
                _task.enter(None)
            for name, count in task.counters.items():
                self._result.counters[name] = self._result.counters.get(name, 0) + count
        return outputs

    def _compute(self, node: dict, first: Any = (), second: Any = ()) -> list[list]:
        op = node["op"]
        records = [record for part in first for record in part]
        if op == "read":
            return [part for name in node["names"] or [""] for part in self._read(name, node)]
        if op in ("query", "pipe"):
            raise DefinitionError(
                f"{node['method']} ({node['line']}) needs the engine: test this job with jangada.connect()"
            )
        if op == "load":
            return _divide(self._load(node["name"], node["keys"]))
        if op == "generate":
            return _divide([b"%d" % task for task in range(node["tasks"])])
        if op == "group":
            groups = [
                [_values.joined(b"" if i else key, v) for i, v in enumerate(values)]
                for key, values in _groups(records).items()
            ]
            return [list(itertools.chain.from_iterable(part)) for part in _divide(groups)]
        if op == "join":
            return _divide(_join(records, [record for part in second for record in part], node["kind"]))
        if op == "union":
            return first + second
        if op == "select":
            return [[record[1:] for record in part if record[0] == node["tag"]] for part in first]
        if op == "repartition":
            return [records[task :: node["tasks"]] for task in range(node["tasks"])]
        if op == "sort":
            by_value = sorted(map(_values.split, records), key=lambda pair: pair[1])
            return _divide(
                [value for _, value in sorted(by_value, key=lambda pair: pair[0], reverse=node["descending"])][
                    : node["limit"]
                ]
            )
        if op == "sample":
            draws = random.Random(f"{node['seed']} {node['inputs']}")
            return _divide([record for record in records if draws.random() < node["fraction"]])
        if op == "limit":
            return _divide(records[: node["count"]])
        if op == "index":
            return [[_values.joined(record, b"%d" % index) for index, record in enumerate(records)]]
        if op == "require" and records:
            raise JobFailed(f"the check '{node['name']}' has failed for the value {records[0].decode()}", CHECK_FAILED)
        if op == "iteration":
            return [[b"%d" % self._iteration]]
        if op == "write":
            written = self._result.outputs.setdefault(node["output"], []) if node.get("output") else self._result.output
            written += _files.written(node, records)
        elif op == "save":
            self._save(node, records)
        return first

    def _read(self, name: str, node: dict) -> list[list]:
        if name not in self._sources:
            raise DefinitionError(
                f"the job reads the input '{name}': pass it in inputs" if name else "the job needs an input"
            )
        return _files.read(node, self._sources[name], _TASKS)

    def _load(self, name: str, keys: list | None) -> list:
        if name not in self._data:
            raise DefinitionError(f"the job loads the data set '{name}': pass it in data")
        objects = {
            _text.dumps(_tables.stored_key(key)): _files.tagged(value) for key, value in self._data[name].items()
        }
        return [
            _values.joined(key, objects[key])
            for key in (objects if keys is None else dict.fromkeys(map(_text.dumps, keys)))
        ]

    def _save(self, node: dict, pairs: list) -> None:
        objects = dict(self._data.get(node["name"], {})) if node["append"] else {}
        for encoded, values in _groups(pairs).items():
            ((key, value),) = _tables.loaded(iter([_values.joined(encoded, values[0])]))
            if len(values) > 1:
                raise ValueError(f"a data set has one value for each key, but {describe(key)} has {len(values)}")
            if type(key) is not str and not node["key_schema"] and not objects:
                raise TypeError(f"the key {describe(key)} is not a string: give the type of the keys, as in key=int")
            objects[key] = value
        self._result.data[node["name"]] = objects
