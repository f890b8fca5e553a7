"""Finds the most frequent words of each host."""

from collections import Counter
from urllib.parse import urlsplit

from common import given, rows, words, write

hosts = {}
for url, content in rows():
    host = urlsplit(url).hostname
    host = f"[{host}]" if ":" in host else host
    hosts.setdefault(host, Counter()).update(word for word in words(content) if word)
for host, counts in sorted(hosts.items()):
    top = sorted(counts.items(), key=lambda each: (-each[1], each[0]))[: int(given.get("top", 20))]
    write([host, word, count] for word, count in top)
