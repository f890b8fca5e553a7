package dev.jangada.examples;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Runs a job through the engine, one task after the other, in the calling thread. */
public final class EngineRun {
    private static final JobIdentity JOB = new JobIdentity("test", "test", "test");

    private static final long MEMORY_BYTES = 256 << 10;

    private final Path directory;
    private final int reducers;
    private final long splitBytes;

    private Counters counters = Counters.NONE;
    private int tasks;
    private BiConsumer<PhysicalStep, PlanCursor> observer = (step, cursor) -> {};

    /**
     * Prepares a run.
     *
     * @param directory an empty directory; the output is its subdirectory {@code out}
     * @param reducers the number of reduce tasks
     * @param splitBytes the split size; small values exercise split boundaries
     */
    public EngineRun(Path directory, int reducers, long splitBytes) {
        this.directory = directory;
        this.reducers = reducers;
        this.splitBytes = splitBytes;
    }

    /** Sets a function that sees each step before it runs. */
    EngineRun observe(BiConsumer<PhysicalStep, PlanCursor> function) {
        observer = function;
        return this;
    }

    /** Runs a job on inputs that are given relative to a base directory. */
    public EngineRun run(JobDefinition definition, Map<String, String> arguments, Path base, String... inputs)
            throws IOException, TaskException {
        JobGraph graph = JobGraph.of(definition, Arguments.of(arguments));
        Storage storage = Storages.forPath(directory.toString());
        OutputArea area = storage.output(directory.resolve("out").toString(), JOB);
        area.prepare(false);
        List<InputPattern> patterns = new ArrayList<>();
        for (String input : inputs) {
            InputNames.Input given = graph.inputNames().parse(input);
            patterns.add(
                    new InputPattern(given.name(), base.resolve(given.path()).toString(), given.path()));
        }
        SplitRequest request = new SplitRequest(patterns, reducers, splitBytes, 2);
        TaskEnvironment environment = new TaskEnvironment(
                directory.resolve("work"), MEMORY_BYTES, storage, area, ProgressSink.NONE, CancellationCheck.NEVER);
        SequentialJob job = new SequentialJob(environment, request, segments -> segments);
        job.observe(observer).run(() -> JobGraph.of(definition, Arguments.of(arguments)));
        counters = job.counters();
        tasks = job.tasks();
        area.publish(new Manifest(JOB, definition.getClass().getName(), job.parts()));
        return this;
    }

    /** Returns the concatenated bytes of all parts. */
    byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Path part : partFiles()) {
            bytes.writeBytes(Files.readAllBytes(part));
        }
        return bytes.toByteArray();
    }

    /** Returns the sorted lines of all parts. */
    List<String> sortedLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path part : partFiles()) {
            lines.addAll(Files.readAllLines(part));
        }
        return lines.stream().sorted().toList();
    }

    /** Returns the published parts by name. */
    public List<Path> partFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            return files.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the counters of all tasks. */
    Counters counters() {
        return counters;
    }

    /** Returns the number of tasks that ran. */
    int tasks() {
        return tasks;
    }
}
