package dev.jangada.core.state;

import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.report.Failure;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Sums over the retained attempts of a stage, so that no policy or status scans its tasks. An attempt removes itself
 * before it changes, and adds itself afterwards. The sums are therefore the same on a master that has loaded a
 * snapshot. Mutable and owned by its {@link Stage}.
 */
public final class StageTotals {
    /** Workers report the sizes of outputs. With this bound, the sum over the largest stage cannot overflow. */
    public static final long MAX_COUNTED_BYTES = 1L << 42;

    private static final int MAX_SLOWEST = 8;

    private final NavigableSet<Attempt> slowest = new TreeSet<>(
            Comparator.comparingLong((Attempt attempt) -> attempt.statistics().runMillis())
                    .thenComparingInt(attempt -> attempt.task().index())
                    .thenComparingInt(Attempt::number));
    private final NavigableMap<Long, Integer> interruptedByTime = new TreeMap<>();
    private final Map<WorkerRef, FinishedWork> committedByWorker = new LinkedHashMap<>();
    private final Map<WorkerId, Integer> overtakenByWorker = new LinkedHashMap<>();
    private int live;
    private long outputBytes;
    private long runMillis;
    private long attemptBytes;
    private long lastEndedMillis;

    StageTotals() {}

    /** Returns the number of live attempts. */
    public int live() {
        return live;
    }

    /** Returns how many attempts were stopped, lost or timed out after a log time. They may not have ended yet. */
    public int interruptedAfter(long millis) {
        int count = 0;
        for (int atOneTime : interruptedByTime.tailMap(millis, false).values()) {
            count += atOneTime;
        }
        return count;
    }

    /** Returns the size of the run files of the committed attempts. */
    public long outputBytes() {
        return outputBytes;
    }

    /** Returns the run time of the committed attempts. */
    public long runMillis() {
        return runMillis;
    }

    /** Returns how many of the committed attempts ran on a worker. */
    public int committedOn(WorkerRef worker) {
        return (int) committedByWorker.getOrDefault(worker, FinishedWork.NONE).tasks();
    }

    /** Returns the committed attempts that ran on some workers. */
    public FinishedWork committedOn(Predicate<WorkerRef> isIncluded) {
        return committedByWorker.entrySet().stream()
                .filter(each -> isIncluded.test(each.getKey()))
                .map(Map.Entry::getValue)
                .reduce(FinishedWork.NONE, FinishedWork::plus);
    }

    /** Returns whether an attempt on a worker has lost the race to one that started later. */
    public boolean wasOvertaken(WorkerId worker) {
        return overtakenByWorker.containsKey(worker);
    }

    /** Returns the estimated heap size of the attempts. */
    long stateBytes() {
        return attemptBytes + StateBytes.WORKER_OF_STAGE * committedByWorker.size();
    }

    /** Returns when an attempt last ended, or 0. It may count an attempt that is no longer retained. For views only. */
    public long lastEndedMillis() {
        return lastEndedMillis;
    }

    /**
     * Returns a few committed attempts that ran longest. One that loses its output is not replaced by an earlier one,
     * so the result may differ between masters. For views only.
     */
    Set<Attempt> slowest() {
        return Collections.unmodifiableSet(slowest);
    }

    void add(Attempt attempt) {
        count(attempt, 1);
        lastEndedMillis = Math.max(lastEndedMillis, attempt.endedMillis());
        if (attempt.state() == AttemptState.COMMITTED && slowest.add(attempt) && slowest.size() > MAX_SLOWEST) {
            slowest.pollFirst();
        }
    }

    void remove(Attempt attempt) {
        count(attempt, -1);
        if (attempt.state() == AttemptState.COMMITTED) {
            slowest.remove(attempt);
        }
    }

    private void count(Attempt attempt, int change) {
        AttemptState state = attempt.state();
        attemptBytes += change * StateBytes.of(attempt);
        if (attempt.isLive()) {
            live += change;
        } else if (state == AttemptState.COMMITTED) {
            outputBytes += change * Math.min(MAX_COUNTED_BYTES, attempt.outputBytes());
            runMillis += change * attempt.statistics().runMillis();
            committedByWorker.merge(
                    attempt.worker(),
                    new FinishedWork(change, change * attempt.statistics().runMillis()),
                    (before, added) -> before.tasks() + added.tasks() == 0 ? null : before.plus(added));
        } else if (state == AttemptState.STOPPED
                || state == AttemptState.LOST
                || attempt.failure().equals(Optional.of(Failure.Kind.TIMED_OUT))) {
            count(interruptedByTime, attempt.endedMillis(), change);
            if (attempt.endCause().orElse(null) instanceof Cause.LostTheRace race
                    && race.winner().number() > attempt.number()) {
                count(overtakenByWorker, attempt.worker().worker(), change);
            }
        }
    }

    static <K> void count(Map<K, Integer> counts, K key, int change) {
        counts.merge(key, change, (before, added) -> before + added == 0 ? null : before + added);
    }

    /** Returns whether these are the sums of a stage. It visits all attempts. */
    boolean matches(Stage stage) {
        StageTotals fresh = new StageTotals();
        stage.assigned().forEach(task -> task.attempts().forEach(fresh::add));
        return live == fresh.live
                && outputBytes == fresh.outputBytes
                && runMillis == fresh.runMillis
                && attemptBytes == fresh.attemptBytes
                && lastEndedMillis >= fresh.lastEndedMillis
                && slowest.stream().allMatch(attempt -> attempt.state() == AttemptState.COMMITTED)
                && interruptedByTime.equals(fresh.interruptedByTime)
                && committedByWorker.equals(fresh.committedByWorker)
                && overtakenByWorker.equals(fresh.overtakenByWorker);
    }
}
