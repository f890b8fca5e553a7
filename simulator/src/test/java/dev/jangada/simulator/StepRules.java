package dev.jangada.simulator;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The part of {@link CommandRules} that checks multi-step jobs. */
final class StepRules {
    private final Map<JobId, NextStep> plans = new TreeMap<>(Comparator.comparing(JobId::value));
    private final Map<JobId, Integer> numbers = new TreeMap<>(Comparator.comparing(JobId::value));

    /** Captures {@code state} just before a decision. */
    StepRules(ClusterState state) {
        for (Job job : state.jobs()) {
            job.steps().next().ifPresent(next -> plans.put(job.id(), next));
            job.steps().taken().ifPresent(taken -> numbers.put(job.id(), taken.last()));
        }
    }

    /** Throws a {@link Violation} if {@code decision} breaks a rule. {@code state} is the state after the decision. */
    void check(Decision decision, ClusterState state) {
        boolean isUndone = false;
        for (Event event : decision.events()) {
            if (event instanceof Event.JobPlanned planned) {
                planned.next().ifPresent(next -> plans.put(planned.job(), next));
            } else if (event instanceof Event.StepsUndone undone) {
                isUndone = true;
                boolean isNothing = state.job(undone.job())
                        .map(job -> job.counters().values().isEmpty())
                        .orElse(true);
                ShadowState.require(
                        isNothing,
                        SimCheck.UNDONE_COUNTS_NOTHING,
                        undone.job() + " still has counters from before its rollback");
            } else if (event instanceof Event.ResultReleased released) {
                boolean isNeeded =
                        state.workers().stream().anyMatch(worker -> worker.neededOutputs(released.step()) > 0);
                ShadowState.require(
                        !isNeeded, SimCheck.RESULTS_ARE_RELEASED, released.step() + " is released but still needed");
            } else if (event instanceof Event.StepBegan began) {
                began(began.step(), isUndone);
                state.job(began.step().first()).ifPresent(StepRules::checkBudget);
            }
        }
    }

    private static void checkBudget(Job first) {
        int undone = first.steps().taken().map(StepsTaken::undone).orElse(0);
        ShadowState.require(
                undone < first.spec().options().lossBudget(),
                SimCheck.BUDGETS_ARE_KEPT,
                first + " continues after it was rolled back " + undone + " times");
    }

    private void began(Step step, boolean isUndone) {
        int last = numbers.getOrDefault(step.first(), 1);
        ShadowState.require(step.number() > last, SimCheck.ONE_LIVE_STEP, step.id() + " begins after step " + last);
        numbers.put(step.first(), step.number());
        if (isUndone) {
            ShadowState.require(
                    step.reads().isEmpty(), SimCheck.RESULTS_ARE_OF_ONE_JOB, step + " restarts the job but has inputs");
            return;
        }
        JobId before = last == 1 ? step.first() : new JobId(step.first() + "-" + last);
        NextStep next = plans.get(before);
        Set<JobId> wanted = new HashSet<>(next == null ? Set.of() : next.keeps());
        wanted.add(before);
        ShadowState.require(
                next != null && wanted.equals(new HashSet<>(step.reads())),
                SimCheck.STEPS_READ_WHOLE_RESULTS,
                step + " does not read the results that the previous plan kept: " + next);
    }
}
