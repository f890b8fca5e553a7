"""Counts visits by country and URL, with a join: python3 visits_by_country.py visits=FILE users=FILE --output DIR"""

from jangada import JobBuilder, run


def columns(line: str) -> list:
    return line.split("\t")


def define(job: JobBuilder) -> None:
    users = job.read_text("users").map(columns)
    matches = job.read_text("visits").map(columns).join(users, lambda visit: visit[0], lambda user: user[0])
    matches.map(lambda visit, user: (user[1], visit[1])).count_by_value().write_text()


if __name__ == "__main__":
    run(define)
