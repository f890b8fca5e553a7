package dev.jangada.benchmarks.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs workloads with {@code jangada run}, on a running cluster or, without masters, embedded. The command lines must
 * also work with older builds; see {@link OtherBuild}.
 */
final class JangadaContestant implements Contestant {
    private final String name;
    private final Programs programs;
    private final Optional<String> masters;

    JangadaContestant(String name, Programs programs, Optional<String> masters) {
        this.name = name;
        this.programs = programs;
        this.masters = masters;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        List<String> command = new ArrayList<>(List.of(programs.launcher(), "run"));
        command.addAll(
                switch (workload) {
                    case WORD_COUNT_STRINGS -> own("StringWordCount");
                    case WORD_COUNT_VIEWS -> List.of("wordcount");
                    case SORT -> List.of("sort", "--arg", "record=100", "--arg", "key=10");
                    case GREP -> List.of("grep", "--arg", "pattern=" + Inputs.rareWord());
                    case INDEX -> own("DocumentIndex");
                    case VISITS -> List.of("visits-by-country");
                    case PAGE_RANK -> List.of("pagerank", "--arg", "rounds=" + Inputs.ROUNDS, "--arg", "tolerance=0");
                    case K_MEANS -> List.of("kmeans", "--arg", "rounds=" + Inputs.ROUNDS);
                    case TF_IDF -> List.of("tf-idf");
                });
        command.addAll(
                switch (workload) {
                    case VISITS -> named(input, "visits", "users");
                    case K_MEANS -> named(input, "points", "centres");
                    default -> List.of(input.toString());
                });
        command.addAll(List.of("--output", output.toString()));
        masters.ifPresent(addresses -> command.addAll(List.of("--masters", addresses)));
        return Optional.of(command);
    }

    private static List<String> named(Path input, String... names) {
        return Stream.of(names)
                .map(name -> name + "=" + input.resolve(name + ".tsv"))
                .toList();
    }

    private List<String> own(String job) {
        return List.of("--jar", programs.jobsJar().toString(), "--class", "dev.jangada.benchmarks.jobs." + job);
    }
}
