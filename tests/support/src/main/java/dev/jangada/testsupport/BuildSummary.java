package dev.jangada.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.testsupport.TestResult.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the last lines of a build: what failed, what ran, and what did not. Each part has a bounded length. */
public final class BuildSummary {
    private static final int MAX_LOGS = 3;
    private static final int MAX_LOG_LINES = 30;
    private static final int MAX_LOG_BYTES = 8 << 10;
    private static final int MAX_LISTED = 15;
    private static final int SLOWEST = 5;

    private final String tier;
    private final List<TestResult> results;

    BuildSummary(String tier, List<TestResult> results) {
        this.tier = tier;
        this.results = results;
    }

    /** Takes the directory of the results, and the value of {@code test.tier}. It prints nothing if no test ran. */
    public static void main(String[] arguments) throws IOException {
        List<TestResult> results = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
            for (Path file : files.sorted().toList()) {
                Files.readAllLines(file).forEach(line -> results.add(TestResult.parse(line)));
            }
        }
        if (!results.isEmpty()) {
            System.out.println("\n" + String.join("\n", new BuildSummary(arguments[1], results).lines()));
        }
    }

    List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>(logs());
        lines.addAll(slowest());
        if (tier.equals(Tier.SHORT.option()) || tier.equals(Tier.LONG.option())) {
            lines.addAll(suites());
        }
        lines.addAll(listed("Skipped:", Outcome.SKIPPED));
        lines.addAll(listed("Failed:", Outcome.FAILED));
        if (tier.equals(Tier.BUILD.option())) {
            lines.add("This build runs the unit tests and the smoke tests. tests/suite NAME runs one of the suites:");
            lines.add("  " + Suite.all().stream().map(Suite::name).collect(Collectors.joining(" ")));
        }
        lines.add("Tests: " + counts(results));
        return lines;
    }

    private List<String> logs() throws IOException {
        List<String> lines = new ArrayList<>();
        List<Path> logs = with(Outcome.FAILED, results)
                .map(TestResult::log)
                .distinct()
                .filter(log -> log.toFile().length() > 0)
                .limit(MAX_LOGS)
                .toList();
        for (Path log : logs) {
            lines.add("The end of " + log + ":");
            tail(log).forEach(line -> lines.add("  | " + line));
        }
        return lines;
    }

    /** Returns the last lines of a log, which may be large and need not be text. */
    public static List<String> tail(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - MAX_LOG_BYTES));
            List<String> lines =
                    new String(in.readNBytes(MAX_LOG_BYTES), UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size());
        }
    }

    private List<String> slowest() {
        Stream<String> classes = results.stream()
                .filter(TestResult::isClass)
                .sorted(Comparator.comparing(TestResult::time).reversed())
                .limit(SLOWEST)
                .map(each -> String.format(Locale.ROOT, "%6d s  %s", each.time().toSeconds(), each.simpleName()));
        return Stream.concat(Stream.of("The slowest test classes:"), classes).toList();
    }

    private List<String> suites() {
        List<String> lines = new ArrayList<>();
        lines.add("The suites in their " + tier + " form, with the total time of their classes:");
        Map<String, List<TestResult>> bySuite = results.stream()
                .collect(Collectors.groupingBy(
                        each -> Suite.of(each.className()).map(Suite::name).orElse("(none)"),
                        TreeMap::new,
                        Collectors.toList()));
        bySuite.forEach((name, own) -> {
            long millis = own.stream()
                    .filter(TestResult::isClass)
                    .mapToLong(each -> each.time().toMillis())
                    .sum();
            lines.add(String.format(Locale.ROOT, "%6d s  %-12s %s", millis / 1000, name, counts(own)));
        });
        return lines;
    }

    private List<String> listed(String heading, Outcome outcome) {
        List<String> all = with(outcome, results)
                .map(each ->
                        "  " + each.simpleName() + (each.isClass() ? "" : "#" + each.test()) + ": " + each.reason())
                .distinct()
                .toList();
        if (all.isEmpty()) {
            return all;
        }
        List<String> lines = new ArrayList<>(List.of(heading));
        lines.addAll(all.subList(0, Math.min(all.size(), MAX_LISTED)));
        if (all.size() > MAX_LISTED) {
            lines.add("  and " + (all.size() - MAX_LISTED) + " more");
        }
        return lines;
    }

    /** A class counts as one test if it fails or is skipped as a whole. */
    private static String counts(List<TestResult> results) {
        return with(Outcome.PASSED, results).filter(each -> !each.isClass()).count() + " passed, "
                + with(Outcome.FAILED, results).count() + " failed, "
                + with(Outcome.SKIPPED, results).count() + " skipped";
    }

    private static Stream<TestResult> with(Outcome outcome, List<TestResult> results) {
        return results.stream().filter(each -> each.outcome() == outcome);
    }
}
