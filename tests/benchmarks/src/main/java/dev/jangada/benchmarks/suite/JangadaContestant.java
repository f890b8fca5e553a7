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
record JangadaContestant(String name, Programs programs, Optional<String> masters, Submission submission)
        implements Contestant {
    /** How an example is submitted. That decides whether it runs in JVMs that earlier jobs have warmed up. */
    enum Submission {
        /** By its name. Built-in jobs always share executors. */
        BUILT_IN,
        /** In a jar, like a user's job. It gets new executors. */
        JAR,
        /** In a jar, with {@code --reuse-executors}. */
        JAR_WITH_REUSE
    }

    JangadaContestant(String name, Programs programs, Optional<String> masters) {
        this(name, programs, masters, Submission.BUILT_IN);
    }

    /** Returns all ways to run this build, on a cluster and embedded. */
    static List<JangadaContestant> all(Programs programs, String masters) {
        Optional<String> cluster = Optional.of(masters);
        return List.of(
                new JangadaContestant(Suite.CLUSTER, programs, cluster),
                new JangadaContestant("Jangada, own jar", programs, cluster, Submission.JAR),
                new JangadaContestant("Jangada, reuse", programs, cluster, Submission.JAR_WITH_REUSE),
                new JangadaContestant(Suite.EMBEDDED, programs, Optional.empty()));
    }

    @Override
    public boolean needsWarmUp() {
        return masters.isPresent();
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        String iterations = "iterations=" + Inputs.ITERATIONS;
        List<String> job = switch (workload) {
            case WORD_COUNT_STRINGS -> own("StringWordCount");
            case WORD_COUNT_VIEWS -> example("wordcount", "WordCount");
            case SORT -> example("sort", "Sort", "record=100", "key=10");
            case GREP -> example("grep", "Grep", "pattern=" + Inputs.rareWord());
            case INDEX -> own("DocumentIndex");
            case VISITS -> example("visits-by-country", "VisitsByCountry");
            case PAGE_RANK -> example("pagerank", "PageRank", iterations, "tolerance=0");
            case K_MEANS -> example("kmeans", "KMeans", iterations);
            case TF_IDF -> example("tf-idf", "TfIdf");
        };
        List<String> inputs = switch (workload) {
            case VISITS -> named(input, "visits", "users");
            case K_MEANS -> named(input, "points", "centres");
            default -> List.of(input.toString());
        };
        return Optional.of(run(job, inputs, output));
    }

    /** Returns the command for a TPC-H query. */
    List<String> tpch(int query, Path tables, Path output) {
        return run(example("tpch", "tpch.Tpch", "query=" + query), List.of(tables.toString()), output);
    }

    private List<String> run(List<String> job, List<String> inputs, Path output) {
        List<String> command = new ArrayList<>(List.of(programs.launcher(), "run"));
        command.addAll(job);
        command.addAll(inputs);
        command.addAll(List.of("--output", output.toString()));
        masters.ifPresent(addresses -> command.addAll(List.of("--masters", addresses)));
        if (submission == Submission.JAR_WITH_REUSE) {
            command.add("--reuse-executors");
        }
        return command;
    }

    private List<String> example(String builtIn, String className, String... arguments) {
        List<String> job = new ArrayList<>(
                submission == Submission.BUILT_IN
                        ? List.of(builtIn)
                        : List.of(
                                "--jar",
                                programs.examplesJar().toString(),
                                "--class",
                                "dev.jangada.examples." + className));
        for (String argument : arguments) {
            job.addAll(List.of("--arg", argument));
        }
        return job;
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
