package dev.jangada.simulator;

import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The part of {@link CommandRules} that checks multi-step jobs. */
final class StepRules {
    private final Map<StepId, NextStep> plans = new HashMap<>();
    private final Map<JobId, Integer> numbers = new TreeMap<>(Comparator.comparing(JobId::value));

    /** Captures {@code state} just before a decision. */
    StepRules(ClusterState state) {
        for (Job job : state.jobs()) {
            job.currentStep()
                    .next()
                    .ifPresent(next -> plans.put(job.currentStep().id(), next));
            numbers.put(job.id(), job.taken().last());
        }
    }

    /** Throws a {@link Violation} if {@code decision} breaks a rule. {@code state} is the state after the decision. */
    void check(Decision decision, ClusterState state) {
        boolean isUndone = false;
        for (Event event : decision.events()) {
            if (event instanceof Event.StepPlanned planned) {
                planned.next().ifPresent(next -> plans.put(planned.step(), next));
            } else if (event instanceof Event.StepsUndone undone) {
                isUndone = true;
                boolean isNothing = state.job(undone.job())
                        .map(job -> job.counters().values().isEmpty())
                        .orElse(true);
                SimCheck.UNDONE_COUNTS_NOTHING.require(
                        isNothing, undone.job() + " still has counters from before its rollback");
            } else if (event instanceof Event.ResultReleased released) {
                boolean isNeeded =
                        state.workers().stream().anyMatch(worker -> worker.neededOutputs(released.step()) > 0);
                SimCheck.RESULTS_ARE_RELEASED.require(!isNeeded, released.step() + " is released but still needed");
            } else if (event instanceof Event.StepBegan began) {
                began(began.step(), isUndone);
                state.job(began.step().id().job()).ifPresent(StepRules::checkBudget);
            }
        }
    }

    private static void checkBudget(Job job) {
        int undone = job.taken().undone();
        SimCheck.BUDGETS_ARE_KEPT.require(
                undone < job.spec().options().lossBudget(),
                job + " continues after it was rolled back " + undone + " times");
    }

    private void began(StepSpec step, boolean isUndone) {
        int last = numbers.getOrDefault(step.id().job(), 1);
        SimCheck.ONE_LIVE_STEP.require(step.id().number() > last, step.id() + " begins after step " + last);
        numbers.put(step.id().job(), step.id().number());
        if (isUndone) {
            SimCheck.RESULTS_ARE_OF_ONE_JOB.require(step.reads().isEmpty(), step + " restarts the job but has inputs");
            return;
        }
        StepId before = new StepId(step.id().job(), last);
        NextStep next = plans.get(before);
        Set<StepId> wanted = new HashSet<>(next == null ? Set.of() : next.keeps());
        wanted.add(before);
        SimCheck.STEPS_READ_WHOLE_RESULTS.require(
                next != null && wanted.equals(new HashSet<>(step.reads())),
                step + " does not read the results that the previous plan kept: " + next);
    }
}
