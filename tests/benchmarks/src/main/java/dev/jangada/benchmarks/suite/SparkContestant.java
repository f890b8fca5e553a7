package dev.jangada.benchmarks.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs workloads with Spark in local mode, using the JVM options that Spark's launcher sets for Java 17. */
final class SparkContestant implements Contestant {
    static final String NAME = "Spark 4.1.0 local[*]";

    private static final String HEAP = "-Xmx6g";

    private static final List<String> OPENED = List.of(
            "java.base/java.lang",
            "java.base/java.lang.invoke",
            "java.base/java.lang.reflect",
            "java.base/java.io",
            "java.base/java.net",
            "java.base/java.nio",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/jdk.internal.ref",
            "java.base/sun.nio.ch",
            "java.base/sun.nio.cs",
            "java.base/sun.security.action",
            "java.base/sun.util.calendar");

    private final Programs programs;

    SparkContestant(Programs programs) {
        this.programs = programs;
    }

    /** Returns a modifiable command that starts a main class of the project {@code peers}. */
    static List<String> jvm(Programs programs, String main) {
        List<String> command = new ArrayList<>(List.of(Programs.java(), HEAP, "-XX:+UseParallelGC"));
        OPENED.forEach(opened -> command.add("--add-opens=" + opened + "=ALL-UNNAMED"));
        command.addAll(List.of("-cp", programs.peersClassPath(), "dev.jangada.peers." + main));
        return command;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean needsWarmUp() {
        return false;
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        List<String> command = jvm(programs, "SparkJobs");
        command.add(
                switch (workload) {
                    case WORD_COUNT_STRINGS, WORD_COUNT_VIEWS -> "wordcount";
                    case SORT -> "sort";
                    case GREP -> "grep";
                    case INDEX -> "index";
                    case VISITS -> "visits";
                    case PAGE_RANK -> "pagerank";
                    case K_MEANS -> "kmeans";
                    case TF_IDF -> "tf-idf";
                });
        command.addAll(List.of(input.toString(), output.toString()));
        command.add(workload == Workload.GREP ? Inputs.rareWord() : String.valueOf(Inputs.ITERATIONS));
        return Optional.of(command);
    }
}
