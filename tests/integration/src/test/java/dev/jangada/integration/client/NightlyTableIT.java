package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of a nightly pipeline against a cluster. */
@ExtendWith(SharedCluster.class)
class NightlyTableIT {
    private static final String LOAD = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;
            import java.time.LocalDate;

            class Load implements JobDefinition {
                record Event(LocalDate day, long id, long cents) {}
                record Wrong(LocalDate day, long id, double cents) {}

                public void define(JobBuilder job) {
                    DataSet<Event> events = job.read(AnyTable.of(Event.class).rejects("_rejects").maxErrors(1));
                    TableOutput output = Parquet.output().partitionedBy("day");
                    String mode = job.arg("mode", "replace");
                    if (mode.equals("wrong")) {
                        events.map(e -> new Wrong(e.day(), e.id(), e.cents())).write(output.replacePartitions());
                    } else {
                        events.write(mode.equals("whole") ? output : output.replacePartitions());
                    }
                    events.count().require("has rows", rows -> rows > 0);
                }
            }
            """;

    @TempDir
    private Path directory;

    private final String token = UUID.randomUUID().toString();

    /** Runs a command line, in which {@code @} stands for the test's directory, and returns all that it printed. */
    private String jangada(int expectedCode, String line) {
        TestTerminal terminal = new TestTerminal(Map.of("JANGADA_MASTERS", SharedCluster.masters()), false);
        int code = terminal.run(line.replace("@", directory + "/").split(" ", -1));
        assertThat(code).as(terminal.err()).isEqualTo(expectedCode);
        return terminal.out() + terminal.err();
    }

    private void csv(String name, String rows) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), "day,id,cents\n" + rows);
    }

    @BeforeEach
    void writeTwoDaysAsOneOutput() throws IOException {
        Files.writeString(directory.resolve("Load.java"), LOAD);
        csv("first.csv", "2026-03-01,1,10\n2026-03-02,2,20\n");
        jangada(0, "run @Load.java @first.csv --output @events --arg mode=whole");
    }

    @Test
    void scheduledCommandFollowsItsInputs() throws IOException {
        String run = "run @Load.java @in --output @events --rerun-stale --token " + token;
        csv("in/a.csv", "");
        assertThat(jangada(ExitCode.CHECK_FAILED, run)).contains("the check 'has rows' has failed for the value 0");
        assertThat(jangada(ExitCode.CHECK_FAILED, run)).contains("attaching to");

        csv("in/b.csv", "2026-03-02,3,30\n2026-03-03,4,40\n2026-03-03,x,1\n");
        assertThat(jangada(0, run))
                .contains(
                        "added day=2026-03-03 (1 record)",
                        "replaced day=2026-03-02 (1 -> 1 record)",
                        "see the output _rejects/run=");
        assertThat(jangada(0, run)).contains("attaching to");

        csv("in/late.csv", "2026-03-03,5,50\n");
        assertThat(jangada(0, run)).contains("inputs have changed", "day=2026-03-03 (1 -> 2 records)");
        assertThat(jangada(0, "output remove @events/day=2026-03-02")).contains("dropped day=2026-03-02 (1 record)");
        assertThat(jangada(0, run)).as("the removal is not undone").contains("attaching to");
        assertThat(jangada(0, "cat @events").lines()).hasSize(3);
        jangada(0, "output verify @events");
    }

    @Test
    @LongForm
    void eachWrongWayIsRefusedWithTheRightOne() throws IOException {
        csv("day.csv", "2026-03-02,3,30\n");
        csv("bad.csv", "2026-03-02,3,30\n2026-03-02,x,1\n2026-03-02,y,1\n");
        String whole = "run @Load.java @day.csv --arg mode=whole --output @events";

        assertThat(jangada(1, whole)).containsSubsequence("2 partitions", "replacePartitions()", "--overwrite");
        assertThat(jangada(1, whole + "/day=2026-03-02 --overwrite")).contains("replacePartitions()");
        assertThat(jangada(ExitCode.USAGE, whole + " --append")).contains("replacePartitions()");
        assertThat(jangada(1, "run @Load.java @day.csv --arg mode=wrong --output @events"))
                .contains("'cents' is long there, and double in the job");
        assertThat(jangada(ExitCode.CHECK_FAILED, "run @Load.java @bad.csv --output @events"))
                .contains("more than 1 bad rows");
        assertThat(jangada(1, "output remove @events/day=2026-03-09")).contains("has no partition");

        assertThat(jangada(0, "run @Load.java @events/day=2026-03-02 @day.csv --output @events --overwrite"))
                .contains("replaced day=2026-03-02 (1 -> 2 records)")
                .doesNotContain("dropped");
        assertThat(jangada(0, whole + " --overwrite")).contains("dropped day=2026-03-01 (1 record)");
    }
}
