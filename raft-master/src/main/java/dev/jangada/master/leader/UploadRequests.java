package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.policy.Uploads;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.message.DirectiveBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Asks one worker for the uploads that {@link Uploads} selects, and tracks those in flight. Owned by the leader loop.
 */
final class UploadRequests {
    /** More than a worker runs at once, so that it does not wait for the leader between uploads. */
    private static final int MAX_IN_FLIGHT = 16;

    /** A worker abandons an upload that does not stop within 2 s. */
    private static final long STOP_MILLIS = 3_000;

    private final Set<AttemptId> inFlight = new LinkedHashSet<>();
    private final Map<AttemptId, Long> stoppedAt = new HashMap<>();
    private final Set<AttemptId> justEnded = new HashSet<>();
    private final Map<AttemptId, Long> endedAt = new HashMap<>();
    private final LongSupplier logClock;
    private boolean isShortOfSpace;

    UploadRequests(LongSupplier logClock) {
        this.logClock = logClock;
    }

    /** Records an upload that the worker began on an earlier stream. */
    void adopt(AttemptId output) {
        if (inFlight.size() < MAX_IN_FLIGHT) {
            inFlight.add(output);
        }
    }

    /**
     * Records that the report of an upload was decided. If the output is still due, it is requested again after a
     * pause.
     */
    void ended(AttemptId output) {
        stoppedAt.remove(output);
        if (inFlight.remove(output)) {
            justEnded.add(output);
        }
    }

    /** Sets whether the worker stores its outputs to free disk space. */
    void setShortOfSpace(boolean isShort) {
        isShortOfSpace = isShort;
    }

    boolean isShortOfSpace() {
        return isShortOfSpace;
    }

    boolean isInFlight(AttemptId output) {
        return inFlight.contains(output);
    }

    /** Forgets the uploads of an epoch that has ended. */
    void clear() {
        inFlight.clear();
        stoppedAt.clear();
    }

    /** Returns whether the worker may be writing to the staging area of {@code job}. */
    boolean isWritingTo(JobId job) {
        return inFlight.stream().anyMatch(output -> output.task().job().equals(job));
    }

    /** Returns whether {@link #update} may have something to do. */
    boolean hasWork(ClusterState state, Worker worker) {
        return !inFlight.isEmpty() || !due(state, worker, 1).isEmpty();
    }

    private List<Attempt> due(ClusterState state, Worker worker, int limit) {
        List<Attempt> due = new ArrayList<>(Uploads.due(state, worker, limit, logClock.getAsLong()));
        if (isShortOfSpace) {
            due.addAll(0, Uploads.dueToFreeSpace(state, worker, limit));
        }
        return due;
    }

    /**
     * Stops the uploads of jobs that are ending. Returns those that the caller must request: the ones that are due,
     * except for attempts that the worker still {@code holds}.
     */
    List<AttemptId> update(
            ClusterState state, Worker worker, Predicate<AttemptId> holds, long nowMillis, DirectiveBuilder out) {
        List<AttemptId> requested = new ArrayList<>();
        stopObsolete(state, nowMillis, out);
        justEnded.forEach(output -> endedAt.put(output, nowMillis));
        justEnded.clear();
        List<Attempt> due = due(state, worker, MAX_IN_FLIGHT);
        endedAt.keySet()
                .removeIf(output -> due.stream().noneMatch(wanted -> wanted.id().equals(output)));
        for (Attempt output : due) {
            AttemptId id = output.id();
            Long failedAt = endedAt.get(id);
            boolean isPaused = failedAt != null && nowMillis < failedAt + Uploads.retryMillis(output);
            if (!isPaused && !holds.test(id) && inFlight.size() < MAX_IN_FLIGHT && inFlight.add(id)) {
                requested.add(id);
            }
        }
        return requested;
    }

    private void stopObsolete(ClusterState state, long nowMillis, DirectiveBuilder out) {
        for (AttemptId output : List.copyOf(inFlight)) {
            boolean isRunning = state.job(output.task().job())
                    .filter(job -> job.state() == JobState.RUNNING)
                    .isPresent();
            if (!isRunning) {
                Long since = stoppedAt.putIfAbsent(output, nowMillis);
                if (since == null) {
                    out.stop(IdCodec.encode(output));
                } else if (nowMillis - since > STOP_MILLIS) {
                    ended(output);
                }
            }
        }
    }
}
