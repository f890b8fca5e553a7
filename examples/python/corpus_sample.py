"""Writes a corpus for corpus.py: python3 corpus_sample.py DIR MEGABYTES

Of ten documents, one is too short, one repeats an earlier document, and one repeats it with one other word.
"""

import json
import pathlib
import random
import sys

FILE_BYTES = 32_000_000
WORDS = "the be to of and that have with".split() * 500 + [f"w{number:x}" for number in range(30_000)]


def write(directory: pathlib.Path, size: float) -> None:
    draws = random.Random(1)
    sentences = [" ".join(draws.choices(WORDS, k=10)) for _ in range(50_000)]
    earlier = [""]
    number = 0
    directory.mkdir(parents=True)
    for start in range(0, int(size), FILE_BYTES):
        with open(directory / f"{start // FILE_BYTES:05}.jsonl", "w") as file:
            written = 0
            while written < min(FILE_BYTES, size - start):
                text = " ".join(draws.choices(sentences, k=2 if number % 10 == 7 else draws.randrange(30, 150)))
                if number % 10 > 7:
                    text = draws.choice(earlier[1:]) + (" again" if number % 10 == 9 else "")
                if number % 10 != 7 and len(earlier) < 50_000:
                    earlier.append(text)
                written += file.write(json.dumps({"id": number, "text": text}) + "\n")
                number += 1


if __name__ == "__main__":
    write(pathlib.Path(sys.argv[1]), float(sys.argv[2]) * 1e6)
