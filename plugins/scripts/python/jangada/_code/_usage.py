"""What some functions use of the libraries and of their environment, beyond their own code and values."""

from __future__ import annotations

import os
import re
import sys
from typing import Iterable

from .._operators import _libraries
from ._bytecode import KEY, Code, Path

#: Environment variables that describe a machine, so that a task should see its own.
OF_THE_MACHINE = re.compile(
    r"HOME|PATH|USER|LOGNAME|HOSTNAME|PWD|TMPDIR|TZ|LANG|LC_.*|CUDA_VISIBLE_DEVICES|.*_THREADS|PYTHON.*"
)
#: A shell changes these between two commands, or tasks do not get them.
_OF_THE_SHELL = re.compile(r"_|OLDPWD|SHLVL|JANGADA_.*")
#: The renewal of a credential must not repeat finished work, and its hash must not be stored.
_CREDENTIAL = re.compile(
    r"(.*_)?((API|ACCESS|SECRET|PRIVATE)_?KEY(_ID)?|TOKEN|SECRET|PASSWORD|PASSWD|CREDENTIALS)", re.IGNORECASE
)
_CREDENTIAL_VALUE = re.compile(r"://[^/:@]*:[^/@]+@|(password|pwd|secret|token)=", re.IGNORECASE)
_ENVIRONMENT = re.compile(r"(os|posix)(\.(environb?|getenvb?)(\..*)?)?|.*\.expandvars")
_ARGUMENTS = re.compile(r"sys(\.(orig_)?argv(\..*)?)?|(argparse(?!\.Namespace)|getopt|optparse|fileinput)(\..*)?")
#: The names in known libraries that run code which the caller does not name.
_IMPORTS = re.compile(
    r"builtins(\.(eval|exec|__import__|__builtins__|__dict__))?|sys(\.modules.*)?|pkgutil(?!\.get_data).*"
    r"|(_frozen_importlib|runpy|pydoc).*|importlib(?!\.(resources|metadata)).*"
)
#: Those that find a variable which the caller does not name.
_REFLECTS = re.compile(
    r"builtins\.globals|sys\._.*|(__main__|gc(?!\.collect)|inspect|logging\.config|pandas\.eval)\b.*"
)
#: Those that find a class which the caller does not name.
_FINDS_CLASSES = re.compile(r"(_?pickle|cloudpickle|yaml)\b.*|numpy.*\.load|.*\.(read_pickle|get_type_hints)")
#: The special attributes that lead only to the object itself and to its class.
_OWN_ATTRIBUTES = frozenset(
    [name for kind in (int, str, dict, list, set, Exception) for name in dir(kind)]
    + "__annotations__ __aenter__ __aexit__ __bases__ __call__ __dataclass_fields__ __enter__ __exit__ __file__"
    " __members__ __module__ __mro__ __name__ __next__ __post_init__ __qualname__ __slots__ __version__"
    " __wrapped__".split()
)
_SPECIAL = re.compile(r"__\w+__|f_(globals|locals|builtins)")

_CLOCKS = frozenset(("now", "today", "utcnow"))
#: The members of the module time that do not give the date.
_TIMELESS = re.compile(
    r"sleep|(perf_counter|monotonic|process_time|thread_time)(_ns)?|strptime|mktime|struct_time|timezone|altzone|tzname"
)
#: These give the present time if they have no argument.
_CONVERSIONS = frozenset(("gmtime", "localtime", "ctime", "asctime"))
#: These of pandas and NumPy give it for the strings "now" and "today".
_DATE_PARSERS = frozenset(("to_datetime", "Timestamp", "datetime64"))
_RANDOM_IDS = re.compile(r"secrets\.(?!compare_digest).*|.*\.(urandom|getrandom|SystemRandom|uuid[14678])(\..*)?")
_DRAWS = re.compile(r"(numpy\.)?random((\.\w+)*\.(?!default_rng|seed)[a-z]\w*)?")
_GENERATORS = frozenset(("Random", "RandomState", "default_rng", "PCG64", "SeedSequence"))
_MAX_STRINGS = 20_000


class Usage:
    """What some functions use. Each fact has a description of one function that shows it, or else is empty.

    Attributes:
        libraries: The names that they use of libraries which do more than compute; see `_libraries`.
        reflects: Whether they may reach any variable or function without naming it.
        finds_classes: Whether they may reach any class without naming it, as a library does that loads a pickle.
        volatile: Says that a function reads the date or draws random numbers.
        environment: The function that reads environment variables.
        keys: The variables that they read by a constant name.
        computes_keys: Whether they may read any other variable.
        words: The names of the global variables, attributes and imports in their code.
    """

    def __init__(self) -> None:
        self.libraries: dict[str, str] = {}
        self.reflects = False
        self.finds_classes = False
        self.volatile = ""
        self.environment = ""
        self.keys: set[str] = set()
        self.computes_keys = False
        self.reads_arguments = False
        self.words: set[str] = set()
        self._strings: set[str] = set()

    def add_strings(self, texts: Iterable[str]) -> None:
        if len(self._strings) < _MAX_STRINGS:
            self._strings.update(texts)

    def add_code(self, code: Code, owner: str) -> None:
        """Notes what the attributes and constants of a function show."""
        self._strings.update(code.strings)
        self.words.update(code.attributes, (path[0] for path in code.globals))
        self.words.update(word for each in code.imports for word in (each.module, *each.member))
        special = filter(_SPECIAL.fullmatch, code.attributes | code.strings - {"__main__"})
        queries = code.attributes & {"query", "eval"} and any("@" in each for each in code.strings)  # Those of pandas.
        self.reflects |= bool(queries) or not _OWN_ATTRIBUTES.issuperset(special)
        names = code.attributes.union(path[0] for path in code.globals | code.locals)
        clocks = _CLOCKS & code.attributes | (_DATE_PARSERS & names if code.strings & _CLOCKS else set())
        if clocks:
            self.volatile = f"{owner} calls {min(clocks)}"
        elif code.bare_calls & _GENERATORS:
            self.volatile = f"{owner} draws random numbers"

    def add_name(self, path: Path, owner: str, code: Code | None) -> None:
        """Notes the use of a module of a library, or of one of its members."""
        name = ".".join(each for each in path if not each.startswith(KEY))
        if not _libraries.only_computes(name):
            self.libraries.setdefault(name, owner)
        if _IMPORTS.fullmatch(name):
            self.libraries.setdefault(_libraries.ANY, owner)
        self.reflects |= bool(_IMPORTS.fullmatch(name) or _REFLECTS.fullmatch(name))
        self.finds_classes |= not _libraries.is_known(name) or bool(_FINDS_CLASSES.fullmatch(name))
        self.reads_arguments |= bool(_ARGUMENTS.fullmatch(name))
        if _ENVIRONMENT.fullmatch(name):
            self.environment = owner
            self.keys.update(each[1:] for each in path if each.startswith(KEY))
            self.computes_keys |= not path[-1].startswith(KEY)
        names = code.attributes.union(each[0] for each in code.globals | code.locals) if code else frozenset()
        if _RANDOM_IDS.fullmatch(name) or path[-1] in _CLOCKS:
            self.volatile = f"{owner} calls {path[-1]}"
        elif path[0] == "time" and _gives_the_date(path[-1], names, code):
            self.volatile = f"{owner} calls {name}"
        elif _DRAWS.fullmatch(name) and "seed" not in names:
            self.volatile = f"{owner} draws random numbers"

    def names(self) -> dict[str, str]:
        """Returns `libraries` for a task. SQLite reports a database that it connects to, but none that it attaches."""
        owners = [owner for name, owner in self.libraries.items() if "sqlite3" in name]
        attaches = owners and any(re.search(r"(?i)\battach\b", each) for each in self._strings)
        return {**self.libraries, **({"sqlite3.attach": owners[0]} if attaches else {})}

    def named_variables(self) -> set[str]:
        """Returns the environment variables whose name, or a part of it, the functions contain."""
        if not self.computes_keys:
            return self.keys
        names = self._strings.union(self.keys, *(re.findall(r"\$\{?(\w+)", each) for each in self._strings))
        starts = tuple(each for each in names if re.fullmatch(r"\w+_", each))  # As in "RATE_" + country.
        ends = tuple(each for each in names if re.fullmatch(r"_[A-Z]\w*", each))
        return {name for name in os.environ if name in names or name.startswith(starts) or name.endswith(ends)}

    def settings(self, keys: set[str]) -> tuple[list[tuple[str, str]], list[str]]:
        """Returns the environment variables and the arguments of the script that can affect the functions.

        Args:
            keys: Further variables that count.
        """
        names = keys | self.named_variables()
        if self.computes_keys:
            names.update(n for n in os.environ if not OF_THE_MACHINE.fullmatch(n) and not _OF_THE_SHELL.fullmatch(n))
        variables = [(n, os.environ[n]) for n in sorted(names) if n in os.environ and not _CREDENTIAL.fullmatch(n)]
        words = sys.argv if self.reads_arguments else []
        return variables, [w for w in words if not re.fullmatch(r"--(resume|from-step|keep-results).*|job-\d+", w)]


def _gives_the_date(member: str, names: frozenset[str], code: Code | None) -> bool:
    """Returns whether a member of the module time gives the date to some code, which uses these names."""
    if member in _CONVERSIONS:
        return code is not None and member in code.bare_calls
    if member == "strftime":
        return not names & {*_CONVERSIONS, "strptime", "timetuple"}
    return not _TIMELESS.fullmatch(member)


def is_credential(name: str, value: str) -> bool:
    """Returns whether a named value looks like a password, a token or a key, or like a URL that has one."""
    return bool(_CREDENTIAL.fullmatch(re.sub(r"[-.]", "_", name)) or _CREDENTIAL_VALUE.search(value))
