package dev.jangada.engine;

import dev.jangada.api.plan.Branch;
import dev.jangada.api.plan.JobGraph;
import dev.jangada.api.plan.JobPlan;
import dev.jangada.api.plan.MapStage;
import dev.jangada.api.plan.Partitioning;
import dev.jangada.api.plan.Position;
import dev.jangada.api.plan.StepResults;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Cuts the input of a job into splits, and its keys into ranges when a total order is wanted. */
public final class Planner {

    private Planner() {}

    /**
     * Plans a step of a job in the calling thread. The result depends on the plan, the request and the input only.
     *
     * @throws TaskException when the input is missing or cannot be read, user code fails on a sample of it, or the caller
     *     cancels
     */
    public static PlanResult plan(JobPlan plan, PlanRequest request, TaskEnvironment environment) throws TaskException {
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
     * Finds what a job computes next, and leaves out steps that only prepare what tasks of a join could hold, if it is too large for
     * that.
     *
     * @param from where the step before has left off
     * @param counted what was counted there
     * @param results what earlier steps have left
     */
    public static Position resolve(
            JobGraph graph,
            Position from,
            Map<String, Long> counted,
            StepResults results,
            PlanRequest request,
            TaskEnvironment environment)
            throws TaskException {
        Position at = graph.resolve(from, counted, results);
        try {
            while (graph.isForHolding(at)
                    && bytes(inputs(graph.plan(at, ""), request, environment)) > JobGraph.MOST_HELD) {
                at = graph.resolve(graph.without(at), Map.of(), results);
            }
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
        return at;
    }

    private static List<SourceInput> inputs(JobPlan plan, PlanRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = new ArrayList<>();
        for (int number = 0; number < plan.branches().size(); number++) {
            Branch branch = plan.branches().get(number);
            inputs.addAll(RecordSource.of(branch.source()).find(number, branch, request, environment));
        }
        return inputs;
    }

    private static long bytes(List<SourceInput> inputs) {
        return inputs.stream().mapToLong(SourceInput::bytes).sum();
    }

    /**
     * Foretells a step that is not to run: how many tasks {@link #plan} would cut, and what they would send, by a sample on which
     * functions of the job run.
     *
     * @throws TaskException when the input is missing or cannot be read, or user code fails on a sample of it
     */
    public static StepForecast forecast(JobPlan plan, PlanRequest request, TaskEnvironment environment)
            throws TaskException {
        try {
            List<SourceInput> inputs = inputs(plan, request, environment);
            long bytes = bytes(inputs);
            long splitBytes = SplitSizing.choose(plan, request, bytes);
            int maps = 0;
            for (SourceInput input : inputs) {
                maps += input.cut(splitBytes).size();
            }
            return new StepForecast(
                    maps == 0 && plan.isMapOnly() ? 1 : maps, bytes, PairCount.sample(plan, inputs, environment));
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private static PlanResult planFiles(JobPlan plan, PlanRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = inputs(plan, request, environment);
        long bytes = bytes(inputs);
        int files = inputs.stream().mapToInt(SourceInput::files).sum();
        long splitBytes = SplitSizing.choose(plan, request, bytes);
        List<Split> splits = new ArrayList<>();
        for (SourceInput input : inputs) {
            splits.addAll(input.splits(splitBytes));
        }
        if (splits.isEmpty() && plan.isMapOnly()) {
            splits.add(new Split(0, List.of())); // Its empty part is what the next program looks for.
        }
        KeyRanges ranges = KeyRanges.NONE;
        Optional<MapStage> stage = plan.stage();
        if (stage.isPresent() && stage.get().partitioning() instanceof Partitioning.ByRange && request.reducers() > 1) {
            List<Split> probes = new ArrayList<>();
            for (SourceInput input : inputs) {
                probes.addAll(input.probes());
            }
            ranges = KeySampler.sample(plan, probes, request.reducers(), environment);
        }
        return new PlanResult(splits, ranges, bytes, files);
    }
}
