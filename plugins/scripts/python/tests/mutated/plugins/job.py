"""A job that finds its functions by their names, and changes other modules. The mutation test edits it."""

import importlib

import cleaning
import jangada
import labels
import patches
import scoring

STEPS = ["strip", "shorten"]
LABELS = labels.__name__


def clean(word):
    for step in STEPS:
        word = getattr(cleaning, step)(word)
    return word


def score(word):
    return word, scoring.by_name("length", word) + sum(kind().weight for kind in scoring.Rule.__subclasses__())


def label(pair):
    return importlib.import_module(LABELS).of(pair[1]) + pair[0] + patches.SUFFIX


def define(job):
    words = job.read_text().flat_map(str.split).map(clean).cache()
    words.map(score).cache().map(label).count_by_value().write_text()


jangada.run(define)
