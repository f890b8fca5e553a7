package dev.jangada.console.view.explain;

import dev.jangada.console.view.Phrases;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** Describes the speculative attempts of a job: why each one started and how it ended. */
record SpeculationFindings(Job job, LongFunction<String> timeOfDay) {
    private static final int NAMED = 20;

    /** Maximum number of speculative attempts to describe that have the same kind of reason and the same outcome. */
    private static final int MAX_NAMED_ALIKE = 3;

    List<String> all(List<HistoryEntry> history) {
        Map<String, List<HistoryEntry>> alike = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.SpeculationStarted started) {
                alike.computeIfAbsent(Phrases.pattern(started.reason() + outcome(started)), first -> new ArrayList<>())
                        .add(entry);
            }
        }
        List<String> findings = new ArrayList<>();
        int more = 0;
        for (List<HistoryEntry> entries : alike.values()) {
            int named = Math.min(Math.min(entries.size(), MAX_NAMED_ALIKE), NAMED - findings.size());
            for (HistoryEntry entry : entries.subList(0, named)) {
                findings.add(describe(entry.timeMillis(), (JobHistoryEvent.SpeculationStarted) entry.event()));
            }
            more += entries.size() - named;
        }
        if (more > 0) {
            findings.add(Phrases.count(more, "more speculative attempt") + " ran.");
        }
        return findings;
    }

    private String describe(long millis, JobHistoryEvent.SpeculationStarted started) {
        return "Task " + Phrases.task(started.attempt().task()) + " got a speculative attempt at "
                + timeOfDay.apply(millis)
                + ", attempt " + started.attempt().number() + " on " + started.worker() + ", because "
                + started.reason()
                + outcome(started) + ".";
    }

    private String outcome(JobHistoryEvent.SpeculationStarted started) {
        Optional<Task> task = job.task(started.attempt().task());
        Optional<Attempt> speculative =
                task.flatMap(known -> known.attempt(started.attempt().number()));
        if (speculative.isEmpty()) {
            return "";
        }
        return switch (speculative.get().state()) {
            case ASSIGNED, RUNNING -> "; it is still running";
            case COMMITTED, OUTPUT_LOST, VOIDED -> "; it won";
            case FAILED -> "; it failed: " + speculative.get().endReason();
            case LOST -> "; it was lost with its worker";
            case STOPPED -> "; it was stopped: " + speculative.get().endReason();
        };
    }
}
