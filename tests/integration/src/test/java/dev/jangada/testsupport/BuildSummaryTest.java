package dev.jangada.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildSummaryTest {
    @TempDir
    private Path module;

    private TestResult result(Outcome outcome, String className, String test, int seconds, String reason) {
        return TestResult.parse(
                new TestResult(outcome, "dev.jangada." + className, test, Duration.ofSeconds(seconds), module, reason)
                        .line());
    }

    @Test
    void suitesAreListedWithTheirTimesAndTheSlowestClassComesFirst() throws IOException {
        List<TestResult> results = List.of(
                result(Outcome.PASSED, "sql.QueryIT", "runs", 2, ""),
                result(Outcome.PASSED, "sql.QueryIT", "", 3, ""),
                result(Outcome.SKIPPED, "master.DiskIT", "", 9, "it needs\troot\n"));

        assertThat(new BuildSummary("short", results).lines())
                .containsExactly(
                        "The slowest test classes:",
                        "     9 s  DiskIT",
                        "     3 s  QueryIT",
                        "The suites in their short form, with the total time of their classes:",
                        "     9 s  raft         0 passed, 0 failed, 1 skipped",
                        "     3 s  sql          1 passed, 0 failed, 0 skipped",
                        "Skipped:",
                        "  DiskIT: it needs root",
                        "Tests: 1 passed, 0 failed, 1 skipped");
    }

    @Test
    void failuresShowTheEndOfTheirLogInABoundedSummary() throws IOException {
        List<TestResult> results = IntStream.range(0, 1000)
                .mapToObj(number -> result(Outcome.FAILED, "sql.QueryTest", "case" + number, 0, "wrong"))
                .toList();
        Path log = results.get(0).log();
        Files.createDirectories(log.getParent());
        Files.writeString(log, "noise\n".repeat(10_000) + "the cause\n");

        assertThat(new BuildSummary("build", results).lines())
                .hasSizeLessThan(60)
                .contains("  | the cause", "  QueryTest#case0: wrong", "  and 985 more")
                .anyMatch(line -> line.contains(" raft "))
                .endsWith("Tests: 0 passed, 1000 failed, 0 skipped");
    }
}
