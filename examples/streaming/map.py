#!/usr/bin/env python3
"""The mapper of a word count. It prints each word, a tab and 1."""

import sys

for line in sys.stdin:
    for word in line.split():
        sys.stdout.write(word + "\t1\n")
