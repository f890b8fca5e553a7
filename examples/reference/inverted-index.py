"""Lists the occurrences of each word as file:line."""

from common import files, text, words, write

places = {}
for file in sorted(files):
    for number, line in enumerate(text([file]), 1):
        for word in filter(None, words(line)):
            places.setdefault(word, {})[f"{file}:{number}"] = True
write((word, ",".join(found)) for word, found in sorted(places.items()))
