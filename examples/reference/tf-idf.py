"""Computes the TF-IDF weight of each word in each document."""

from collections import Counter
from math import log

from common import files, text, words, write

documents = {path: Counter(word for line in text([path]) for word in words(line) if word) for path in files}
having = Counter(word for counts in documents.values() for word in counts)
write(
    sorted(
        (word, path, count * log(len(files) / having[word]))
        for path, counts in documents.items()
        for word, count in counts.items()
    )
)
