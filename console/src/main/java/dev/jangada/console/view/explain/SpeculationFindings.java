package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the speculative attempts of a job: why each one started and how it ended. */
final class SpeculationFindings {
    private final Job job;
    private final StepsView steps;

    SpeculationFindings(Job job, StepsView steps) {
        this.job = job;
        this.steps = steps;
    }

    /** Speculative attempts of one kind of task, with one symptom and one outcome. */
    private record Group(TaskKind kind, Optional<AssignmentReason.Symptom> symptom, Optional<AttemptState> outcome) {}

    private Group groupOf(JobHistoryEvent.SpeculationStarted started) {
        return new Group(
                started.attempt().task().kind(),
                started.reason() instanceof AssignmentReason.Speculating why
                        ? Optional.of(why.symptom())
                        : Optional.empty(),
                job.attempt(started.attempt()).map(Attempt::state));
    }

    /** Returns one finding for each kind of reason and outcome. */
    List<Finding> all(List<HistoryEntry> history) {
        Map<Group, List<JobHistoryEvent.SpeculationStarted>> alike = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.SpeculationStarted started) {
                alike.computeIfAbsent(groupOf(started), first -> new ArrayList<>())
                        .add(started);
            }
        }
        return alike.values().stream().map(this::describe).toList();
    }

    private Finding describe(List<JobHistoryEvent.SpeculationStarted> alike) {
        JobHistoryEvent.SpeculationStarted first = alike.get(0);
        Set<TaskId> tasks = alike.stream().map(each -> each.attempt().task()).collect(Collectors.toSet());
        return new Finding(
                steps.delay((task, span) -> span.state() == AttemptState.STOPPED && tasks.contains(task)),
                (tasks.size() > 1 ? tasks.size() + " tasks were slow in the same way. For example, " : "Task ")
                        + Phrases.task(first.attempt().task()) + " got a speculative attempt on "
                        + first.worker().worker() + ", because " + CauseText.PLAIN.of(first.reason()) + outcome(first)
                        + ".");
    }

    private String outcome(JobHistoryEvent.SpeculationStarted started) {
        Optional<Attempt> speculative = job.attempt(started.attempt());
        if (speculative.isEmpty()) {
            return "";
        }
        return switch (speculative.get().state()) {
            case ASSIGNED, RUNNING -> "; it is still running";
            case COMMITTED, OUTPUT_LOST, VOIDED -> "; it won";
            case FAILED -> "; it failed: " + CauseText.PLAIN.endOf(speculative.get());
            case LOST -> "; it was lost with its worker";
            case STOPPED -> "; it was stopped: " + CauseText.PLAIN.endOf(speculative.get());
        };
    }
}
