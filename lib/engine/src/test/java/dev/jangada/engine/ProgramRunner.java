package dev.jangada.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.common.OutputNames;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** The ways to run a program. All of them must give the same result. */
public enum ProgramRunner {
    LOCAL_RUN,
    /** The engine with one split for each source and one reduce task, as in a single-task job. */
    ONE_TASK,
    /** The engine with tiny splits, three reduce tasks, minimal memory, and segments in random order. */
    MANY_TASKS,
    /** The engine with six partitions, which each step coalesces at random, and splits if it is a suitable join. */
    ADAPTIVE,
    /**
     * Like {@link #ADAPTIVE}, with limits so low that joins are broadcast, filtered or shuffled depending on their
     * data.
     */
    MIXED_JOINS;

    private static final int TINY_SPLIT_BYTES = 16;

    /**
     * The observable result of a run.
     *
     * @param outputs the sorted lines of each non-empty output; a single output has an empty name
     * @param counters the non-zero user counters
     */
    public record Result(Map<String, List<String>> outputs, Map<String, Long> counters) {

        /** Sorts the lines, and leaves out empty outputs and counters that are zero. */
        public static Result of(Map<String, List<String>> outputs, Map<String, Long> counters) {
            Map<String, List<String>> sorted = new TreeMap<>();
            outputs.forEach(
                    (name, lines) -> sorted.put(name, lines.stream().sorted().toList()));
            sorted.values().removeIf(List::isEmpty);
            Map<String, Long> counted = new TreeMap<>(counters);
            counted.values().removeAll(Collections.singleton(0L));
            return new Result(sorted, counted);
        }

        public List<String> lines(String output) {
            return outputs.getOrDefault(output, List.of());
        }
    }

    /**
     * Runs a program.
     *
     * @param inputs the text of each input by its name, which is also the name of its file; the program need not read
     *     all
     */
    public Result run(JobDefinition program, Map<String, String> inputs, Path work) throws TaskException, IOException {
        Map<String, String> read = new TreeMap<>(inputs);
        read.keySet()
                .retainAll(JobGraph.of(program, Arguments.none()).inputNames().names());
        return this == LOCAL_RUN ? runLocally(program, read) : runEngine(program, read, work.resolve(name()));
    }

    private static Result runLocally(JobDefinition program, Map<String, String> inputs) {
        LocalRun run = LocalRun.of(program);
        inputs.forEach((name, text) -> run.file(name + "=" + name, text));
        LocalResult result = run.run();
        Map<String, List<String>> outputs = new TreeMap<>(result.outputs());
        if (Set.of(OutputNames.REJECTS).containsAll(outputs.keySet())) {
            outputs.put("", result.output());
        }
        return Result.of(outputs, result.counters());
    }

    private Result runEngine(JobDefinition program, Map<String, String> inputs, Path work)
            throws TaskException, IOException {
        InMemoryStorage storage = new InMemoryStorage();
        LocalJob job = new LocalJob(program, storage, work).memory(0);
        inputs.forEach((name, text) -> {
            storage.with(name, text);
            job.input(name, name);
        });
        if (this == MANY_TASKS) {
            job.reducers(3).splitBytes(TINY_SPLIT_BYTES).streamed(inputs.hashCode());
        } else if (this == ADAPTIVE) {
            job.reducers(6).splitBytes(TINY_SPLIT_BYTES).adaptive(inputs.hashCode());
        } else if (this == MIXED_JOINS) {
            Random random = new Random(inputs.hashCode());
            job.reducers(2)
                    .splitBytes(4 * TINY_SPLIT_BYTES)
                    .adaptive(inputs.hashCode())
                    .joinLimits(new JoinLimits(random.nextInt(1 << random.nextInt(9)), random.nextInt(4) / 3));
        }
        Map<String, Long> counters = job.run().user();
        Map<String, List<String>> outputs = new TreeMap<>();
        storage.parts().forEach((part, bytes) -> {
            String name = part.substring(0, Math.max(0, part.indexOf('/')));
            new String(bytes, UTF_8).lines().forEach(outputs.computeIfAbsent(name, absent -> new ArrayList<>())::add);
        });
        return Result.of(outputs, counters);
    }
}
