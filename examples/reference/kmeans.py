"""Clusters points with k-means."""

from math import fsum

from common import given, rows, write

points = [(float(x), float(y)) for x, y in rows([given["points"]])]
centres = {name: (float(x), float(y)) for name, x, y in rows([given["centres"]])}
for _ in range(int(given.get("iterations", 100))):
    nearest = {name: [] for name in centres}
    for x, y in points:
        least = min(((a - x) * (a - x) + (b - y) * (b - y), name) for name, (a, b) in centres.items())
        nearest[least[1]].append((x, y))
    before, centres = (
        centres,
        {
            name: (fsum(x for x, _ in near) / len(near), fsum(y for _, y in near) / len(near))
            if near
            else centres[name]
            for name, near in nearest.items()
        },
    )
    if centres == before:
        break
write((name, x, y) for name, (x, y) in sorted(centres.items()))
