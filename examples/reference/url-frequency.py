"""Counts the requests for each URL."""

import re
from collections import Counter

from common import files, text, write

requests = (re.search(r'\] "((?:[^"\\]|\\.)*)"', line).group(1) for line in text(files))
urls = (re.fullmatch(r"\S* (.*) HTTP/.*", request) for request in requests)
write(sorted(Counter(url.group(1) for url in urls if url).items()))
