package dev.jangada.architecture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The table of scenarios: one line for each, with the tests that cover it. {@code docs/internals/verification.md} has
 * its summary.
 */
record ScenarioTable(List<Scenario> scenarios, List<CoveringTest> tests) {
    /** Returns the scenarios that only the long forms cover. CI would accept a change that breaks them. */
    List<String> coveredByLongFormsOnly() {
        return scenarios.stream()
                .filter(scenario ->
                        !of(scenario).isEmpty() && of(scenario).stream().allMatch(CoveringTest::isOnlyInALongForm))
                .map(Scenario::id)
                .toList();
    }

    /** Returns the tags that name no scenario. */
    List<String> unknownTags() {
        Set<String> known = new HashSet<>();
        scenarios.forEach(scenario -> known.add(scenario.id()));
        return tests.stream()
                .filter(test -> !known.contains(test.scenario()))
                .map(test -> test.type() + "." + test.method() + ": scenario:" + test.scenario())
                .toList();
    }

    /** Renders the table. {@code result} returns the last result of a test. */
    List<String> lines(Function<CoveringTest, String> result) {
        List<String> lines = new ArrayList<>();
        lines.add(summary());
        String row = "";
        for (Scenario scenario : scenarios) {
            if (!scenario.row().equals(row)) {
                row = scenario.row();
                lines.add("");
                lines.add("**" + row + "**");
                lines.add("");
                lines.add("| what happens | covered by | runs in | last result |");
                lines.add("|---|---|---|---|");
            }
            lines.addAll(linesOf(scenario, result));
        }
        return lines;
    }

    /** Returns the first line of the table, which counts the covered scenarios. */
    String summary() {
        String elsewhere = scenarios.stream()
                .filter(scenario -> !of(scenario).isEmpty() && !isCovered(scenario, CoveringTest::runsForEachChange))
                .map(Scenario::what)
                .collect(Collectors.joining("; "));
        return count(CoveringTest::runsForEachChange) + " of " + scenarios.size()
                + " scenarios are covered for every change, "
                + count(test -> test.runsForEachChange() && test.startsProcesses())
                + " of them by tests that start real processes."
                + (elsewhere.isEmpty() ? "" : " Only in containers, which need a Docker engine: " + elsewhere + ".");
    }

    private long count(Predicate<CoveringTest> kind) {
        return scenarios.stream().filter(scenario -> isCovered(scenario, kind)).count();
    }

    private boolean isCovered(Scenario scenario, Predicate<CoveringTest> kind) {
        return of(scenario).stream().anyMatch(kind);
    }

    private List<CoveringTest> of(Scenario scenario) {
        return tests.stream()
                .filter(test -> test.scenario().equals(scenario.id()))
                .toList();
    }

    private List<String> linesOf(Scenario scenario, Function<CoveringTest, String> result) {
        List<CoveringTest> covering = of(scenario);
        if (covering.isEmpty()) {
            String why = scenario.whyNot().isEmpty() ? "no test yet" : scenario.whyNot();
            return List.of("| " + scenario.what() + " | *" + why + "* | | |");
        }
        List<String> lines = new ArrayList<>();
        for (CoveringTest test : covering) {
            String name = test.type().substring(test.type().lastIndexOf('.') + 1) + "." + test.method();
            String what = lines.isEmpty() ? scenario.what() : "";
            lines.add("| " + what + " | `" + name + "` (" + test.module() + ") | " + test.where()
                    + (test.isLong() ? ", long form" : "") + " | "
                    + result.apply(test) + " |");
        }
        return lines;
    }
}
