"""Counts the occurrences of each word."""

from collections import Counter

from common import files, text, words, write

counts = Counter(word for line in text(files) for word in words(line) if word)
write(sorted(counts.items()))
