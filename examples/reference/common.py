"""Shared helpers that parse the arguments of `jangada run` and handle tab-separated lines."""

import sys

arguments = [each for each in sys.argv[1:] if each != "--arg"]
given = dict(each.split("=", 1) for each in arguments if "=" in each)
files = [each for each in arguments if "=" not in each]


def text(paths):
    for path in paths:
        with open(path, encoding="utf-8", newline="\n") as lines:
            yield from (line.rstrip("\n") for line in lines)


def rows(paths=None):
    return (line.split("\t") for line in text(files if paths is None else paths))


def words(line):
    """Separated as by wordcount, and not by all that Unicode has for white space."""
    return line.translate({ord(c): " " for c in "\t\r\n\f\v"}).split(" ")


def write(lines):
    for line in lines:
        print(*line, sep="\t")
