"""Counts words: python3 wordcount.py INPUT... --output DIR"""

from jangada import Job, run


def define(job: Job) -> None:
    job.read_text().flat_map(str.split).count().write_text()


if __name__ == "__main__":
    run(define)
