package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobDefinition;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Partition directories, filters and rejects in whole jobs. */
class TableJobsTest {

    record Visit(String user, Optional<String> country, LocalDate day, long millis) {}

    private static final LocalDate DAY = LocalDate.of(2026, 1, 31);

    @Test
    void directoriesAreWrittenAndReadBack() {
        List<Visit> visits = List.of(
                new Visit("ana", Optional.of("007"), DAY, 1),
                new Visit("bo", Optional.empty(), DAY, 2),
                new Visit("cy", Optional.of("a/b=c%d+ \u00e9:"), DAY.plusDays(1), 3));
        LocalResult written = LocalRun.of(
                        job -> job.of(visits).write(Csv.output().partitionedBy("country", "day")))
                .run();
        assertThat(written.outputs())
                .containsOnlyKeys(
                        "country=007/day=2026-01-31",
                        "country=__HIVE_DEFAULT_PARTITION__/day=2026-01-31",
                        "country=a%2Fb%3Dc%25d+ \u00e9%3A/day=2026-02-01");
        assertThat(written.outputs().get("country=007/day=2026-01-31")).containsExactly("user,millis", "ana,1");

        LocalRun reading = LocalRun.of(job -> job.read(Csv.of(Visit.class)).write(Parquet.output()));
        written.outputs()
                .forEach(
                        (directory, lines) -> reading.file("out/" + directory + "/part.csv", String.join("\n", lines)));
        assertThat(reading.run().records(Visit.class)).containsExactlyInAnyOrderElementsOf(visits);
    }

    @Test
    void directoryNamedNullIsAMissingValueAndTheTextIsEscaped() {
        record Keyed(Optional<String> k, long n) {}
        List<Keyed> rows = List.of(new Keyed(Optional.of("NULL"), 1), new Keyed(Optional.of("null"), 2));

        assertThat(LocalRun.of(job -> job.of(rows).write(Csv.output().partitionedBy("k")))
                        .run()
                        .outputs())
                .containsOnlyKeys("k=%4EULL", "k=%6Eull");
        assertThat(LocalRun.of(job -> job.read(Csv.of(Keyed.class)).write(Json.output()))
                        .file("t/k=%4EULL/a.csv", "n\n1\n")
                        .file("t/k=NULL/a.csv", "n\n2\n")
                        .file("t/k=__HIVE_DEFAULT_PARTITION__/a.csv", "n\n3\n")
                        .run()
                        .records(Keyed.class))
                .containsExactly(rows.get(0), new Keyed(Optional.empty(), 2), new Keyed(Optional.empty(), 3));
    }

    @Test
    void localRunRefusesTheDirectoriesThatAClusterRefuses() {
        Map.of("t/_delta_log/0.json", "Delta Lake", "t/b.csv._COPYING_", "unfinished")
                .forEach((marker, words) -> assertThatThrownBy(
                                LocalRun.of(job -> job.readText().writeText())
                                        .file("t/k=1/a.csv", "n\n1\n")
                                        .file(marker, "{}")::run)
                        .hasMessageContainingAll(marker.substring(0, 7), words));
    }

    @Test
    void prunedDirectoriesAreNeverOpened() {
        LocalResult result = LocalRun.of(job -> job.read(Csv.of(Visit.class)
                                .where("day", Where.greaterThan(DAY))
                                .where("millis", Where.atMost(5)))
                        .write(Json.output()))
                .file("t/day=2026-01-31/a.csv", "\"not even CSV")
                .file("t/day=2026-02-01/a.csv", "user,country,millis\nana,,5\nbo,,6\n")
                .run();

        assertThat(result.output())
                .containsExactly("{\"user\":\"ana\",\"country\":null,\"day\":\"2026-02-01\",\"millis\":5}");
    }

    @Test
    void directoryNeverOverridesAColumnSilently() {
        String file = "user,country,day,millis\nana,BR,2026-01-31,1\n";
        Csv<Visit> all = Csv.of(Visit.class);
        for (Csv<Visit> format : List.of(all, all.where("country", Where.equalTo("BR")))) {
            assertThatThrownBy(LocalRun.of(job -> job.read(format).write(Csv.output()))
                            .file("country=PT/v.csv", file)::run)
                    .hasMessageContainingAll("country=PT/v.csv", "BR", "rename the directory");
            assertThat(LocalRun.of(job -> job.read(format).write(Csv.output()))
                            .file("country=BR/v.csv", file)
                            .run()
                            .records(Visit.class))
                    .hasSize(1);
        }
    }

    @Test
    void fileWithoutAnyOfTheColumnsIsRefused() {
        record Note(Optional<String> text) {}

        assertThatThrownBy(LocalRun.of(job -> job.read(Csv.of(Note.class).allowMissingColumns())
                                .write(Csv.output()))
                        .file("v.csv", "a;b\n1;2\n")::run)
                .hasMessageContaining("none of the columns");
    }

    @Test
    void badRowsFailTheJobOrGoToTheirOwnOutput() {
        String file = "user,country,day,millis\nana,BR,2026-01-31,1\nbo,BR,2026-02-30,2\n";
        assertThatThrownBy(LocalRun.of(job -> job.read(Csv.of(Visit.class)).write(Csv.output()))
                        .file("v.csv", file)::run)
                .hasMessageContainingAll("v.csv", "offset 44", "'day'", "2026-02-30");

        LocalResult result = LocalRun.of(
                        job -> job.read(Csv.of(Visit.class).rejects("bad")).write(Csv.output(), "good"))
                .file("v.csv", file)
                .run();

        assertThat(result.records(Visit.class, "good")).containsExactly(new Visit("ana", Optional.of("BR"), DAY, 1));
        assertThat(result.records(RejectedRow.class, "bad"))
                .containsExactly(new RejectedRow(
                        "v.csv", 44, "column 'day' is not a date like 2026-01-31: '2026-02-30'", "bo,BR,2026-02-30,2"));
        assertThat(result.counters()).containsEntry("rejected.bad", 1L);
    }

    @Test
    void rejectingEveryRowFailsWithTheCommonestCause() {
        record Count(long n, long m) {}

        for (TableFormat<?, ?> format : List.of(Csv.of(Count.class), Csv.rows().types(Count.class))) {
            JobDefinition job = plan -> plan.read(format.rejects("_rejects")).write(Json.output());
            assertThatThrownBy(LocalRun.of(job).file("a.csv", "n,m\nx,1\n").file("b.csv", "n,m\n1,y\n2,z\n")::run)
                    .hasMessageContainingAll("every row of the table is bad", "in 2 of 3", "b.csv", "column 'm'");
            assertThat(LocalRun.of(job)
                            .file("a.csv", "n,m\nx,1\n")
                            .file("b.csv", "n,m\n1,y\n2,3\n")
                            .run()
                            .counters())
                    .containsEntry("rejected._rejects", 2L);
        }
    }

    @Test
    void mistakesAreRefusedBeforeTheJobStarts() {
        Map<String, JobDefinition> jobs = Map.of(
                "no such component",
                        job -> job.read(Csv.of(Visit.class).where("dya", Where.equalTo(DAY)))
                                .discard(),
                "is a String",
                        job -> job.read(Csv.of(Visit.class).where("day", Where.equalTo("2026-01-31")))
                                .discard(),
                "CSV cannot hold",
                        job -> job.read(Avro.of(Samples.Nested.class)).write(Csv.output()),
                "no columns",
                        job -> job.read(Csv.of(Visit.class))
                                .map(Visit::user)
                                .write(Csv.output().partitionedBy("value")),
                "write(format, name)",
                        job -> job.read(Csv.of(Visit.class).rejects("bad")).write(Csv.output()),
                "no input file matches",
                        job -> job.read(Csv.of(Visit.class).filesMatching("visits"))
                                .discard());

        jobs.forEach((message, job) ->
                assertThatThrownBy(LocalRun.of(job).input("")::run).hasMessageContaining(message));
    }
}
