package dev.jangada.worker.task.plan;

import dev.jangada.api.Resources;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.source.StagePlanner;
import dev.jangada.engine.split.SplitPlanner;
import dev.jangada.engine.split.StepEstimate;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.JoinUse;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.StepSource;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.ListedFiles;
import dev.jangada.worker.job.NoOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Predicts how {@link PlanAttempt} will plan a job, without running it.
 *
 * @param files the number of input files
 * @param bytes the total input size
 * @param isSmall whether a single task will run the whole job
 * @param steps the steps, with one iteration of each loop
 * @param cache the counters with which the job would report on its cache
 */
public record PlanPreview(int files, long bytes, boolean isSmall, List<Step> steps, Map<String, Long> cache) {

    /** Copies the collections. */
    public PlanPreview {
        steps = List.copyOf(steps);
        cache = Map.copyOf(cache);
    }

    /**
     * One predicted step.
     *
     * @param plan the step's plan, which refers to earlier steps by number, from 1
     * @param reduces the number of reduce tasks, estimated from the input if {@code isAdaptive}
     * @param isAdaptive whether the number of reduce tasks will follow the measured size of the shuffle
     * @param splitsHotKeys whether several reduce tasks can share a key
     * @param forecast the estimates for its map tasks
     * @param node its description for the job's graph
     * @param needs the needs of its map tasks and of its reduce tasks
     */
    public record Step(
            PhysicalStep plan,
            int reduces,
            boolean isAdaptive,
            boolean splitsHotKeys,
            StepEstimate forecast,
            StepNode node,
            List<Resources> needs) {

        /** Returns the earlier steps whose results this step reads. */
        public List<String> reads() {
            return plan.readSteps();
        }
    }

    /**
     * Lists the inputs and predicts the plan.
     *
     * @param definition the class that has built the graph
     * @param slots the number of slots in the cluster
     * @throws IOException if an input is missing or unreadable
     */
    public static PlanPreview of(JobGraph graph, Class<?> definition, JobRequest request, int slots)
            throws IOException, TaskException {
        CacheForecast cache = new CacheForecast(graph, definition, request);
        JobInputs live = JobInputs.of(request, graph.inputNames(), PlanCursor.START, Storages.byPath());
        ListedFiles files = ListedFiles.list(live, graph);
        JobInputs inputs = new JobInputs(live.patterns(), ListedFiles.storage(() -> files, live.storage()));
        List<Step> steps = new ArrayList<>();
        PlaceholderResults results = new PlaceholderResults(steps);
        TaskEnvironment environment = environment(inputs.storage()).with(results);
        JobInputs.Listing listing = inputs.list();
        long bytes = listing.bytes();
        int defaultReduces = PlanAttempt.reduces(graph, request, bytes, slots);
        Optional<PlanCursor> next = Optional.of(PlanCursor.START
                .started(defaultReduces, graph.fingerprint())
                .adaptive(JobRequests.workerOptions(request).getReducers() == 0 ? Math.max(1, slots) : 0));
        while (next.isPresent()) {
            PlanCursor from = next.get();
            SplitRequest listed = new SplitRequest(
                    inputs.patterns(),
                    defaultReduces,
                    JobRequests.workerOptions(request).getSplitBytes(),
                    slots);
            PlanCursor at = SplitPlanner.measuring(
                    listed, environment, results::bytes, sizes -> graph.resolveForPreview(from, results, sizes));
            at = StagePlanner.plan(graph, at, Optional.empty(), listed, environment);
            PhysicalStep plan = graph.step(at, String.valueOf(steps.size() + 1));
            int reduces = plan.reduces(defaultReduces);
            SplitRequest divided = new SplitRequest(inputs.patterns(), reduces, listed.splitBytes(), slots);
            StepEstimate forecast = SplitPlanner.estimate(plan, divided, environment);
            cache.add(plan, at, divided, environment);
            steps.add(new Step(
                    plan,
                    reduces,
                    AdaptivePlan.isMeasured(plan, at, results),
                    AdaptivePlan.splitsHotKeys(plan, at, request, results),
                    forecast,
                    node(plan, at, steps.size() + 1, forecast),
                    graph.needs(at)));
            next = plan.next().map(NextStep::cursor);
        }
        boolean isSmall = SingleTaskJob.appliesTo(graph, request, bytes);
        return new PlanPreview(listing.count(), bytes, isSmall, steps, cache.counters());
    }

    private static TaskEnvironment environment(Storage storage) {
        return new TaskEnvironment(
                Path.of(System.getProperty("java.io.tmpdir")),
                TaskEnvironment.MIN_MEMORY,
                storage,
                new NoOutput(),
                ProgressSink.NONE,
                CancellationCheck.NEVER);
    }

    private static StepNode node(PhysicalStep plan, PlanCursor at, int number, StepEstimate forecast) {
        StepNode.Builder node = StepOutlines.describe(plan, at, number, JoinUse::describeEstimate);
        List<StepSource.Builder> inputs = node.getSourcesBuilderList().stream()
                .filter(source -> source.getKind() == EdgeKind.INPUT)
                .toList();
        if (inputs.size() == 1) { // The estimate does not tell several inputs apart.
            inputs.get(0).setBytes(forecast.inputBytes());
        }
        return node.build();
    }

    /** Stands in for the results of steps that have not run. */
    private record PlaceholderResults(List<Step> steps) implements StepResultParts, StepResults {
        private Step step(String number) {
            return steps.get(Integer.parseInt(number) - 1);
        }

        @Override
        public int count(String number) {
            Step step = step(number);
            return step.reduces() > 0 ? step.reduces() : step.forecast().maps();
        }

        /** Estimates the size of a step's result as the size of its input. */
        long bytes(String number) {
            Step step = step(number);
            return step.forecast().inputBytes()
                    + step.reads().stream().mapToLong(this::bytes).sum();
        }

        @Override
        public long storedBytes(ShuffledSide side) {
            return side.steps().stream().mapToLong(this::bytes).sum();
        }

        @Override
        public Opened open(List<Part> parts) {
            throw new IllegalStateException("the steps of " + parts + " have not run");
        }

        @Override
        public List<Object> read(String number, ElementTypes types) {
            throw new IllegalStateException("step " + number + " has not run");
        }
    }
}
