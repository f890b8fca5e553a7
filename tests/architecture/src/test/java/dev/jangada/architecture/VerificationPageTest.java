package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationPageTest {
    private static final Path SCENARIOS = Path.of("src/test/resources/scenarios.txt");
    private static final Path REPORT = Path.of("target/scenarios.md");
    private static final String BEGIN = "<!-- scenarios: generated";
    private static final String END = "<!-- end of scenarios -->";

    @Test
    void tableOfScenariosIsUpToDate() throws IOException {
        Path project = SourceFile.project();
        ScenarioTable table = new ScenarioTable(
                Scenario.parse(Files.readAllLines(SCENARIOS)), CoveringTest.in(SourceFile.ofAllModules()));
        assertThat(table.unknownTags())
                .as("tags that name no scenario of scenarios.txt")
                .isEmpty();
        assertThat(table.coveredByLongFormsOnly())
                .as("scenarios that only a long form covers")
                .isEmpty();

        Path page = project.resolve("docs/internals/verification.md");
        List<String> lines = Files.readAllLines(page);
        int begin = indexOf(lines, BEGIN);
        int end = indexOf(lines, END);
        if (Boolean.getBoolean("verification.update")) {
            List<String> updated = new java.util.ArrayList<>(lines.subList(0, begin + 1));
            updated.add(table.summary());
            updated.addAll(lines.subList(end, lines.size()));
            Files.write(page, updated);
            Files.write(REPORT, table.lines(new TestReports(project)::resultOf));
            lines = updated;
            end = indexOf(lines, END);
        }
        assertThat(lines.subList(begin + 1, end))
                .as("the summary of scenarios in docs/internals/verification.md is stale; regenerate it with"
                        + " tests/run VerificationPageTest -Dverification.update=true")
                .containsExactly(table.summary());
    }

    private static int indexOf(List<String> lines, String marker) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(marker)) {
                return i;
            }
        }
        throw new AssertionError("docs/internals/verification.md lacks the line that begins with " + marker);
    }

    @Test
    void testsAreFoundByTheirTags() {
        String text = """
                package p;
                @Tag("processes")
                class BreakIT {
                    @Test
                    @Tag("scenario:worker-slow")
                    @Tag("scenario:worker-all-gone")
                    void slowAndGone() {}
                    @Test
                    void other() {}
                }
                """;
        List<CoveringTest> found = CoveringTest.in(List.of(new SourceFile("chaos/src/test/java/p/BreakIT.java", text)));

        assertThat(found)
                .containsExactly(
                        new CoveringTest("worker-slow", "chaos", "p.BreakIT", "slowAndGone", true, false),
                        new CoveringTest("worker-all-gone", "chaos", "p.BreakIT", "slowAndGone", true, false));
        assertThat(found.get(0).where()).isEqualTo("processes");
    }

    /** A scenario needs a test in CI, because the long forms run only after a change is merged. */
    @Test
    void scenariosOfLongAndOfContainerTestsAreListed() {
        List<Scenario> scenarios = Scenario.parse(List.of("ROW Worker", "a | a dies", "b | b dies"));
        ScenarioTable table = new ScenarioTable(
                scenarios,
                List.of(
                        new CoveringTest("a", "chaos", "p.BreakIT", "dies", true, true),
                        new CoveringTest("b", "chaos", "p.docker.ContainersIT", "dies", true, false)));

        assertThat(table.coveredByLongFormsOnly()).containsExactly("a");
        assertThat(table.lines(each -> "passed"))
                .contains(
                        "0 of 2 scenarios are covered for every change, 0 of them by tests that start real processes."
                                + " Only in containers, which need a Docker engine: a dies; b dies.",
                        "| a dies | `BreakIT.dies` (chaos) | processes, long form | passed |");
    }

    @Test
    void tableSaysWhatIsNotCoveredAndWhy() {
        List<Scenario> scenarios =
                Scenario.parse(List.of("ROW Worker", "a | a dies", "b | b dies | no machine has it", "c | c dies"));
        CoveringTest test = new CoveringTest("c", "chaos", "p.BreakIT", "dies", true, false);
        CoveringTest unknown = new CoveringTest("d", "m", "T", "x", false, false);
        ScenarioTable table = new ScenarioTable(scenarios, List.of(test, unknown));

        assertThat(table.unknownTags()).containsExactly("T.x: scenario:d");
        assertThat(table.lines(each -> "passed"))
                .contains(
                        "1 of 3 scenarios are covered for every change, 1 of them by tests that start real processes.",
                        "| a dies | *no test yet* | | |",
                        "| b dies | *no machine has it* | | |",
                        "| c dies | `BreakIT.dies` (chaos) | processes | passed |");
    }
}
