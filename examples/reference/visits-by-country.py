"""Counts visits by country and URL, using SQL."""

import sqlite3

from common import given, rows, write

tables = sqlite3.connect(":memory:")
tables.execute("create table visits (user, url, time)")
tables.execute("create table users (name, country)")
tables.executemany("insert into visits values (?, ?, ?)", rows([given["visits"]]))
tables.executemany("insert into users values (?, ?)", rows([given["users"]]))
write(
    tables.execute("""
    select country, url, count(*) from visits join users on name = user group by country, url order by country, url""")
)
