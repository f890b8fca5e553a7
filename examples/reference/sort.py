"""Sorts lines in byte order."""

from common import files, text, write

write([line] for line in sorted(text(files), key=str.encode))
