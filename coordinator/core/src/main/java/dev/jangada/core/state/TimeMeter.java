package dev.jangada.core.state;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.Occupancy;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.summary.TimeUse;
import dev.jangada.core.summary.WorkerSpeeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Divides the time of a job that has ended among its causes. No decision may call it: the leader passes the result in
 * a command, so that a later release can measure in another way. An instance is used once.
 */
public final class TimeMeter {

    private static final long MIN_HOT_RECORDS = 1_000;

    private final Map<String, WorkerSpeeds.Share> workers;
    private double repeated;
    private double idleBeforeRetries;
    private double hotKey;
    private double slowWorker;
    private double work;
    private long queued;

    private TimeMeter(List<StepDetails> steps) {
        workers = new WorkerSpeeds(steps).shares();
    }

    /** Returns the use of a job's time, or empty if its details were dropped without it. */
    public static Optional<TimeUse> of(Job job) {
        return job.isSummarized()
                ? job.timeUse()
                : Optional.of(new TimeMeter(job.summaries().details()).measure(job));
    }

    /** Returns the task of a stage that a hot key has made far larger than the others, or that it dominates. */
    public static Optional<AttemptSpan> hotTask(StageSummary stage) {
        AttemptSpan largest = stage.largest();
        boolean isHot = stage.tasks() == 1
                ? 2 * largest.statistics().hotKeyValues() >= largest.records()
                : stage.of(StageSummary.Measure.INPUT_RECORDS).hasOutlier(MIN_HOT_RECORDS);
        return Optional.of(largest)
                .filter(task -> isHot && !task.statistics().hotKey().isEmpty());
    }

    private TimeUse measure(Job job) {
        Set<Integer> undone = job.summaries().undone(Integer.MAX_VALUE);
        Map<Integer, StepDetails> details = job.summaries().details().stream()
                .collect(Collectors.toMap(StepDetails::number, step -> step, (first, again) -> again, TreeMap::new));
        long active = 0;
        for (StepSummary step : job.summaries().steps()) {
            active += step.activeMillis();
            if (undone.contains(step.number())) {
                repeated += step.activeMillis();
                details.keySet().removeIf(number -> number >= step.number() && number <= step.lastNumber());
            }
        }
        details.values().forEach(this::add);
        long publishing = job.task(new TaskId(job.id(), TaskKind.PUBLISH, 0)).stream()
                .flatMap(task -> task.attempts().stream())
                .mapToLong(StepSummarizer::runMillis)
                .sum();
        long idle = Math.max(0, job.endedMillis() - job.submittedMillis() - active - publishing);
        long retryWait = Math.min(idle, Math.round(idleBeforeRetries));
        return new TimeUse(
                idle - retryWait,
                Math.round(repeated) + retryWait,
                Math.round(hotKey),
                Math.round(slowWorker),
                publishing,
                Math.max(0, active - Math.round(repeated) - Math.round(hotKey) - Math.round(slowWorker)),
                Math.max(0, Math.round(work)),
                queued);
    }

    private void add(StepDetails step) {
        Occupancy occupancy = new Occupancy(step.timeline());
        List<AttemptSpan> wasted = step.timeline().stream()
                .filter(span -> span.state() != AttemptState.COMMITTED)
                .toList();
        for (AttemptSpan span : wasted) {
            if (span.state() == AttemptState.STOPPED && slowPart(span) > 0) {
                slowWorker += occupancy.millisOf(span);
            } else {
                repeated += occupancy.millisOf(span);
            }
        }
        long lastRetry = 0;
        for (AttemptSpan span : step.timeline()) {
            List<AttemptSpan> earlier =
                    wasted.stream().filter(first -> isRetry(span, first)).toList();
            if (!earlier.isEmpty()) {
                // A retry costs more than the attempt that it replaces, if fewer tasks run beside it.
                repeated += Math.max(
                        0,
                        occupancy.millisOf(span)
                                - earlier.stream()
                                        .mapToDouble(occupancy::millisOf)
                                        .sum());
                lastRetry = Math.max(lastRetry, span.beganMillis());
            } else if (span.state() == AttemptState.COMMITTED) {
                slowWorker += slowPart(span) * occupancy.millisOf(span);
                work -= slowPart(span) * span.runMillis();
            }
        }
        idleBeforeRetries += occupancy.idleMillis(
                wasted.stream().mapToLong(AttemptSpan::endedMillis).min().orElse(lastRetry), lastRetry);
        step.stages().forEach(stage -> add(stage, step.timeline(), occupancy));
    }

    private static boolean isRetry(AttemptSpan span, AttemptSpan first) {
        return span.state() == AttemptState.COMMITTED
                && span.count() == 1
                && span.kind() == first.kind()
                && span.task() == first.task()
                && span.beganMillis() >= first.endedMillis();
    }

    /** Returns the fraction of a span's time that another worker would have saved. */
    private double slowPart(AttemptSpan span) {
        WorkerSpeeds.Share worker = workers.get(span.worker());
        return worker != null && worker.isSlow() && span.statistics().hotKey().isEmpty()
                ? 1 - 1 / worker.slowdown()
                : 0;
    }

    private void add(StageSummary stage, List<AttemptSpan> timeline, Occupancy occupancy) {
        Quantiles millis = stage.of(StageSummary.Measure.RUN_MILLIS);
        work += millis.sum();
        hotTask(stage).ifPresent(task -> {
            double part = stage.tasks() == 1
                    ? (double) task.statistics().hotKeyValues() / Math.max(1, task.records())
                    : 1 - (double) millis.median() / Math.max(1, task.runMillis());
            hotKey += Math.clamp(part, 0, 1) * occupancy.millisOf(task);
            work -= Math.clamp(part, 0, 1) * task.runMillis();
        });
        timeline.stream()
                .filter(span -> span.kind() == stage.kind() && span.state() == AttemptState.COMMITTED)
                .reduce(AttemptSpan::plus)
                .ifPresent(all -> queued += Math.max(0, all.endedMillis() - all.beganMillis() - millis.max()));
    }
}
