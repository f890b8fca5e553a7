package dev.jangada.core.decide;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ReduceSizing;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.state.Step;
import java.util.List;
import java.util.Optional;

/** Adapts a step to the measured size of its data. */
final class SizingDecisions {

    private SizingDecisions() {}

    /** Returns the first problem with the sizing of a plan or with the size of an output. */
    static Optional<String> validate(Step step, AttemptResult result) {
        if (!(result instanceof AttemptResult.Planned planned)) {
            return isValid(result.shuffled())
                    ? Optional.empty()
                    : Optional.of("the measured size of the output is out of range");
        }
        PlanSummary plan = planned.plan();
        boolean isSingleTask = plan.maps() == 0
                && plan.maxReduces() == 1
                && planned.next().isEmpty()
                && step.job().position() == 1;
        if (plan.isTentative() && !isSingleTask) {
            return Optional.of("only a plan with one task for the whole job can be tentative");
        }
        return plan.sizing().flatMap(sizing -> {
            if (plan.reduces() == 0 || sizing.parallelism() < 1 || sizing.probeOutputs() < 0) {
                return Optional.of("the sizing of the plan needs at least one partition and one task");
            }
            return merged(step, sizing).size() == sizing.merged().size()
                    ? Optional.empty()
                    : Optional.of("the plan merges a result twice, or one that the step may not read");
        });
    }

    private static boolean isValid(ShuffleSize size) {
        return size.bytes() >= 0
                && size.bytes() <= ShuffleSize.MAX_BYTES
                && size.hotPartitions().size() <= Limits.HOT_PARTITIONS_PER_ATTEMPT
                && size.hotPartitions().keySet().stream()
                        .allMatch(partition -> partition >= 0 && partition < Limits.REDUCES_PER_JOB)
                && size.hotPartitions().values().stream().allMatch(bytes -> bytes >= 0 && bytes <= size.bytes());
    }

    private static List<Checkpoint.Result> merged(Step step, ReduceSizing sizing) {
        return StepDecisions.results(step).stream()
                .filter(result -> sizing.merged().contains(result.step()))
                .toList();
    }

    /**
     * Chooses the reduce tasks of a step whose maps are all committed. They stay the same if a map runs again.
     *
     * <p>If they were chosen again:
     *
     * <ol>
     *   <li>Reduce 0 commits partitions 0 to 3.
     *   <li>A map is lost and runs again, and a new layout gives reduce 1 partitions 2 and 3.
     *   <li>Those partitions are in the output twice.
     * </ol>
     */
    static void sizeReduces(CommandContext context, Step step) {
        PlanSummary plan = step.plan().orElseThrow();
        if (plan.sizing().isEmpty() || step.shuffle().layout().isPresent()) {
            return;
        }
        ShuffleSize input = step.shuffle().mapOutputs();
        for (Checkpoint.Result result : merged(step, plan.sizing().get())) {
            input = input.plus(result.size());
        }
        context.emit(new Event.ReducesSized(
                step.id(), input, ReduceLayout.of(plan.reduces(), plan.sizing().get(), input)));
    }

    /** Starts a job from its beginning in ordinary steps, because its data has outgrown the single task. */
    static void distribute(CommandContext context, Step first) {
        context.emit(new Event.StepEnded(first.id(), StepState.FINISHED));
        if (!first.id().isFirst()) { // The job has started again after a resume.
            context.emit(new Event.ResultReleased(first.id()));
        }
        StepDecisions.begin(context, first.job(), Blob.EMPTY, List.of(), List.of());
    }
}
