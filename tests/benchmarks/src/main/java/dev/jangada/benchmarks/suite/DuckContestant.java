package dev.jangada.benchmarks.suite;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs workloads with DuckDB in a separate process. Its default settings use all cores and most of the memory. */
final class DuckContestant implements Contestant {
    private final Programs programs;

    DuckContestant(Programs programs) {
        this.programs = programs;
    }

    @Override
    public String name() {
        return "DuckDB 1.4.4";
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        String job = switch (workload) {
            case VISITS -> "visits";
            case PAGE_RANK -> "pagerank";
            case TF_IDF -> "tf-idf";
            case WORD_COUNT_STRINGS, WORD_COUNT_VIEWS, SORT, GREP, INDEX, K_MEANS -> "";
        };
        return job.isEmpty()
                ? Optional.empty()
                : Optional.of(List.of(
                        Programs.java(),
                        "-cp",
                        programs.peersClassPath(),
                        "dev.jangada.peers.DuckJobs",
                        job,
                        input.toString(),
                        output.toString(),
                        String.valueOf(Inputs.ROUNDS)));
    }
}
