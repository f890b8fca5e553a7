package dev.jangada.integration.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Broadcast;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.client.Job;
import dev.jangada.integration.docs.PageScript;
import dev.jangada.integration.support.EmbeddedJobs;
import dev.jangada.integration.support.UserShell;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Parquet;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class JdbcJobsIT {
    @RegisterExtension
    static final Postgres postgres = new Postgres();

    @RegisterExtension
    static final EmbeddedJobs jobs = new EmbeddedJobs();

    @TempDir
    private Path directory;

    record Total(LocalDate day, String customerName, int orders) {}

    /** Copies all columns. */
    public static final class CopyRows implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Parquet.rows()).write(Parquet.output());
        }
    }

    /** Loads totals from CSV. */
    public static final class Load implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Csv.of(Total.class)).write(Parquet.output());
        }
    }

    /** Changes the table while it reads it twice. */
    public static final class Twice implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String url = job.arg("url");
            Broadcast<Long> before = job.read(Parquet.rows())
                    .count()
                    .map(rows -> {
                        try (Connection connection = DriverManager.getConnection(url)) {
                            connection.prepareStatement("DELETE FROM moving").execute();
                        }
                        return rows;
                    })
                    .broadcastReduce(0L, Long::sum);
            job.read(Parquet.rows())
                    .map(row -> before.get())
                    .keyBy(rows -> rows)
                    .count()
                    .writeText();
        }
    }

    private Job load(String location, String... rows) throws IOException {
        Path file = Files.createTempFile(directory, "totals", ".csv");
        Files.writeString(file, "day,customer_name,orders\n" + String.join("\n", rows));
        return Job.of(Load.class).input(file).output(postgres.at(location));
    }

    @Test
    void everyTypeSurvivesBothWays() throws SQLException {
        postgres.execute("""
                CREATE TYPE mood AS ENUM ('sad', 'ok');
                CREATE DOMAIN price AS numeric(7, 2);
                CREATE TABLE "a ""b" (yes bool, small int2, id serial, big int8, single real, wide float8, fixed price,
                    free numeric, name text, code char(3), raw bytea, day date, clock time(3), local timestamp,
                    moment timestamptz, key uuid, document jsonb, words text[], amounts numeric[], days date[],
                    span interval, address inet, "Feeling?" mood);
                CREATE TABLE copied (LIKE "a ""b");
                INSERT INTO "a ""b" VALUES
                    (true, -32768, 1, -9223372036854775808, 0.1, 0.1, 12345.67, 0.000000001, E'a\\tb\\n\\\\N ç \\\\.', 'ab',
                     '\\x00ff', '0044-03-15 BC', '23:59:59.999', '12026-01-01 00:00:00.000001', '1890-01-01 00:00+05',
                     gen_random_uuid(), '{"a": [1.50, null]}', ARRAY['', 'NULL', NULL, 'a"b\\c,{}'], ARRAY[1.5, 2.25],
                     ARRAY['2026-03-01'::date], '1 mon 2 days 00:00:03', '10.0.0.1/8', 'ok'),
                    (false, 0, 2, 0, 'NaN', '-Infinity', 0, 123456789012345678901234, '', '', '', '2026-03-01', '00:00',
                     '2026-03-29 02:30', '2026-03-29 02:30Z', NULL, '"text"', '{}', NULL, NULL, NULL, NULL, NULL);
                INSERT INTO "a ""b" (id) VALUES (3)""");

        jobs.run(Job.of(CopyRows.class)
                .input(postgres.at("/public.a \"b"))
                .output(postgres.at("/copied"))
                .append());

        assertThat(postgres.execute("SELECT count(*) FROM (TABLE copied INTERSECT TABLE \"a \"\"b\") t"))
                .containsExactly("3");
    }

    /** A SMALLINT needs a conversion, so the second load takes the writer of Java. */
    @Test
    void queryLoadsTheSameValuesWithEitherWriter() throws SQLException {
        postgres.execute("""
                CREATE TABLE plain (moment timestamptz, id int, yes bool, big int8, single real, wide float8,
                    price numeric(7, 2), "The ""name'" text, day date, local timestamp);
                CREATE TABLE converted (LIKE plain)""");
        String converted = EmbeddedJobs.PLAIN_VALUES.replace("SELECT *", "SELECT * REPLACE (id::SMALLINT AS id)");
        jobs.run(EmbeddedJobs.sql(EmbeddedJobs.PLAIN_VALUES, "").output(postgres.at("/plain?append")));
        jobs.run(EmbeddedJobs.sql(converted, "").output(postgres.at("/converted?append")));

        assertThat(postgres.execute("SELECT plain::text FROM plain ORDER BY id"))
                .hasSize(5)
                .isEqualTo(postgres.execute("SELECT converted::text FROM converted ORDER BY id"));
    }

    @Test
    void loadsAppendUpsertAndReplace() throws Exception {
        postgres.execute(
                "CREATE TABLE totals (id serial, day date, customer_name text, orders bigint, UNIQUE (day, customer_name))");
        String all = "SELECT right(day::text, 1) || customer_name || orders FROM totals ORDER BY 1";

        jobs.run(load("/totals", "2026-03-01,a,1", "2026-03-02,a,2", "2026-03-02,b,3")
                .append());
        jobs.run(load("/totals?upsert=day,customerName", "2026-03-01,a,4", "2026-03-01,'; --,5"));
        assertThat(postgres.execute(all)).containsExactly("1'; --5", "1a4", "2a2", "2b3");

        jobs.run(load("/totals?replace.day=2026-03-02", "2026-03-02,c,6"));
        assertThat(postgres.execute(all)).containsExactly("1'; --5", "1a4", "2c6");

        jobs.run(load("/totals", "2026-03-03,d,7").overwrite());
        assertThat(postgres.execute(all)).containsExactly("3d7");
    }

    @Test
    void refusedJobChangesNothing() throws Exception {
        postgres.execute("""
                CREATE TABLE strict (day date NOT NULL, customer_name text PRIMARY KEY, orders smallint, seen timestamp(0));
                INSERT INTO strict VALUES ('2026-03-01', 'a', 1)""");
        String row = "2026-03-02,b,2";

        Map.of(
                        load("/strict", row), "--append",
                        load("/absent", row).append(), "there is no table",
                        load("/strict?upsert=day", row), "no unique or exclusion constraint",
                        load("/strict?replace.day=2026-03-01", row), "replaces only the rows",
                        load("/strict?socketFactory=x", row).append(), "has no option",
                        load("/strict", "2026-03-02,b,70000").overwrite(), "beyond the range",
                        load("/strict", row, "2026-03-02,a,3").append(), "duplicate key",
                        EmbeddedJobs.sql("SELECT 'b' AS customer_name", "").output(postgres.at("/strict?append")),
                                "is required",
                        EmbeddedJobs.sql(
                                                "SELECT current_date AS day, 'b' AS customer_name, TIMESTAMP '2026-03-01 10:00:00.5' AS seen",
                                                "")
                                        .output(postgres.at("/strict?append")),
                                "would be rounded",
                        load("/strict?password=pelican", row).append(), "must not contain credentials")
                .forEach((job, cause) -> assertThatThrownBy(() -> jobs.run(job))
                        .hasMessageContaining(cause)
                        .hasMessageNotContaining("pelican"));

        assertThat(postgres.execute("SELECT customer_name FROM strict")).containsExactly("a");
    }

    @Test
    void queryIsReadOrItsValueIsNamed() throws IOException {
        String query =
                "SELECT g % 2 AS odd, sum(g / 4.0) AS total, '{\"a\": 1}'::jsonb ? 'a' AS has FROM generate_series(1, 4) g GROUP BY 1;";

        assertThat(jobs.query(
                        "SELECT odd, total::DOUBLE AS total, has FROM t ORDER BY 1", postgres.at("?query=" + query)))
                .containsExactly("{'odd':0,'total':1.5,'has':true}", "{'odd':1,'total':1.0,'has':true}");
        assertThat(jobs.query("SELECT count(x) AS n FROM t", postgres.at("?query=SELECT 1 AS x WHERE false")))
                .containsExactly("{'n':0}");
        Map.of(
                        "SELECT 'infinity'::date AS d", "infinity",
                        "SELECT 'NaN'::numeric AS n", "NaN",
                        "SELECT 1e40 AS n", "38 digits",
                        "SELECT 1e-40 AS n", "38 digits",
                        "SELECT ARRAY[[1]] AS a", "several dimensions",
                        "SELECT 1 AS a, 2 AS a", "two columns",
                        "CREATE TABLE made AS SELECT 1", "read-only")
                .forEach((sql, cause) -> assertThatThrownBy(() -> jobs.rows(postgres.at("?query=" + sql)))
                        .hasMessageContaining(cause));
    }

    @Test
    void allStepsSeeOneStateOfATable() throws Exception {
        postgres.execute("CREATE TABLE moving AS SELECT md5(g::text) AS text FROM generate_series(1, 200000) g");

        Job job = Job.of(Twice.class).arg("url", postgres.url()).input(postgres.at("/moving"));

        assertThat(jobs.lines(job)).containsExactly("200000\t200000");
        assertThat(postgres.execute("TABLE moving")).isEmpty();
    }

    @Test
    void guideAndPythonRunWithASecret() throws Exception {
        Tool.PYTHON_NEWEST.require();
        Files.writeString(directory.resolve("load.py"), """
                import os, jangada
                table = os.environ["SHOP"] + "/totals?secret=shop"
                with jangada.connect() as session:
                    session.of([{"customer": "cy", "amount": 2.5}]).write_parquet(table + "&upsert=customer")
                    assert len(session.read_parquet(table).collect()) == 3
                """);
        postgres.execute("CREATE DATABASE shop");

        new PageScript()
                .follow("docs/guides/databases.md")
                .add("export SHOP; python3 ../load.py")
                .run(
                        directory,
                        Map.of(
                                "PGHOST",
                                "127.0.0.1",
                                "PGPORT",
                                String.valueOf(postgres.port()),
                                "PGUSER",
                                "shop",
                                "PGPASSWORD",
                                Postgres.PASSWORD,
                                "PYTHONDONTWRITEBYTECODE",
                                "1",
                                "PYTHONPATH",
                                UserShell.PACKAGES.resolve("python").toString(),
                                "JANGADA_WAREHOUSE",
                                directory + "/warehouse"));

        assertThat(directory.resolve("warehouse/_loads")).isEmptyDirectory();
    }
}
