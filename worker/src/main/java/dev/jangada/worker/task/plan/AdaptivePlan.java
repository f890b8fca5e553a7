package dev.jangada.worker.task.plan;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.shuffle.ReduceInput;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.ProbeSide;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.SizingPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Decides how many partitions a step writes, and what the masters may do with them. */
final class AdaptivePlan {

    /** A sort of this size would get one reduce task even if its functions made each record a little larger. */
    private static final long MAX_UNSAMPLED_BYTES = 1 << 20;

    private AdaptivePlan() {}

    /**
     * Returns the number of partitions of a step's shuffle, or 0 for a map-only step.
     *
     * @param resultBytes returns the size of the materialized result of a step
     */
    static int partitions(
            PhysicalStep plan, PlanCursor position, StepResultParts results, ToLongFunction<String> resultBytes) {
        boolean needsSample = plan.shuffleSpec()
                .filter(spec -> spec.partitioning() instanceof Partitioning.ByRange)
                .isPresent();
        if (needsSample
                && !plan.graph().traits().expensiveFunctions()
                && (hasSmallInput(plan, position, results) || readsSmallResults(plan, position, resultBytes))) {
            return 1; // Sampling key ranges would make a small sort slower.
        }
        int stored = storedParts(plan, results);
        if (position.isAdaptive() && stored > 1 && plan.mergedSteps().isEmpty()) {
            return (position.partitions() + stored - 1) / stored * stored; // Each task then reads one stored part.
        }
        return plan.shuffle().map(position::partitions).orElse(0);
    }

    /** Returns the number of parts of the result that the reduce tasks join with their own, or 0. */
    private static int storedParts(PhysicalStep plan, StepResultParts results) {
        return plan.storedSide()
                .map(side -> results.count(side.result().step()))
                .orElse(0);
    }

    private static boolean hasSmallInput(PhysicalStep plan, PlanCursor position, StepResultParts results) {
        return position.partitions() == 1
                && plan.branches().stream().allMatch(branch -> isSmall(branch.source(), results));
    }

    /** Returns whether a step sorts few records from earlier steps, as most reports do at their end. */
    private static boolean readsSmallResults(
            PhysicalStep plan, PlanCursor position, ToLongFunction<String> resultBytes) {
        return position.isAdaptive()
                && plan.branches().stream()
                        .allMatch(
                                branch -> branch.source() instanceof SourceKind.StepResult && !mayExpand(plan, branch))
                && plan.branches().stream()
                                .flatMap(branch -> branch.source().steps().stream())
                                .mapToLong(resultBytes)
                                .sum()
                        <= MAX_UNSAMPLED_BYTES;
    }

    /** Returns whether a branch may emit several pairs for one record. The function of {@code orderBy} emits one. */
    private static boolean mayExpand(PhysicalStep plan, MapBranch branch) {
        boolean isOrderBy = (Object) plan.shuffleSpec().orElseThrow().keyType() instanceof SortOrder.KeyType;
        return !(isOrderBy || branch.function().orElseThrow() == Pair.EMIT)
                || !branch.transforms().stream().allMatch(Transform::emitsAtMostOne);
    }

    /** Returns whether nothing suggests that a source is larger than the job's input. */
    private static boolean isSmall(SourceKind source, StepResultParts results) {
        return !(source instanceof SourceKind.Generated)
                && source.steps().stream().allMatch(step -> results.count(step) <= 1);
    }

    /** Returns whether the masters choose the reduce tasks of a step. They do not know the size of a stored side. */
    static boolean isMeasured(PhysicalStep plan, PlanCursor position, StepResultParts results) {
        return position.isAdaptive()
                && storedParts(plan, results) <= 1
                && plan.shuffle().filter(Shuffle::canCoalesce).isPresent();
    }

    /** A job that skips bad records skips all values of a key together, so its keys stay whole. */
    static boolean splitsHotKeys(PhysicalStep plan, PlanCursor position, JobRequest request, StepResultParts results) {
        return isMeasured(plan, position, results)
                && !plan.probeSide().equals(ProbeSide.NONE)
                && request.getOptions().getSkippableRecords() == 0;
    }

    /** Returns the sizing of a step, or empty if each partition gets one task. */
    static Optional<SizingPlan> sizing(
            PhysicalStep plan, PlanCursor position, JobRequest request, List<Split> splits, StepResultParts results) {
        if (!isMeasured(plan, position, results)) {
            return Optional.empty();
        }
        return Optional.of(SizingPlan.newBuilder()
                .setParallelism(plan.graph().iterates() ? position.loopParallelism() : position.parallelism())
                .setMinTasks(plan.graph().traits().expensiveFunctions() ? position.slots() : 0)
                .addAllMerged(plan.mergedSteps())
                .setProbeOutputs(
                        splitsHotKeys(plan, position, request, results)
                                ? ReduceInput.probeOutputs(plan, splits, results)
                                : 0)
                .build());
    }
}
