package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.value.ReduceLayout;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.Optional;

/**
 * Checks the invariants of multi-step jobs for {@link Invariants}. Exactly one step is running, its inputs are
 * complete, no other result is kept, and the job's counters are the sums over its completed steps.
 */
final class StepInvariants {
    private final ClusterState state;
    private final Report report;

    /** Receives the result of each check. */
    interface Report {
        void require(boolean condition, String what, Object about);
    }

    StepInvariants(ClusterState state, Report report) {
        this.state = state;
        this.report = report;
    }

    void check(Job job) {
        job.plan().ifPresent(plan -> checkReduces(job, plan));
        JobSteps steps = job.steps();
        checkSummaries(job);
        if (job.state() == JobState.STEPPING) {
            boolean isDone = job.isCommitted(TaskKind.MAP) && job.isCommitted(TaskKind.REDUCE);
            report.require(isDone || isDiscarded(job), "it is STEPPING with uncommitted tasks", job);
        }
        if (steps.isResultNeeded()) {
            boolean isWhole = job.state() == JobState.STEPPING
                    && StepResult.parts(job).size()
                            == job.stage(StepResult.producerKind(job))
                                    .map(Stage::size)
                                    .orElse(-1);
            report.require(isWhole, "its result is needed but incomplete", job);
            report.require(
                    live(job).filter(live -> live.steps().reads(job.id())).isPresent(),
                    "its result is kept although no step may read it",
                    job);
        }
        if (steps.step().isPresent()) {
            checkLater(job, steps.step().get());
        } else {
            boolean hasLive = live(job).isPresent();
            report.require(
                    hasLive == (job.state() == JobState.STEPPING),
                    "it must have a running later step exactly when it is STEPPING",
                    job);
            report.require(
                    hasLive || steps.checkpoints().latest().isEmpty(), "it has a checkpoint but no running step", job);
            int undone = steps.taken().map(StepsTaken::undone).orElse(0);
            report.require(
                    steps.checkpoints().rollbacks() <= undone
                            && steps.checkpoints().rollbackMillis()
                                    <= steps.checkpoints().sinceMillis(),
                    "its checkpoints record a rollback that did not happen",
                    job);
            if (steps.checkpoints().written()
                    == 0) { // With checkpoints, the counted steps are not numbered consecutively.
                steps.taken().ifPresent(taken -> checkCounters(job, taken));
            }
        }
    }

    /** Checks that the summaries fit their limit, and that they cover each step at most once. */
    private void checkSummaries(Job job) {
        StepSummaries summaries = job.steps().summaries();
        if (summaries.equals(StepSummaries.NONE)) {
            return;
        }
        long bytes = job.steps().summaryBytes();
        report.require(
                !job.steps().isLaterStep() && bytes == summaries.bytes() && bytes <= Limits.SUMMARY_BYTES_PER_JOB,
                "its summaries exceed their limit, or belong to its first step",
                job);
        int previous = 0;
        long covered = summaries.dropped();
        for (StepSummary step : summaries.steps()) {
            report.require(step.number() > previous, "its summaries are out of order, or one is repeated", job);
            previous = step.number();
            covered += step.iterations();
        }
        Job current = state.currentStep(job);
        int ended = Step.number(current.id()) - (current.state().isWorking() ? 1 : 0);
        int begun = job.steps().taken().map(StepsTaken::last).orElse(1);
        report.require(
                covered <= (Step.number(current.id()) == begun ? ended : begun),
                "it has summaries of more steps than have ended",
                job);
    }

    /** Checks that the reduce tasks cover the partitions, and that none runs before they are final. */
    private void checkReduces(Job job, PlanSummary plan) {
        Stage reduces = job.stageOrNull(TaskKind.REDUCE);
        Optional<ReduceLayout> layout = job.shuffle().layout();
        int tasks = layout.map(ReduceLayout::tasks).orElse(plan.reduces());
        report.require(
                reduces != null && reduces.size() == tasks && tasks <= plan.maxReduces(),
                "its reduce tasks do not match its plan",
                job);
        if (layout.isPresent()) {
            int ranges = layout.get().ranges();
            report.require(
                    plan.sizing().isPresent()
                            && layout.get().partitions() == plan.reduces()
                            && ranges > 0
                            && plan.reduces() % ranges == 0
                            && layout.get().splits().tailMap(ranges).isEmpty(),
                    "its reduce tasks do not cover its partitions",
                    job);
        } else if (plan.sizing().isPresent() && reduces != null) {
            report.require(
                    reduces.count(TaskState.BLOCKED) + reduces.count(TaskState.DROPPED) == tasks,
                    "a reduce task was released before the shuffle was measured",
                    job);
        }
    }

    /** Returns the running later step of the job to which {@code step} belongs. */
    private Optional<Job> live(Job step) {
        JobId id = step.steps().step().map(Step::first).orElse(step.id());
        return state.job(id)
                .flatMap(state::lastStep)
                .filter(last -> last.state().isWorking());
    }

    private void checkLater(Job step, Step stepInfo) {
        Job first = state.jobOrNull(stepInfo.first());
        if (first == null || first.steps().isLaterStep()) {
            report.require(false, "its first step does not exist", step);
            return;
        }
        int last = first.steps().taken().map(StepsTaken::last).orElse(1);
        report.require(step.id().equals(stepInfo.id()) && stepInfo.number() <= last, "its step number is wrong", step);
        report.require(
                stepInfo.number() == last || step.steps().isResultNeeded(),
                "it is kept although its result is not needed",
                step);
        report.require(
                stepInfo.number() == last || !step.state().isWorking(), "it is running but is not the last step", step);
        if (step.state().isWorking()) {
            report.require(
                    first.steps().checkpoints().missing(stepInfo.stored()).isEmpty(),
                    "it may read a result that the checkpoint lacks",
                    step);
            for (JobId id : stepInfo.reads()) {
                Job result = state.jobOrNull(id);
                boolean isThere = result != null
                        && result.steps().isResultNeeded()
                        && state.firstStep(result).equals(first);
                report.require(isThere, "it may read a result that was released or belongs to another job", step);
            }
        }
    }

    /** Checks the sums only if all counted steps are still in the state. */
    private void checkCounters(Job first, StepsTaken taken) {
        CounterSet sum = CounterSet.EMPTY;
        for (int number = taken.since(); number <= taken.last(); number++) {
            Job step = state.jobOrNull(Step.id(first.id(), number));
            if (step == null) {
                return;
            }
            boolean isDone = number == 1 || step.state() == JobState.STEPPING || step.state() == JobState.SUCCEEDED;
            sum = isDone ? sum.plus(step.stepCounters()) : sum;
        }
        report.require(sum.equals(taken.counters()), "its counters are not the sums over its steps", first);
    }

    /** Returns whether a resume may have discarded the first step before its tasks were committed. */
    static boolean isDiscarded(Job first) {
        return first.resume().revision().isPresent()
                && !first.steps().isResultNeeded()
                && first.steps().taken().filter(taken -> taken.since() > 1).isPresent();
    }
}
