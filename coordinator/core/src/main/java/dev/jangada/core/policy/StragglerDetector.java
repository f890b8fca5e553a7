package dev.jangada.core.policy;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.AssignmentReason.Symptom;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the stragglers in a stage by comparing each attempt with the stage's median. {@link Speculation} creates one
 * per call.
 */
final class StragglerDetector {
    /** A rate measured over less than a few heartbeats is noise. LATE waits 60 s, but its tasks take minutes. */
    static final long MIN_WATCH_MILLIS = 3_000;
    /**
     * Twice the default lease. A healthy attempt shows activity in every heartbeat, unless it is busy with a single
     * record.
     */
    static final long STALL_MILLIS = 10_000;
    /**
     * An attempt is slow below this fraction of the median rate. LATE uses the 25th percentile, which marks a quarter
     * of a healthy stage as slow and misses stragglers when more than a quarter are slow.
     */
    private static final double SLOW_SHARE = 0.5;
    /** The MapReduce paper speculates when a job is "close to completion" but gives no number. */
    private static final double END_SHARE = 0.05;
    /** The number of tasks that are sampled for the median. */
    private static final int SAMPLE = 200;

    private final Stage stage;
    private final long[] durations;
    private final double[] rates;
    private final double typicalMillis;
    private final boolean isSilenceNormal;

    /**
     * Measures a stage.
     *
     * @param live the stage's live attempts
     */
    StragglerDetector(Stage stage, List<Attempt> live, AttemptActivity.Source activity) {
        this.stage = stage;
        this.durations = durations(stage);
        this.rates = rates(durations, live, activity);
        this.typicalMillis = durations.length > 0 ? durations[durations.length / 2] : 1 / median(rates);
        this.isSilenceNormal = durations.length == 0 && isSilentEverywhere(live, activity);
    }

    /**
     * Returns whether all attempts are idle, on more than one worker. That suggests user code that spends a long time
     * on each record.
     */
    private static boolean isSilentEverywhere(List<Attempt> live, AttemptActivity.Source activity) {
        Set<WorkerId> workers = new LinkedHashSet<>();
        for (Attempt attempt : live) {
            Optional<AttemptActivity> observed =
                    activity.of(attempt.id()).filter(seen -> seen.watchedMillis() >= STALL_MILLIS);
            if (observed.isPresent()) {
                workers.add(attempt.worker().worker());
                if (observed.get().idleMillis() < STALL_MILLIS) {
                    return false;
                }
            }
        }
        return workers.size() > 1;
    }

    /**
     * Returns the sorted durations of a sample of committed tasks. They are measured from the assignment, because
     * workers do not always report the start.
     */
    private static long[] durations(Stage stage) {
        long[] found = new long[SAMPLE];
        int count = 0;
        int step = Math.max(1, (stage.size() + SAMPLE - 1) / SAMPLE);
        for (int i = 0; i < stage.size() && count < SAMPLE; i += step) {
            Optional<Attempt> winner =
                    stage.state(i) == TaskState.COMMITTED ? stage.task(i).flatMap(Task::committed) : Optional.empty();
            if (winner.isPresent()) {
                found[count++] =
                        Math.max(1, winner.get().endedMillis() - winner.get().assignedMillis());
            }
        }
        long[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }

    private static double[] rates(long[] durations, List<Attempt> live, AttemptActivity.Source activity) {
        double[] found = new double[durations.length + live.size()];
        int count = 0;
        for (long duration : durations) {
            found[count++] = 1.0 / duration;
        }
        for (Attempt attempt : live) {
            Optional<AttemptActivity> observed = activity.of(attempt.id()).filter(StragglerDetector::isWatched);
            if (observed.isPresent() && observed.get().rate() > 0) {
                found[count++] = observed.get().rate();
            }
        }
        double[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }

    /** Returns the upper median, so that the faster of two attempts sets the pace, or 0 for an empty array. */
    private static double median(double[] sorted) {
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    private static boolean isWatched(AttemptActivity observed) {
        return observed.watchedMillis() >= MIN_WATCH_MILLIS;
    }

    /**
     * An attempt that should be speculated.
     *
     * @param remainingMillis the estimated remaining time
     * @param isSuspect whether its worker is presumed to be slow
     * @param isCapped whether it counts against LATE's cap
     */
    record Straggler(
            Attempt attempt, double remainingMillis, boolean isSuspect, boolean isCapped, AssignmentReason reason) {}

    /** Returns the attempt as a straggler, or empty if it is not one. */
    Optional<Straggler> classify(Attempt attempt, AttemptActivity observed) {
        boolean hasTypical = durations.length > 0;

        if (!isSilenceNormal && observed.idleMillis() >= Math.max(STALL_MILLIS, hasTypical ? typicalMillis : 0)) {
            AssignmentReason reason = reason(Symptom.SILENT, attempt, observed);
            return Optional.of(new Straggler(attempt, Double.POSITIVE_INFINITY, true, false, reason));
        }
        if (!isWatched(observed)) {
            return Optional.empty();
        }
        double left = observed.remainingMillis();
        if (isSlow(observed) && left > typicalMillis) {

            boolean isFetching = stage.kind() == TaskKind.REDUCE && observed.isInFetchPhase();
            Symptom symptom = isFetching ? Symptom.SLOW_FETCH : Symptom.SLOW;
            return Optional.of(new Straggler(attempt, left, true, true, reason(symptom, attempt, observed)));
        }
        if (isNearEnd() && hasTypical && observed.watchedMillis() > typicalMillis && left > typicalMillis / 2) {
            return Optional.of(
                    new Straggler(attempt, left, false, false, reason(Symptom.STAGE_NEAR_END, attempt, observed)));
        }
        return Optional.empty();
    }

    /** An attempt that reports no progress until it finishes is judged by its duration. */
    private boolean isSlow(AttemptActivity observed) {
        if (observed.rate() == 0) {
            return rates.length > 0 && observed.watchedMillis() > typicalMillis / SLOW_SHARE;
        }
        return rates.length > 1 && observed.rate() < SLOW_SHARE * median(rates);
    }

    private boolean isNearEnd() {
        boolean isAllAssigned = stage.count(TaskState.READY) + stage.count(TaskState.BLOCKED) == 0;
        return isAllAssigned && stage.count(TaskState.RUNNING) <= Math.max(1, END_SHARE * stage.size());
    }

    private AssignmentReason reason(Symptom symptom, Attempt attempt, AttemptActivity observed) {
        return new AssignmentReason.Speculating(
                symptom,
                attempt.id(),
                attempt.worker(),
                symptom == Symptom.SILENT ? observed.idleMillis() : observed.watchedMillis(),
                (int) Math.round(100 * observed.fraction()),
                Optional.of(observed.remainingMillis()).filter(Double::isFinite).map(Math::round),
                Double.isFinite(typicalMillis) ? Math.round(typicalMillis) : 0);
    }
}
