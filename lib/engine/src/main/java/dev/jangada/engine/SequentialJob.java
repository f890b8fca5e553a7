package dev.jangada.engine;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.shuffle.ReduceInput;
import dev.jangada.engine.source.BroadcastReader;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.split.SplitPlan;
import dev.jangada.engine.split.SplitPlanner;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.storage.PartSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Runs all steps of a job in the calling thread, one task at a time, without masters or workers. Workers use it for
 * very small jobs and for the warm-up.
 */
public final class SequentialJob {
    private final TaskEnvironment environment;
    private final SplitRequest request;
    private final UnaryOperator<List<Segment>> delivery;
    private final List<PartSummary> parts = new ArrayList<>();
    private final Map<String, List<RunFile>> results = new HashMap<>();
    private Counters counters = Counters.NONE;
    private int steps;
    private int tasks;
    private ShuffleLimit limit = new ShuffleLimit(Long.MAX_VALUE);
    private Layout layout = Layout.FIXED;
    private BiConsumer<PhysicalStep, PlanCursor> observer = (step, cursor) -> {};

    /** Chooses the reduce tasks of a step, as the masters do on a cluster. */
    @FunctionalInterface
    public interface Layout {

        /** One task for each partition. */
        Layout FIXED = (partitions, probeOutputs) ->
                IntStream.range(0, partitions).mapToObj(ReduceInput::of).toList();

        /** Returns the input of each task. At most {@code probeOutputs} tasks may share a range. */
        List<ReduceInput> tasks(int partitions, int probeOutputs);
    }

    /**
     * Prepares a run.
     *
     * @param environment the environment of all tasks; its work directory is created if necessary
     * @param request the inputs and the number of reduce tasks
     * @param delivery transforms the segments of each reduce task, so that tests can reorder or stream them
     */
    public SequentialJob(TaskEnvironment environment, SplitRequest request, UnaryOperator<List<Segment>> delivery) {
        this.environment = environment.with(new Results());
        this.request = request;
        this.delivery = delivery;
    }

    /** Sets a limit on the size of shuffles. */
    public SequentialJob with(ShuffleLimit other) {
        limit = other;
        return this;
    }

    /** Sets the layout of the steps whose partitions can be coalesced. */
    public SequentialJob with(Layout other) {
        layout = other;
        return this;
    }

    /** Sets a function that sees each step, and its resolved cursor, before it runs. */
    public SequentialJob observe(BiConsumer<PhysicalStep, PlanCursor> function) {
        observer = function;
        return this;
    }

    /**
     * Runs the job. The output parts are written but not published.
     *
     * @param graphs gives each task and each planning phase its own graph, as on a cluster, so state in a function has
     *     the same effect in both
     */
    public SequentialJob run(GraphSource graphs) throws TaskException, IOException {
        Files.createDirectories(environment.workDirectory());
        JobGraph first = graphs.get();
        PlanCursor position = PlanCursor.START.started(request.reducers(), first.fingerprint());
        graphs.giveBack(first);
        Counters counted = Counters.NONE;
        for (Optional<NextStep> next = Optional.of(new NextStep(position, List.of())); next.isPresent(); ) {
            String step = "step-" + ++steps;
            BroadcastReader broadcasts = new BroadcastReader(environment);
            JobGraph graph = graphs.get();
            Map<String, Long> counts = new HashMap<>(counted.user());
            counts.putAll(counted.builtIn());
            PlanCursor cursor =
                    SplitPlanner.resolve(graph, next.get().cursor(), counts, broadcasts, request, environment);
            PhysicalStep plan = plan(graph, cursor, step, broadcasts);
            observer.accept(plan, cursor);
            counted = runStep(plan, () -> plan(graphs.get(), cursor, step, broadcasts), graphs, step);
            counters = counters.plus(counted).plus(Counters.of(Counter.LOOPS_UNCONVERGED, graph.unconvergedLoops()));
            next = plan.next();
            graphs.giveBack(graph);
            Set<String> keeps = new HashSet<>(next.map(NextStep::retainedSteps).orElse(List.of()));
            keeps.add(step);
            for (String earlier : List.copyOf(results.keySet())) {
                if (!keeps.contains(earlier)) {
                    delete(of(earlier));
                    results.remove(earlier);
                }
            }
        }
        return this;
    }

    private static PhysicalStep plan(JobGraph graph, PlanCursor cursor, String step, BroadcastReader broadcasts) {
        graph.bind(cursor, broadcasts);
        return graph.step(cursor, step);
    }

    private Counters runStep(PhysicalStep plan, Supplier<PhysicalStep> taskPlans, GraphSource graphs, String step)
            throws TaskException, IOException {
        Counters counted = Counters.NONE;
        int reduces = plan.reduces(request.reducers());
        SplitRequest wanted = new SplitRequest(request.inputs(), reduces, request.splitBytes(), request.slots());
        SplitPlan planned = SplitPlanner.plan(plan, wanted, environment);
        List<RunFile> runs = new ArrayList<>();
        Optional<Shuffle> written = plan.shuffle().or(() -> nextShuffle(plan));
        for (int index = 0; index < planned.splits().size(); index++) {
            Split split = Split.decode(planned.splits().get(index).encode());
            MapTask task = new MapTask(index, 0, split, reduces, planned.ranges());
            tasks++;
            PhysicalStep own = taskPlans.get();
            MapResult result = MapRunner.run(own, task, limit.watch(written, environment));
            graphs.giveBack(own.graph());
            limit.enforce(written, result.shuffled().bytes());
            counted = counted.plus(result.counters());
            keep(result.run(), runs);
            result.part().ifPresent(parts::add);
        }
        if (plan.isMapOnly()) {
            results.put(step, runs);
            return counted;
        }
        int probeOutputs = ReduceInput.probeOutputs(plan, planned.splits(), environment.steps());
        List<ReduceInput> inputs =
                (plan.shuffle().orElseThrow().canCoalesce() ? layout : Layout.FIXED).tasks(reduces, probeOutputs);
        List<RunFile> made = new ArrayList<>();
        for (int index = 0; index < inputs.size(); index++) {
            ReduceInput input = inputs.get(index);
            List<RunFile> read = new ArrayList<>();
            for (ReduceInput.Outputs some : input.outputs(plan, runs.size(), probeOutputs, environment.steps())) {
                read.addAll(some.step().map(this::of).orElse(runs).subList(some.from(), some.from() + some.count()));
            }
            ReduceTask task = input.task(index, 0, read.size(), reduces);
            Iterator<Segment> segments = delivery.apply(segments(read, input)).iterator();
            tasks++;
            PhysicalStep own = taskPlans.get();
            ReduceResult result =
                    ReduceRunner.run(own, task, segments::next, limit.watch(nextShuffle(plan), environment));
            graphs.giveBack(own.graph());
            limit.enforce(nextShuffle(plan), result.shuffled().bytes());
            counted = counted.plus(result.counters());
            keep(result.run(), made);
            result.part().ifPresent(parts::add);
        }
        delete(runs);
        results.put(step, made);
        return counted;
    }

    private static Optional<Shuffle> nextShuffle(PhysicalStep plan) {
        return plan.sink() instanceof StepSink.ShuffleOutput sorted ? Optional.of(sorted.shuffle()) : Optional.empty();
    }

    private List<RunFile> of(String step) {
        return Objects.requireNonNull(results.get(step), () -> "the result of " + step + " was not kept");
    }

    /**
     * Renames a task's run file so that the next task does not overwrite it. A directory for each task would cost more
     * than a tiny task.
     */
    private void keep(Optional<RunFile> output, List<RunFile> kept) throws IOException {
        if (output.isPresent()) {
            kept.add(RunFile.move(output.get(), environment.workDirectory().resolve("task-" + tasks + ".run")));
        }
    }

    private static void delete(List<RunFile> runs) throws IOException {
        for (RunFile run : runs) {
            Files.delete(run.path());
        }
    }

    private static List<Segment> segments(List<RunFile> runs, ReduceInput input) {
        return IntStream.range(0, runs.size())
                .mapToObj(map -> segment(map, runs.get(map), input.firstPartition(), input.partitions()))
                .toList();
    }

    private static Segment segment(int map, RunFile run, int firstPartition, int partitions) {
        long start = run.extent(firstPartition).offset();
        long end = run.extent(firstPartition + partitions - 1).end();
        return new Segment.InFile(map, run.path(), start, end - start);
    }

    /** Returns the parts of the output. */
    public List<PartSummary> parts() {
        return parts;
    }

    /** Returns the counters, summed over all steps. */
    public Counters counters() {
        return counters;
    }

    /** Returns the number of map and reduce tasks that ran. */
    public int tasks() {
        return tasks;
    }

    /** Returns the number of steps that ran. */
    public int steps() {
        return steps;
    }

    /** Serves the results of earlier steps from the work directory. */
    private final class Results implements StepResultParts {
        @Override
        public int count(String step) {
            return of(step).size();
        }

        @Override
        public Opened open(List<Part> wanted) {
            List<Segment> all = new ArrayList<>();
            for (Part part : wanted) {
                all.add(segment(
                        all.size(), of(part.step()).get(part.index()), part.firstPartition(), part.partitions()));
            }
            Iterator<Segment> segments = all.iterator();
            return new Opened() {
                @Override
                public Segment next() {
                    return segments.next();
                }

                @Override
                public void close() {
                    // The files are deleted when no later step needs them.
                }
            };
        }
    }
}
