package dev.jangada.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.run.ChaosRun;
import dev.jangada.chaos.run.InjectedFault;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.chaos.run.Timeline.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChaosReportTest {
    @TempDir
    private Path directory = Path.of("");

    private final Timeline timeline = new Timeline(entry -> {});
    private final CheckResults findings = new CheckResults(violation -> {});

    private RunResult.Overload overload = new RunResult.Overload(Duration.ZERO, List.of());
    private List<InjectedFault> faults = List.of(
            fault("the leader m1 is killed", true),
            fault(
                    "worker w1 is killed",
                    true,
                    loss(Loss.Kind.FENCE, 1),
                    loss(Loss.Kind.ATTEMPT, 2),
                    loss(Loss.Kind.TASKS, 4)),
            fault("worker w2 is killed", false));

    private static Loss loss(Loss.Kind kind, int count) {
        return new Loss(kind, count, Set.of("w1"), false, "w1 was lost");
    }

    private static InjectedFault fault(String description, boolean hasHit, Loss... losses) {
        Variant variant = new Variant(FaultKind.KILL, "worker", (random, roles) -> Optional.empty());
        FaultCost cost = new FaultCost(description, Set.of("w1"), List.of(losses));
        return new InjectedFault(variant, description, hasHit, cost, Duration.ofMillis(1_500), false);
    }

    private String summary() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Summary.print(result(), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private ChaosReport report() {
        return new ChaosReport(result(), "abc123", "jangada chaos run --seed 42");
    }

    private RunResult result() {
        ChaosRun.Plan plan = new ChaosRun.Plan(
                42, Duration.ofMinutes(1), Set.of(FaultKind.KILL, FaultKind.CLOCK), 2, Duration.ofMinutes(1));
        return new RunResult(
                plan,
                "3 masters",
                timeline,
                findings,
                Map.of("SUCCEEDED", 7, "FAILED", 2),
                new RunResult.Faults(
                        faults,
                        Map.of(FaultKind.CLOCK, "libfaketime is not installed"),
                        List.of(),
                        Stream.iterate(1, number -> number + 1)
                                .limit(20)
                                .map(Duration::ofMillis)
                                .toList(),
                        List.of()),
                overload);
    }

    @Test
    void summarySaysWhatWasBrokenWhatItCostAndThatTheOutputsAreEqual() {
        findings.performed(Check.OUTPUT_CORRECT);
        assertThat(summary()).isEqualTo("""

                TASKS REPEATED         LONGEST DELAY  WHAT WAS BROKEN
                none                           1.5 s  the leader m1 is killed
                2 running, 4 finished          1.5 s  worker w1 is killed

                Not counted: 1 fault that hit no work.
                Not possible here: clock. The report says why.
                PASSED: 9 jobs ran through 2 faults, and no job was lost.
                The outputs equal those of a run without faults, record for record (1 compared).
                The other jobs were meant to fail or to be cancelled.
                """);
    }

    @Test
    void runWhoseFaultsHitNothingHasNotPassed() {
        findings.performed(Check.OUTPUT_CORRECT);
        faults = List.of(fault("worker w2 is killed", false));
        assertThat(result().outcome()).isEqualTo(RunResult.Outcome.NOT_TESTED);
        assertThat(summary()).contains("NOT TESTED").doesNotContain("PASSED", "w2");
    }

    @Test
    void fenceDuringOverloadIsInconclusiveAndExcusesNoWrongOutput() {
        findings.performed(Check.OUTPUT_CORRECT);
        overload = new RunResult.Overload(Duration.ofSeconds(12), List.of());
        assertThat(summary()).contains("The machine was overloaded for 12 s.", "PASSED");

        overload = new RunResult.Overload(Duration.ofSeconds(12), List.of(loss(Loss.Kind.FENCE, 1)));
        assertThat(result().outcome()).isEqualTo(RunResult.Outcome.INCONCLUSIVE);
        assertThat(summary()).contains("INCONCLUSIVE", "no job was lost").doesNotContain("PASSED", "FAILED");
        assertThat(report().markdown()).contains("seed 42: INCONCLUSIVE", "| w1 was lost |");

        findings.violated(Check.OUTPUT_CORRECT, "job-1: a record is missing");
        assertThat(summary())
                .contains("FAILED", "a record is missing")
                .doesNotContain("PASSED", "INCONCLUSIVE", "outputs equal");
    }

    @Test
    void passedRunIsReportedWithItsFigures() {
        findings.performed(Check.OUTPUT_CORRECT);
        assertThat(report().markdown())
                .contains("seed 42: PASSED", "abc123", "jangada chaos run --seed 42")
                .contains("| kill | processes are killed | 2 |")
                .contains("SKIPPED: libfaketime is not installed")
                .contains("| pause | processes are paused and resumed | not requested |")
                .contains("| from healing a fault until the cluster is healthy | 20 | 10 | 19 | 20 |")
                .contains(
                        "| worker w1 is killed | w1 | 1 | 2 | 4 | 0 | 1.5 s |",
                        "w2 is killed (hit no work, not counted)")
                .contains("| total | 9 |");
    }

    @Test
    void aViolationIsInTheTitleAndInTheTable() {
        findings.violated(Check.OUTPUT_CORRECT, "job-1: one | too many");
        assertThat(report().markdown()).contains("FAILED", "| B | job-1: one \\| too many |", "1 failed");
    }

    @Test
    void thePageHasAPictureAndEscapesWhatItShows() throws IOException {
        timeline.add(Kind.FAULT, "#1 kill: SIGKILL of <m1>");
        timeline.add(Kind.HEALED, "#1 kill");
        report().write(directory);
        assertThat(Files.readString(directory.resolve("report.html")))
                .contains("<svg", "<rect", "SIGKILL of &lt;m1&gt;", "</html>")
                .doesNotContain("<m1>");
        assertThat(directory.resolve("report.md")).isNotEmptyFile();
    }

    @Test
    void consoleStylesheetDefinesEveryClassAndColorOfThePage() throws IOException {
        Stream.of(Kind.values()).forEach(kind -> timeline.add(kind, "an event"));
        assertStyled();
        findings.performed(Check.OUTPUT_CORRECT);
        assertStyled();
        findings.violated(Check.OUTPUT_CORRECT, "job-1: a record is missing");
        assertStyled();
    }

    private void assertStyled() throws IOException {
        report().write(directory);
        String page = Files.readString(directory.resolve("report.html"));
        String style = page.substring(0, page.indexOf("</style>"));
        String body = page.substring(style.length());
        assertThat(found("class=\"([^\"]+)", body))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(style).containsPattern("\\." + name + "\\b"));
        assertThat(found("var\\((--[a-z-]+)", body))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(style).contains(name + ":"));
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(" ")))
                .distinct()
                .toList();
    }
}
