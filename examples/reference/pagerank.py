"""Computes the PageRank of each page."""

from math import fsum

from common import given, rows, write

links = {}
for page, target in rows():
    links.setdefault(page, []).extend([target] if target else [])
    if target:
        links.setdefault(target, [])
ranks = dict.fromkeys(links, 1.0)
for _ in range(int(given.get("iterations", 50))):
    shares = {page: [] for page in links}
    for page, targets in links.items():
        for target in targets:
            shares[target].append(ranks[page] / len(targets))
    before, ranks = ranks, {page: 0.15 + 0.85 * fsum(shares[page]) for page in links}
    if all(abs(ranks[page] - before[page]) <= float(given.get("tolerance", 0.001)) for page in links):
        break
write(sorted(ranks.items()))
