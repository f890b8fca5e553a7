package dev.jangada.core.state;

import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.StepSummary;
import java.util.Optional;

/**
 * Checks the invariants that relate the steps of a job, for {@link Invariants}. Exactly one step is running, its inputs
 * are complete, no other result is kept, and the job's counters are the sums over its completed steps.
 */
record StepInvariants(Report report) {

    /** Receives the result of each check. */
    interface Report {
        void require(boolean condition, String what, Object about);
    }

    void check(Job job) {
        Step current = job.currentStep();
        boolean isWorking = current.state().isWorking();
        report.require(isWorking == job.state().isWorking(), "it must have a running step exactly while it works", job);
        report.require(
                job.firstStep().id().isFirst()
                        && current.id().number() <= job.taken().last(),
                "its step numbers are wrong",
                job);
        job.steps().forEach(step -> check(step, current));
        if (isWorking) {
            checkInputs(job, current);
        }
        checkSummaries(job);
        Checkpoints checkpoints = job.checkpoints();
        report.require(isWorking || checkpoints.latest().isEmpty(), "it has a checkpoint but no running step", job);
        report.require(
                checkpoints.rollbacks() <= job.taken().undone()
                        && checkpoints.rollbackMillis() <= checkpoints.sinceMillis(),
                "its checkpoints record a rollback that did not happen",
                job);
        if (checkpoints.written() == 0) { // With checkpoints, the counted steps are not numbered consecutively.
            checkCounters(job, job.taken());
        }
    }

    private void check(Step step, Step current) {
        step.plan().ifPresent(plan -> checkReduces(step, plan));
        if (step.isResultNeeded()) {
            int parts =
                    step.stage(StepResult.producerKind(step)).map(Stage::size).orElse(-1);
            report.require(
                    step.state() == StepState.FINISHED && StepResult.parts(step).size() == parts,
                    "its result is needed but incomplete",
                    step);
            report.require(
                    current.state().isWorking() && current.spec().reads().contains(step.id()),
                    "its result is kept although no step may read it",
                    step);
        }
        if (!step.equals(current)) {
            report.require(
                    step.id().isFirst() || step.isResultNeeded(), "it is kept although its result is not needed", step);
            report.require(step.state().isEnded(), "it is running but is not the last step", step);
        }
    }

    private void checkInputs(Job job, Step current) {
        report.require(
                job.checkpoints().missing(current.spec().stored()).isEmpty(),
                "it may read a result that the checkpoint lacks",
                current);
        for (StepId id : current.spec().reads()) {
            report.require(
                    job.step(id).filter(Step::isResultNeeded).isPresent(),
                    "it may read a result that was released or belongs to another job",
                    current);
        }
    }

    /** Checks that the summaries fit their limit, and that they cover each step at most once. */
    private void checkSummaries(Job job) {
        StepSummaries summaries = job.summaries();
        if (summaries.equals(StepSummaries.NONE)) {
            return;
        }
        long bytes = job.summaryBytes();
        report.require(
                bytes == summaries.bytes() && bytes <= Limits.SUMMARY_BYTES_PER_JOB,
                "its summaries exceed their limit",
                job);
        int previous = 0;
        long covered = summaries.dropped();
        for (StepSummary step : summaries.steps()) {
            report.require(step.number() > previous, "its summaries are out of order, or one is repeated", job);
            previous = step.number();
            covered += step.iterations();
        }
        int ended = job.taken().last() - (job.state().isWorking() ? 1 : 0);
        report.require(covered <= ended, "it has summaries of more steps than have ended", job);
    }

    /** Checks that the reduce tasks cover the partitions, and that none runs before they are final. */
    private void checkReduces(Step step, PlanSummary plan) {
        Stage reduces = step.stageOrNull(TaskKind.REDUCE);
        Optional<ReduceLayout> layout = step.shuffle().layout();
        int tasks = layout.map(ReduceLayout::tasks).orElse(plan.reduces());
        report.require(
                reduces != null && reduces.size() == tasks && tasks <= plan.maxReduces(),
                "its reduce tasks do not match its plan",
                step);
        if (layout.isPresent()) {
            int ranges = layout.get().ranges();
            report.require(
                    plan.sizing().isPresent()
                            && layout.get().partitions() == plan.reduces()
                            && ranges > 0
                            && plan.reduces() % ranges == 0
                            && layout.get().splits().tailMap(ranges).isEmpty(),
                    "its reduce tasks do not cover its partitions",
                    step);
        } else if (plan.sizing().isPresent() && reduces != null) {
            report.require(
                    reduces.count(TaskState.BLOCKED) + reduces.count(TaskState.DROPPED) == tasks,
                    "a reduce task was released before the shuffle was measured",
                    step);
        }
    }

    /** Checks the sums only if all counted steps are still in the state. */
    private void checkCounters(Job job, StepsTaken taken) {
        if (job.state() == JobState.SUCCEEDED) {
            return; // The counters of its PUBLISH task belong to no step.
        }
        CounterSet sum = CounterSet.EMPTY;
        for (int number = taken.since(); number <= taken.last(); number++) {
            Step step = job.step(new StepId(job.id(), number)).orElse(null);
            if (step == null) {
                return;
            }
            sum = step.state() == StepState.FINISHED ? sum.plus(step.counters()) : sum;
        }
        report.require(sum.equals(taken.counters()), "its counters are not the sums over its steps", job);
    }
}
