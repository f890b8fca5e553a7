"""Removes duplicate lines."""

from common import files, text, write

write([line] for line in sorted(set(text(files))))
