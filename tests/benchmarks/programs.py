"""The inputs and programs of the comparison. Programs.java has the Jangada version of each program.

The programs follow the H2O database benchmark, ClickBench and the One Billion Row Challenge. They vary the number of
groups, the type of the key, the selectivity and the width of the rows. DuckDB generates the inputs from hashes of the
row number, so every run has the same data.
"""

from dataclasses import dataclass, field


def _draw(salt, count):
    # Without the cast, the remainder has 128 bits and is 70 times slower.
    return f"(hash(hash(i) + {salt}) % ({count})::UBIGINT)"


_SALES = f"""
    SELECT i AS id, 'shop' || {_draw(1, 100)} AS shop, 'member' || {_draw(2, "{rows} // 100 + 1")} AS member,
        {_draw(3, "{rows} // 4")}::BIGINT AS customer, {_draw(4, 10_000)}::INT AS product,
        {_draw(5, 10)}::INT + 1 AS quantity,
        ({_draw(6, 100_000)} / 100)::DECIMAL(9, 2) AS price, {_draw(7, 100_000_000)} / 1e6 AS score,
        DATE '2025-01-01' + {_draw(8, 365)}::INT AS day,
        'https://example.org/' || {_draw(9, 50)} || '/item/' || {_draw(10, 100_000)} AS url
    FROM range({{rows}}) rows(i)"""
_GROUPS = f"""
    SELECT printf('id%03d', 1 + {_draw(1, 100)}) AS id1, printf('id%03d', 1 + {_draw(2, 100)}) AS id2,
        printf('id%010d', 1 + {_draw(3, 100_000)}) AS id3, 1 + {_draw(4, 100)}::INT AS id4,
        1 + {_draw(5, 100)}::INT AS id5, 1 + {_draw(6, 100_000)}::INT AS id6, {_draw(7, 100_000_000)} / 1e6 AS v3
    FROM range({{rows}}) rows(i)"""
# The column id3 is a permutation. Two such tables have nine in ten of its values in common.
_KEYS = f"""
    SELECT id1, id2, id3, 'id' || id1 AS id4, 'id' || id2 AS id5, 'id' || id3 AS id6, {{value}}
    FROM (SELECT {_draw("{salt} + 1", 10)}::INT AS id1, {_draw("{salt} + 2", 10_000)}::INT AS id2, ({{i}})::INT AS id3,
        {_draw("{salt} + 3", 100_000_000)} / 1e6 AS {{value}} FROM range({{{{rows}}}}) rows(i))"""
# The rank of a word is uniform in its logarithm, which is Zipf's law. Frequent words are short.
_WORD = "to_base(floor(pow(200000, {} / 1e9))::BIGINT * 46 + 36, 36)"

#: The query for each input file. The name of a file up to its first dot is the name of its table.
INPUTS = {
    "sales.parquet": _SALES,
    "sales.csv": f"SELECT * EXCLUDE (id, url) FROM ({_SALES})",
    "sales.json": f"SELECT id, shop, member, score, day FROM ({_SALES})",
    "sales.ten.csv": f"SELECT * EXCLUDE (id, url) FROM ({_SALES.replace('{rows}', '10')})",
    "products.parquet": "SELECT i::INT AS product, 'product ' || i AS name FROM range(10000) rows(i)",
    "customers.parquet": f"SELECT i AS customer, 'customer ' || i AS name, {_draw(1, 50)}::INT AS region"
    " FROM range({rows} // 4) rows(i) ORDER BY hash(i)",
    "readings.csv": f"SELECT 'station ' || {_draw(1, 400)} AS station, ({_draw(2, 1000)}::INT - 400) / 10 AS degrees"
    " FROM range({rows}) rows(i)",
    "edges.csv": f"SELECT {_draw(1, '{rows} // 10')} AS source, {_draw(2, '{rows} // 10')} AS target"
    " FROM range({rows} * 3 // 10) rows(i)",
    "visits.csv": f"SELECT {_draw(1, '{rows} // 20')} AS visitor,"
    f" TIMESTAMP '2025-01-01' + to_seconds({_draw(2, 2_000_000)}) AS time,"
    f" '/page/' || floor(1000 * pow({_draw(3, 10**9)} / 1e9, 3))::INT AS page FROM range({{rows}}) rows(i)",
    "groups.parquet": _GROUPS,
    "x.parquet": _KEYS.format(i="i * 7368787 % {rows}", salt=0, value="v1"),
    "y.parquet": _KEYS.format(i="{rows} // 10 + i * 3010349 % {rows}", salt=5, value="v2"),
    "text.txt": f"SELECT concat_ws(' ', {', '.join(_WORD.format(_draw(k, 10**9)) for k in range(20))})"
    " FROM range({rows} // 10) rows(i)",
    "lines.txt": "SELECT md5(i::TEXT) || ' ' || rpad(i::TEXT, 66, 'x') FROM range({rows} // 10) rows(i)",
}

#: The columns of CSV and JSON files. Every system is told them, as a Java record tells Jangada.
COLUMNS = {
    "sales.csv": "shop STRING, member STRING, customer BIGINT, product INT, quantity INT, price DECIMAL(9,2),"
    " score DOUBLE, day DATE",
    "sales.json": "id BIGINT, shop STRING, member STRING, score DOUBLE, day DATE",
    "readings.csv": "station STRING, degrees DOUBLE",
    "edges.csv": "source BIGINT, target BIGINT",
    "visits.csv": "visitor BIGINT, time STRING, page STRING",
    "text.txt": "line STRING",
    "lines.txt": "line STRING",
}
COLUMNS["sales.ten.csv"] = COLUMNS["sales.csv"]


@dataclass
class Program:
    name: str
    description: str
    inputs: list[str]
    sql: str
    #: The SQL for a system that needs its own. None leaves the system out.
    dialects: dict[str, str | None] = field(default_factory=dict)
    #: Larger sizes leave the program out, so that a whole run takes about half an hour on two cores.
    max_rows: int = 10**12
    #: Whether the output is text instead of Parquet.
    writes_text: bool = False


_COMPONENTS = (
    """
    CREATE TABLE links AS FROM edges UNION ALL SELECT target, source FROM edges;
    CREATE TABLE labels AS SELECT DISTINCT source AS node, source AS label FROM links;"""
    + 10
    * """
    CREATE OR REPLACE TABLE labels AS SELECT node, least(label, offer) AS label FROM labels
    JOIN (SELECT target AS node, min(label) AS offer FROM labels JOIN links ON source = node GROUP BY target)
    USING (node);"""
    + "FROM labels"
)
_WORDS = "SELECT word, count(*) FROM (SELECT {} AS word FROM text) words GROUP BY word"

PROGRAMS = [
    Program(
        "few-groups",
        "Sum for 100 text keys",
        ["sales.csv"],
        "SELECT shop, sum(quantity) AS quantity FROM sales GROUP BY shop",
        max_rows=10**7,
    ),
    Program(
        "two-keys",
        "Decimal sum and average for 36,500 pairs of text and date",
        ["sales.csv"],
        "SELECT shop, day, sum(price) AS price, avg(score) AS score FROM sales GROUP BY shop, day",
        max_rows=10**7,
    ),
    Program(
        "stations",
        "Minimum, average and maximum for 400 keys, from rows of two columns",
        ["readings.csv"],
        "SELECT station, min(degrees) AS low, avg(degrees) AS mean, max(degrees) AS high FROM readings GROUP BY"
        " station",
        max_rows=10**7,
    ),
    Program(
        "distinct",
        "Distinct pairs of text and number; one row in ten is new",
        ["sales.csv"],
        "SELECT DISTINCT member, quantity FROM sales",
        max_rows=10**7,
    ),
    Program(
        "count-distinct",
        "Distinct visitors of 1,000 pages; nearly every pair is new",
        ["visits.csv"],
        "SELECT page, count(*) AS n FROM (SELECT DISTINCT page, visitor FROM visits) pairs GROUP BY page",
    ),
    Program(
        "json",
        "Count, latest date and average for 100 keys",
        ["sales.json"],
        "SELECT shop, count(*) AS n, max(day) AS day, avg(score) AS score FROM sales GROUP BY shop",
        max_rows=10**7,
    ),
    Program(
        "parquet-groups",
        "Sum for 100 text keys, from Parquet",
        ["sales.parquet"],
        "SELECT shop, sum(quantity) AS quantity FROM sales GROUP BY shop",
    ),
    Program(
        "many-groups",
        "Sum and average, with a text key for every 100 rows",
        ["sales.parquet"],
        "SELECT member, sum(quantity) AS quantity, avg(score) AS score FROM sales GROUP BY member",
    ),
    Program(
        "unique-groups",
        "Count and sum of a fifth of the rows; nearly every row is a group",
        ["sales.parquet"],
        "SELECT customer, product, count(*) AS n, sum(score) AS score FROM sales WHERE quantity <= 2 GROUP BY"
        " customer, product",
        max_rows=10**7,
    ),
    Program(
        "wide-groups",
        "Sum and count for six key columns; nearly every row is a group, and all are written",
        ["groups.parquet"],
        "SELECT id1, id2, id3, id4, id5, id6, sum(v3) AS v3, count(*) AS n FROM groups GROUP BY id1, id2, id3, id4,"
        " id5, id6",
    ),
    Program(
        "own-aggregate",
        "A user-defined standard deviation for 10,000 keys",
        ["sales.parquet"],
        "SELECT product, sqrt(avg(score * score) - avg(score) * avg(score)) AS deviation FROM sales GROUP BY product",
    ),
    Program(
        "top",
        "The top 10 rows",
        ["sales.parquet"],
        "SELECT id, member, url, score FROM sales ORDER BY score DESC, id LIMIT 10",
    ),
    Program(
        "top-per-key",
        "The top 2 rows of each key, with a key for every 100 rows",
        ["sales.parquet"],
        "SELECT member, score FROM (SELECT member, score, row_number() OVER (PARTITION BY member ORDER BY score DESC)"
        " AS place FROM sales) ranked WHERE place <= 2",
        max_rows=10**7,
    ),
    Program(
        "selective",
        "Nine columns of one row in 800",
        ["sales.parquet"],
        "SELECT id, shop, member, product, quantity, price, score, day, url FROM sales WHERE shop = 'shop7' AND url"
        " LIKE '%/5%'",
    ),
    Program(
        "small-join",
        "A fifth of the rows joined with 10,000 rows; eight columns written",
        ["sales.parquet", "products.parquet"],
        "SELECT id, shop, member, name, quantity, score, day, url FROM sales JOIN products USING (product) WHERE"
        " quantity <= 2",
        max_rows=10**7,
    ),
    Program(
        "large-join",
        "All rows joined with a quarter as many; a fifth written",
        ["sales.parquet", "customers.parquet"],
        "SELECT id, name, region, score FROM sales JOIN customers USING (customer) WHERE region + score < 45",
    ),
    Program(
        "equal-join",
        "Two tables of the full size joined; nine columns of nine in ten rows written",
        ["x.parquet", "y.parquet"],
        "SELECT x.id1, x.id2, x.id3, x.id4, x.id5, x.id6, v1, y.id4 AS tag, v2 FROM x JOIN y ON x.id3 = y.id3",
        max_rows=10**7,
    ),
    Program(
        "components",
        "Connected components of 3 million edges, in ten iterations",
        ["edges.csv"],
        _COMPONENTS,
        {"Polars": None, "Spark": None},
        max_rows=10**7,
    ),
    Program(
        "word-count",
        "The README's word count, of two words for each row",
        ["text.txt"],
        _WORDS.format("unnest(string_split(line, ' '))"),
        {
            "Spark": _WORDS.format("explode(split(line, ' '))"),
            "Polars": _WORDS.format("unnest(string_to_array(line, ' '))"),
        },
        writes_text=True,
        max_rows=10**7,
    ),
    Program(
        "sort",
        "The built-in sort, of a line of 100 bytes for every ten rows",
        ["lines.txt"],
        "SELECT line FROM lines ORDER BY line",
        writes_text=True,
    ),
    Program(
        "ten-rows",
        "The first program on ten rows",
        ["sales.ten.csv"],
        "SELECT shop, sum(quantity) AS quantity FROM sales GROUP BY shop",
        max_rows=10**7,
    ),
]
