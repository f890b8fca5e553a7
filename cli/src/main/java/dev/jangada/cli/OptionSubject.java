package dev.jangada.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** The headings under which the help and the reference list the options of a command that takes a job. */
enum OptionSubject {
    /** The options that only this command has, such as {@code --mapper}. */
    OWN("This command"),
    PROGRAM("The program", "--arg", "--class", "--env", "--environment", "--file", "--jar", "--library", "--secret"),
    DATA(
            "Inputs and outputs",
            "--append",
            "--collect",
            "--compress",
            "--output",
            "--overwrite",
            "--remote-paths",
            "--upload",
            "--warehouse"),
    PLACE("Where the job runs", "--client-timeout", "--masters", "--resource", "--state-dir"),
    TASKS("Tasks and scheduling", "--cache", "--no-speculation", "--priority", "--reduce-tasks", "--split-size"),
    FAILURES("Failures", "--attempt-timeout", "--attempts", "--checkpoint-every", "--deadline", "--skip-records"),
    RESUMING("Resuming", "--dry-run", "--from-step", "--hold-after", "--hold-for", "--keep-results", "--resume"),
    REPEATING("Repeating a command", "--accept-stale", "--rerun-stale", "--retry-failed", "--token"),
    WAITING("Waiting for the result", "--detach", "--json", "--max-wait", "--require-convergence"),
    MONITORING("Monitoring", "--console", "--flight-recorder", "--label", "--name", "--report", "--verbose");

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    private final List<String> names;

    OptionSubject(String title, String... names) {
        this.title = title;
        this.names = List.of(names);
    }

    String title() {
        return title;
    }

    /** Groups options by subject, in the order of the constants. The options of a subject are sorted by name. */
    static Map<OptionSubject, List<OptionSpec>> group(Collection<OptionSpec> options) {
        return options.stream()
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .collect(Collectors.groupingBy(
                        OptionSubject::of, () -> new EnumMap<>(OptionSubject.class), Collectors.toList()));
    }

    private static OptionSubject of(OptionSpec option) {
        return Stream.of(values())
                .filter(subject -> subject.names.contains(option.longestName()))
                .findFirst()
                .orElse(OWN);
    }
}
