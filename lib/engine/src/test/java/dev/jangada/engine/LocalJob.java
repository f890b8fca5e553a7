package dev.jangada.engine;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.data.PartCache;
import dev.jangada.engine.shuffle.ReduceInput;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Runs a whole job in one thread, with settings that tests can vary. */
public final class LocalJob {

    private final JobDefinition definition;
    private final InMemoryStorage storage;
    private final Path work;
    private final List<InputPattern> inputs = new ArrayList<>();
    private int reducers = 1;
    private long splitBytes;
    private long memory = 64 << 20;
    private boolean streamed;
    private long shuffleSeed;
    private int damagedOffset = -1;
    private int steps;
    private int tasks;
    private List<String> joins = List.of();
    private JoinLimits joinLimits = JoinLimits.DEFAULT;
    private SequentialJob.Layout layout = SequentialJob.Layout.FIXED;
    private SkipMode skipMode = SkipMode.OFF;
    private CancellationCheck cancellation = CancellationCheck.NEVER;

    public LocalJob(JobDefinition definition, InMemoryStorage storage, Path work) {
        this.definition = definition;
        this.storage = storage;
        this.work = work;
    }

    /** Assigns a file to a named input. By default, the job reads all files. */
    LocalJob input(String name, String file) {
        inputs.add(new InputPattern(name, file, file));
        return this;
    }

    public LocalJob reducers(int number) {
        reducers = number;
        return this;
    }

    /** Coalesces and splits the partitions of each step at random, in any way that the masters could. */
    LocalJob adaptive(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        layout = (partitions, probeOutputs) -> {
            int length = random.ints(1, partitions + 1)
                    .filter(count -> partitions % count == 0)
                    .findFirst()
                    .orElseThrow();
            List<ReduceInput> tasks = new ArrayList<>();
            for (int first = 0; first < partitions; first += length) {
                int pieces = 1 + random.nextInt(Math.max(1, Math.min(3, probeOutputs)));
                for (int piece = 0; piece < pieces; piece++) {
                    tasks.add(new ReduceInput(first, length, piece, pieces));
                }
            }
            return tasks;
        };
        return this;
    }

    LocalJob joinLimits(JoinLimits limits) {
        joinLimits = limits;
        return this;
    }

    public LocalJob splitBytes(long bytes) {
        splitBytes = bytes;
        return this;
    }

    public LocalJob memory(long bytes) {
        memory = bytes;
        return this;
    }

    /** Delivers segments as streams in random order, instead of as files in map order. */
    public LocalJob streamed(long seed) {
        streamed = true;
        shuffleSeed = seed;
        return this;
    }

    /** Flips a bit at this offset of the last segment of each reduce task. */
    LocalJob damaging(int offset) {
        damagedOffset = offset;
        return streamed(0);
    }

    /** Skips the records at these positions in every task. */
    LocalJob skip(long... positions) {
        skipMode = new SkipMode(
                Arrays.stream(positions).boxed().collect(Collectors.toUnmodifiableSet()), SkipMode.Listener.NONE);
        return this;
    }

    LocalJob cancellation(CancellationCheck check) {
        cancellation = check;
        return this;
    }

    /** Runs the job and returns the sum of the counters; the output is in the storage. */
    public Counters run() throws TaskException, IOException {
        return run(() -> JobGraph.of(definition, Arguments.none()).with(joinLimits));
    }

    /** Runs other graphs than those of the definition. */
    Counters run(GraphSource graphs) throws TaskException, IOException {
        List<InputPattern> read = inputs.isEmpty() ? List.of(new InputPattern("*", "*")) : inputs;
        SplitRequest request = new SplitRequest(read, reducers, splitBytes, 2);
        TaskEnvironment environment = new TaskEnvironment(
                work,
                memory,
                storage,
                storage.area(),
                ProgressSink.NONE,
                cancellation,
                skipMode,
                StepResultParts.NONE,
                PartCache.NONE);
        SequentialJob job = new SequentialJob(environment, request, this::deliver);
        List<String> described = new ArrayList<>();
        job.observe((step, cursor) -> step.label().joins().forEach(join -> described.add(join.describe())));
        job.with(layout).run(graphs);
        steps = job.steps();
        tasks = job.tasks();
        joins = described;
        return job.counters();
    }

    /** Returns the number of tasks that ran. */
    public int tasks() {
        return tasks;
    }

    /** Returns the number of steps that ran. */
    int steps() {
        return steps;
    }

    /** Returns the descriptions of the joins that ran. */
    List<String> joins() {
        return joins;
    }

    private List<Segment> deliver(List<Segment> files) {
        if (!streamed) {
            return files;
        }
        List<Segment> streams = new ArrayList<>();
        for (Segment each : files) {
            Segment.InFile file = (Segment.InFile) each;
            try {
                byte[] all = Files.readAllBytes(file.file());
                int start = (int) file.offset();
                byte[] bytes = Arrays.copyOfRange(all, start, start + (int) file.length());
                if (damagedOffset >= 0 && streams.size() == files.size() - 1) {
                    bytes[damagedOffset] ^= 1;
                }
                streams.add(new Segment.Streamed(file.mapIndex(), bytes.length, new ByteArrayInputStream(bytes)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        Collections.shuffle(streams, new Random(shuffleSeed));
        return streams;
    }
}
