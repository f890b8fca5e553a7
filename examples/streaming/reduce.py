#!/usr/bin/env python3
"""The reducer or combiner of a word count. Its input is sorted, so the lines of a word follow each other."""

import sys

current, total = None, 0
for line in sys.stdin:
    word, count = line.split("\t")
    if word != current:
        if current is not None:
            print(f"{current}\t{total}")
        current, total = word, 0
    total += int(count)
if current is not None:
    print(f"{current}\t{total}")
