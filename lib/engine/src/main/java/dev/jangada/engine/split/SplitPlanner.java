package dev.jangada.engine.split;

import dev.jangada.api.staged.Size;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.BroadcastReader;
import dev.jangada.engine.source.RecordSource;
import dev.jangada.engine.source.SourceInput;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.source.StagePlanner;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.JoinPlanner;
import dev.jangada.planner.physical.JoinPlanner.InputSizes;
import dev.jangada.planner.physical.LimitWindow;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Divides the input of a step into splits. For a total order, it also samples the key ranges of the partitions. */
public final class SplitPlanner {
    /** The masters refuse a step with more tasks. */
    private static final int MAX_SPLITS = 1_000_000;

    private SplitPlanner() {}

    /**
     * Plans the splits of a step. User functions run in the calling thread.
     * The result depends only on the step, the request and the input.
     *
     * @throws TaskException if the input is missing or unreadable, user code fails during sampling, or planning is
     *     cancelled
     */
    public static SplitPlan plan(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws TaskException {
        if (!plan.isMapOnly() && request.reducers() < 1) {
            throw new IllegalArgumentException("a job with reduce tasks has at least one, not " + request.reducers());
        }
        try {
            environment.cancellation().check();
            return planFiles(plan, request, environment);
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    /**
     * Advances a cursor to the next step with {@link JobGraph#resolve}, and lets a staged operator plan that step.
     *
     * @param from the cursor after the previous step
     * @param counted the counters of the previous step
     * @param results the results of earlier steps
     */
    public static PlanCursor resolve(
            JobGraph graph,
            PlanCursor from,
            Map<String, Long> counted,
            BroadcastReader results,
            SplitRequest request,
            TaskEnvironment environment)
            throws TaskException {
        PlanCursor at = measuring(
                request, environment, results::storedBytes, sizes -> graph.resolve(from, counted, results, sizes));
        Size written = new Size(
                counted.getOrDefault(Counter.MAP_OUTPUT_RECORDS.label(), 0L),
                counted.getOrDefault(Counter.MAP_OUTPUT_BYTES.label(), 0L));
        if (graph.staged(at).isPresent()) {
            graph.bind(at, results); // The operator may use a broadcast variable.
        }
        return StagePlanner.plan(
                graph, at, Optional.of(at.stages().stage() == 0 ? Size.ZERO : written), request, environment);
    }

    /**
     * Calls a function that needs the sizes of sources. Each source is measured only once.
     *
     * @param resultBytes returns the size of the materialized result of a step
     * @throws TaskException if an input cannot be listed
     */
    public static PlanCursor measuring(
            SplitRequest request,
            TaskEnvironment environment,
            ToLongFunction<String> resultBytes,
            Function<InputSizes, PlanCursor> function)
            throws TaskException {
        Map<List<Object>, Long> known = new HashMap<>();
        try {
            return function.apply(branch -> known.computeIfAbsent(
                    List.of(branch.source(), branch.inputNames()),
                    source -> sourceBytes(branch, request, environment, resultBytes)));
        } catch (ListingFailure e) {
            throw e.failure;
        }
    }

    /** Carries a checked exception through the planner. */
    private static final class ListingFailure extends RuntimeException {
        private final TaskException failure;

        ListingFailure(TaskException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private static long sourceBytes(
            MapBranch branch, SplitRequest request, TaskEnvironment environment, ToLongFunction<String> resultBytes) {
        if (branch.source() instanceof SourceKind.Generated) {
            return JoinPlanner.UNKNOWN_BYTES;
        } else if (!branch.source().isInput()) {
            return branch.source().steps().stream().mapToLong(resultBytes).sum();
        }
        try {
            return RecordSource.of(branch.source()).bytes(branch, request, environment);
        } catch (IOException e) {
            throw new ListingFailure(IoFailures.of(e));
        } catch (TaskException e) {
            throw new ListingFailure(e);
        }
    }

    private static List<SourceInput> inputs(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = new ArrayList<>();
        for (int number = 0; number < plan.branches().size(); number++) {
            MapBranch branch = plan.branches().get(number);
            List<SourceInput> found = RecordSource.of(branch.source()).find(number, branch, request, environment);
            if (usesOffsets(plan, branch)) {
                found.forEach(SourceInput::requireOffsets);
            }
            inputs.addAll(found);
        }
        return inputs;
    }

    /** Returns whether the engine itself asks for the offset of each record, to store it or for {@code sample}. */
    private static boolean usesOffsets(PhysicalStep plan, MapBranch branch) {
        return (plan.sink() instanceof StepSink.Materialized result
                        && result.types().hasLocations())
                || branch.transforms().stream().anyMatch(Transform.Sample.class::isInstance);
    }

    /** Chooses the split size, and refuses one that gives too many splits before they fill the memory. */
    private static long splitBytes(PhysicalStep plan, SplitRequest request, long bytes) throws InputException {
        long splitBytes = SplitSizing.choose(plan, request, bytes);
        if (bytes / splitBytes > MAX_SPLITS) {
            throw new InputException("a step may have at most " + MAX_SPLITS + " tasks, but " + bytes
                    + " bytes of input give " + bytes / splitBytes + " splits of " + splitBytes
                    + " bytes: raise --split-size, or omit it");
        }
        return splitBytes;
    }

    private static long bytes(List<SourceInput> inputs) {
        return inputs.stream().mapToLong(SourceInput::bytes).sum();
    }

    /**
     * Estimates the number of map tasks and the shuffle of a step without running it. User functions run on a sample.
     *
     * @throws TaskException if the input is missing or unreadable, or user code fails during sampling
     */
    public static StepEstimate estimate(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws TaskException {
        try {
            List<SourceInput> inputs = inputs(plan, request, environment);
            long bytes = bytes(inputs);
            long splitBytes = splitBytes(plan, request, bytes);
            int maps = -new JoinedParts(plan, environment).savedTasks();
            for (SourceInput input : inputs) {
                maps += (plan.hasUnits() ? input.units(splitBytes, request.splitBytes()) : input.cut(splitBytes))
                        .size();
            }
            return new StepEstimate(
                    maps == 0 && plan.isMapOnly() ? 1 : maps, bytes, ShuffleSampler.sample(plan, inputs, environment));
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private static SplitPlan planFiles(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = inputs(plan, request, environment);
        long bytes = bytes(inputs);
        int files = inputs.stream().mapToInt(SourceInput::files).sum();
        LimitWindow window = plan.window().orElse(null);
        long planned = window == null ? bytes : Math.max(0, Math.min(bytes, window.end()) - window.start());
        long splitBytes = window != null && window.number() == 0 ? window.end() : splitBytes(plan, request, planned);
        List<Split> splits = new ArrayList<>();
        for (SourceInput input : inputs) {
            if (plan.hasUnits()) {
                splits.addAll(input.units(splitBytes, request.splitBytes()));
            } else {
                splits.addAll(window == null ? input.splits(splitBytes) : input.splits(splitBytes, window));
            }
            if (splits.size() > MAX_SPLITS) {
                throw new InputException("a step may have at most " + MAX_SPLITS
                        + " tasks, but its sources give more: raise --split-size, or generate fewer tasks");
            }
        }
        splits = new JoinedParts(plan, environment).join(splits);
        if (splits.isEmpty() && plan.isMapOnly()) {
            splits.add(new Split(0, List.of())); // Empty input still produces a part, which a later job can read.
        }
        KeyRanges ranges = KeyRanges.NONE;
        Optional<ShuffleSpec> stage = plan.shuffleSpec();
        if (stage.isPresent() && stage.get().partitioning() instanceof Partitioning.ByRange && request.reducers() > 1) {
            ranges = KeySampler.sample(plan, inputs, request.reducers(), environment);
        }
        return new SplitPlan(splits, ranges, bytes, files);
    }
}
