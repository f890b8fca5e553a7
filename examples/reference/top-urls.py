"""Finds the most visited URLs."""

from collections import Counter

from common import given, rows, write

counts = Counter(url for _, url, _ in rows())
write(sorted(counts.items(), key=lambda each: (-each[1], each[0]))[: int(given.get("top", 10))])
