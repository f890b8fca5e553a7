"""Finds the highest temperature of each year."""

from common import files, rows, write

highest = {}
for row in rows(files):
    reading = row[-1].split()
    if len(row) == 2 and reading[1].isdecimal():
        year, degrees = int(reading[1]), int(reading[3])
        highest[year] = max(degrees, highest.get(year, degrees))
write(sorted(highest.items()))
