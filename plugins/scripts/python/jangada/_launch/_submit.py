"""Submits a job: writes its files, and starts ``jangada run``."""

from __future__ import annotations

import json
import os
import pathlib
import sys
from typing import Any, Callable, Iterable, Mapping, NamedTuple, Sequence

from .. import _package, _worker
from .._definition import _builder
from .._errors import DefinitionError, JobFailed
from . import _command

_SHOWN_ARGUMENTS = 100
_SHOWN_LENGTH = 300
_SHOWN_RECORDS = 20
_USAGE = """\
usage: {script} INPUT... [--output DIR] [--arg NAME=VALUE] [--python PATH] [OPTION...]

  INPUT             a file, a directory or a quoted glob pattern; write NAME=INPUT for a named input
  --output DIR      the output directory; without it, the first records are printed
  --arg NAME=VALUE  an argument for the job; may be repeated
  --file PATH       a further file or directory that the functions need; may be repeated
  --cache DIR       reuse the results of cache() that earlier jobs have left in this directory
  --masters PROFILE run on a cluster instead of this machine
  --token TOKEN     on a cluster, attach to the job that this token has already submitted
  --python PATH     the interpreter on the workers (default: this one if they have it, or else python3)
  --environment FILE a packed environment for the workers, as from conda-pack
  --resume JOB      resume a failed job with this script, and keep the finished work that is still valid
  --debug           run the functions in this process, so that a debugger works, and print the first records
  --explain         show the steps of the job without running it

All other options of "jangada run" apply too; see jangada run --help --verbose."""


class Result(NamedTuple):
    """A job that has succeeded.

    Attributes:
        id: The id of the job.
        counters: The totals of the job's own counters and of the built-in ones.
    """

    id: str
    counters: dict[str, int]


def run(define: Callable[[_builder.JobBuilder], object], argv: Sequence[str] | None = None) -> None:
    """Runs a job with the command line of the script, and exits with the code of ``jangada run`` if it fails.

    Args:
        define: A function that describes the job.
        argv: The inputs and options. The default is ``sys.argv[1:]``.
    """
    check_not_in_task()
    words = list(sys.argv[1:] if argv is None else argv)
    script = os.path.basename(sys.argv[0])
    if "--help" in words or "-h" in words:
        print(_USAGE.format(script=script))
        return
    try:
        if "--debug" in words:
            return _debug(define, words)
        code, _ = _launch(define, words, captures_output=False)
    except DefinitionError as error:
        print(f"{script}: {error}{_place(error)}", file=sys.stderr)
        code = 2
    if code != 0:
        sys.exit(code)


def submit(
    define: Callable[[_builder.JobBuilder], object],
    *inputs: str | os.PathLike,
    output: str | os.PathLike | None = None,
    args: Mapping[str, object] | None = None,
    token: str | None = None,
    client_timeout: float | None = None,
    options: Iterable[str] = (),
    priority: str | None = None,
) -> Result:
    """Runs a job from a program, and waits for it.

    Args:
        define: A function that describes the job.
        inputs: Paths, each optionally preceded by ``NAME=``.
        output: The output directory, unless the job saves a data set or discards its result.
        args: The job's arguments. They are converted to strings.
        token: Identifies this submission on a cluster. A second call with it waits for the first job, and returns its
            result.
        client_timeout: How many seconds to wait for a leader without progress. It does not limit how long the job may
            run.
        options: Further options of ``jangada run``, such as ``["--overwrite"]``.
        priority: ``low``, ``normal``, ``high`` or ``urgent``. The default is ``normal``.

    Raises:
        DefinitionError: If the definition or its arguments are invalid.
        JobFailed: If the job was refused, has failed or was cancelled, or if its outcome is unknown (exit code 7).
    """
    check_not_in_task()
    words = [f"--arg={name}={value}" for name, value in (args or {}).items()] + list(options)
    words += [] if output is None else [f"--output={os.fspath(output)}"]
    words += [] if token is None else [f"--token={token}"]
    words += [] if client_timeout is None else [f"--client-timeout={round(client_timeout * 1000)}ms"]
    words += [] if priority is None else [f"--priority={priority}"]
    code, printed = _launch(
        define, [*words, "--json", "--", *(os.fspath(path) for path in inputs)], captures_output=True
    )
    status = json.loads(printed) if printed.startswith(b"{") else {}
    if code != 0:
        raise JobFailed(
            status.get("reason") or f"jangada run exited with code {code}; see its message above",
            code,
            status.get("id"),
        )
    return Result(status["id"], {name: int(count) for name, count in status.get("counters", {}).items()})


def check_not_in_task() -> None:
    if _worker.is_in_task:
        raise DefinitionError(
            "a task cannot submit a job, and a module must not do so when it is imported: put the call under if"
            ' __name__ == "__main__":'
        )


def _place(error: BaseException) -> str:
    import traceback

    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if not _package.contains(frame.filename)]
    return f" ({os.path.basename(own[-1].filename)}:{own[-1].lineno})" if own else ""


def _arguments(words: list[str]) -> dict[str, str]:
    from ._shipping import take  # Tasks import this module too, and do not need the slow imports.

    arguments = {}
    for argument in take(words, "--arg"):
        name, equals, value = argument.partition("=")
        if not equals:
            raise DefinitionError(f"--arg {argument} has no value: write --arg {argument}=VALUE")
        arguments[name] = value
    return arguments


def _shown(arguments: dict[str, str]) -> list[str]:
    """Returns the options that let the console show the arguments. The masters store them, but no task reads them."""
    from .._code._usage import is_credential

    options = []
    for name, value in sorted(arguments.items())[:_SHOWN_ARGUMENTS]:
        text = f"{name}={'***' if is_credential(name, value) else value}"
        text = text if len(text) <= _SHOWN_LENGTH else text[:_SHOWN_LENGTH] + "..."
        options.append(f"--arg=script.arg.{len(options)}={''.join(map(_printable, text))}")
    return options


def _printable(character: str) -> str:
    return character if character.isprintable() else ascii(character)[1:-1]


def _debug(define: Any, words: list[str]) -> None:
    from ._local import SecretFiles, run_local
    from ._shipping import take

    arguments = _arguments(words)
    take(words, "--output")
    inputs: dict[str, list] = {}
    for word in (each for each in words if each not in ("--debug", "--overwrite", "--")):
        if word.startswith("-"):
            raise DefinitionError(f"--debug takes only inputs and --arg: remove {word}")
        name, equals, path = word.partition("=")
        is_named = equals and name.replace("-", "_").isidentifier() and not os.path.exists(word)
        inputs.setdefault(name if is_named else "", []).append(pathlib.Path(path if is_named else word))
    result = run_local(define, inputs=inputs, args=arguments, secrets=SecretFiles())
    for name, records in {"": result.output, **result.outputs}.items():
        print("".join(f"{name}{name and ': '}{record}\n" for record in records[:_SHOWN_RECORDS]), end="")
    print("--debug has written nothing", file=sys.stderr)


def name_of(define: Any) -> str:
    """Names a job after the file of its definition, or after the script."""
    file = getattr(sys.modules.get(getattr(define, "__module__", "__main__")), "__file__", None)
    return os.path.splitext(os.path.basename(file or "python"))[0].strip("_")


def _launch(define: Any, words: list[str], captures_output: bool) -> tuple[int, bytes]:
    import tempfile

    from ._shipping import Shipment, take

    output = "".join(take(words, "--output", removes=False)[-1:])
    arguments = _arguments(words)
    plan, options = _builder.build(define, arguments, output=output)
    words[:0] = _shown(arguments)
    if take(words, "--skip-records"):
        raise DefinitionError(
            '--skip-records cannot skip records of Python functions: pass on_error="skip" to the operator or the reader'
        )
    shipment = Shipment(plan, take(words, "--file", removes=False))
    is_remote = bool(os.environ.get("JANGADA_MASTERS") or take(words, "--masters", removes=False))
    action = "plan" if "--explain" in words else "run"
    if action == "plan":
        words.remove("--explain")
        take(words, "--output")
        take(words, "--token")
    with tempfile.TemporaryDirectory(prefix="jangada-python-") as directory:
        return _wait(
            [_command.launcher(), action, *shipment.write(directory, name_of(define), options, words, is_remote)],
            captures_output,
        )


def _wait(command: list[str], captures_output: bool) -> tuple[int, bytes]:
    """Runs the command to its end. It receives the signals of this process, and decides what they mean for the job."""
    import signal
    import subprocess
    import threading

    sys.stdout.flush()
    process = subprocess.Popen(command, stdout=subprocess.PIPE if captures_output else None)
    handled = (signal.SIGINT, signal.SIGTERM) if threading.current_thread() is threading.main_thread() else ()
    before = {number: signal.signal(number, lambda received, _: process.send_signal(received)) for number in handled}
    try:
        printed, _ = process.communicate()
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
    return (process.returncode if process.returncode >= 0 else 128 - process.returncode), printed or b""
