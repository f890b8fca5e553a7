package dev.jangada.benchmarks.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs Hadoop's example jobs with its local runner, using one map thread and one reduce thread per core. */
final class HadoopContestant implements Contestant {
    private static final String HEAP = "-Xmx6g";

    private final Programs programs;

    private final boolean isOnJangada;

    /** With {@code isOnJangada}, the same programs run with {@code jangada hadoop}, on an embedded cluster. */
    HadoopContestant(Programs programs, boolean isOnJangada) {
        this.programs = programs;
        this.isOnJangada = isOnJangada;
    }

    @Override
    public String name() {
        return isOnJangada ? "Hadoop jar on Jangada" : "Hadoop 3.4.2 local runner";
    }

    @Override
    public boolean needsWarmUp() {
        return false; // Each run starts new JVMs.
    }

    @Override
    public Optional<List<String>> command(Workload workload, Path input, Path output) {
        String example = example(workload);
        if (example.isEmpty()) {
            return Optional.empty();
        }
        String main = "org.apache.hadoop.examples.ExampleDriver";
        List<String> command = isOnJangada
                ? new ArrayList<>(List.of(
                        "env",
                        "HADOOP_CLASSPATH=" + programs.peersClassPath(),
                        programs.launcher(),
                        "hadoop",
                        main,
                        example,
                        "-Dmapreduce.job.reduces=" + Runtime.getRuntime().availableProcessors()))
                : localRunner(programs, output, main, example);
        command.addAll(List.of(input.toString(), output.toString()));
        return Optional.of(command);
    }

    /** Returns the name of Hadoop's example program for a workload, or an empty string if there is none. */
    static String example(Workload workload) {
        return switch (workload) {
            case WORD_COUNT_STRINGS -> "wordcount";
            case SORT -> "terasort";
            case WORD_COUNT_VIEWS, GREP, INDEX, VISITS, PAGE_RANK, K_MEANS, TF_IDF -> "";
        };
    }

    /** Returns a modifiable command that starts a main class, with its first arguments, in the local runner. */
    static List<String> localRunner(Programs programs, Path output, String... main) {
        int cores = Runtime.getRuntime().availableProcessors();
        List<String> command =
                new ArrayList<>(List.of(Programs.java(), HEAP, "-XX:+UseParallelGC", "-cp", programs.peersClassPath()));
        command.addAll(List.of(main));
        command.addAll(List.of(
                "-Dmapreduce.framework.name=local",
                "-Dmapreduce.local.map.tasks.maximum=" + cores,
                "-Dmapreduce.local.reduce.tasks.maximum=" + cores,
                "-Dmapreduce.job.reduces=" + cores,
                "-Dhadoop.tmp.dir=" + output.resolveSibling("hadoop-tmp")));
        return command;
    }
}
