"""Prints the lines that match a pattern."""

import re

from common import files, given, text, write

write([line] for line in text(files) if re.search(given["pattern"], line))
