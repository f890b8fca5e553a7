package dev.jangada.console.view;

import dev.jangada.core.AttemptId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepSummarizer;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.v1.AttemptRow;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the attempts of a job in pages. The state drops a finished step once its result is not needed, and the timeline
 * in its summary then stands for its attempts.
 */
public final class AttemptsView {
    private static final int PAGE = 5_000;

    private AttemptsView() {}

    /**
     * Returns the page that starts at the task {@code from}, or at the next task that still exists.
     *
     * @param from a task position, as defined by {@link #position}
     * @param sinceMillis attempts that ended before this time are omitted, unless their output was lost or voided (the
     *     state does not record when that happened)
     */
    public static ListAttemptsResponse.Builder page(Job job, ClusterState state, long from, long sinceMillis) {
        ListAttemptsResponse.Builder page = ListAttemptsResponse.newBuilder().setAtMillis(state.timeMillis());
        Map<Integer, StepDetails> summarized = new TreeMap<>();
        job.summaries().details().forEach(details -> summarized.put(details.number(), details));
        Map<Integer, Step> known = new TreeMap<>();
        job.steps().forEach(step -> known.put(step.id().number(), step));
        Set<Integer> numbers = new TreeSet<>(known.keySet());
        numbers.addAll(summarized.keySet());
        for (int number : numbers) {
            Step step = known.get(number);
            long position = (long) number << 40;
            if (step != null) {
                addAttempts(job, step, from, sinceMillis, page);
            } else if (position >= from && page.getAttemptsCount() >= PAGE) {
                page.setNext(String.valueOf(position));
            } else if (position >= from) {
                addSpans(job, Objects.requireNonNull(summarized.get(number)), sinceMillis, page);
            }
            if (!page.getNext().isEmpty()) {
                break;
            }
        }
        return page;
    }

    private static void addAttempts(
            Job job, Step step, long from, long sinceMillis, ListAttemptsResponse.Builder page) {
        for (Stage stage : job.allStages()) {
            if (!stage.step().equals(step.id())) {
                continue;
            }
            long first = position(stage);
            int start = (int) Math.min(stage.size(), Math.max(0, from - first));
            for (int index = stage.nextChanged(start, sinceMillis);
                    index >= 0;
                    index = stage.nextChanged(index + 1, sinceMillis)) {
                if (page.getAttemptsCount() >= PAGE) {
                    page.setNext(String.valueOf(first + index));
                    return;
                }
                stage.task(index)
                        .ifPresent(task -> task.attempts().forEach(attempt -> {
                            boolean isUndone = attempt.state() == AttemptState.OUTPUT_LOST
                                    || attempt.state() == AttemptState.VOIDED;
                            if (attempt.isLive() || isUndone || attempt.endedMillis() >= sinceMillis) {
                                page.addAttempts(row(step, attempt));
                            }
                        }));
            }
        }
    }

    /** Adds all spans of a step or none, because they replace the rows that the caller has of that step. */
    private static void addSpans(Job job, StepDetails step, long sinceMillis, ListAttemptsResponse.Builder page) {
        if (step.timeline().stream().noneMatch(span -> span.endedMillis() >= sinceMillis)) {
            return;
        }
        StepId id = new StepId(job.id(), step.number());
        for (AttemptSpan span : step.timeline()) {
            page.addAttemptsBuilder()
                    .setId(new AttemptId(new TaskId(id, span.kind(), span.task()), span.attempt()).toString())
                    .setState(span.state().name())
                    .setWorker(span.worker())
                    .setStartedAtMillis(span.beganMillis())
                    .setEndedAtMillis(span.endedMillis())
                    .setRecords(span.records())
                    .setSummarized(true)
                    .setCount(span.count())
                    .setRunMillis(span.runMillis());
        }
    }

    /**
     * Returns the position of a stage's first task. Positions are stable while attempts and steps are added and
     * removed.
     */
    private static long position(Stage stage) {
        return ((long) stage.step().number() << 40)
                + ((long) IdCodec.encode(stage.kind()).getNumber() << 32);
    }

    private static AttemptRow row(Step step, Attempt attempt) {
        return AttemptRow.newBuilder()
                .setId(attempt.toString())
                .setState(attempt.state().name())
                .setWorker(attempt.worker().worker().value())
                .setStartedAtMillis(attempt.slotSinceMillis())
                .setEndedAtMillis(attempt.endedMillis())
                .setRecords(StepSummarizer.inputRecords(step, attempt))
                .setCount(1)
                .build();
    }

    public static Stream<Attempt> attempts(Stage stage) {
        return stage.assigned().stream().flatMap(task -> task.attempts().stream());
    }
}
