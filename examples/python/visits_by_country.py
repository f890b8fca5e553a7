"""Counts visits by country and URL, with a join: python3 visits_by_country.py visits=FILE users=FILE --output DIR"""

from jangada import Job, run


def columns(line: str) -> list:
    return line.split("\t")


def define(job: Job) -> None:
    urls = job.read_text("visits").map(columns).map(lambda visit: (visit[0], visit[1])).as_pairs()
    countries = job.read_text("users").map(columns).map(lambda user: (user[0], user[1])).as_pairs()
    urls.join(countries).map(lambda user, match: (match[1], match[0])).count().write_text()


if __name__ == "__main__":
    run(define)
