package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.policy.AttemptActivity;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the progress of live attempts since this leader first saw them, for speculation and timeouts. Owned by the
 * leader loop.
 */
final class AttemptActivityTracker implements AttemptActivity.Source {
    private final long term;
    private final SoftState soft;
    private Map<AttemptId, Activity> tracks = new HashMap<>();
    private long updatedAtMillis;

    AttemptActivityTracker(long term, SoftState soft) {
        this.term = term;
        this.soft = soft;
    }

    private static final class Activity {
        private final WorkerId worker;
        private double fraction;
        private double firstFraction;
        private long sinceMillis;
        private long signMillis;
        private boolean hasSlot;
        private boolean isRunning;
        /** True for an attempt from an earlier term until its first report gives a baseline for its progress. */
        private boolean isToBeMeasured;

        private Activity(WorkerId worker, long nowMillis) {
            this.worker = worker;
            this.sinceMillis = nowMillis;
            this.signMillis = nowMillis;
        }

        /**
         * Starts the clock when a slot is available, even if the attempt is not running yet, because startup can be
         * slow too.
         */
        private void look(boolean runs, boolean hasFreeSlot, long nowMillis) {
            if (!hasSlot && (runs || hasFreeSlot)) {
                hasSlot = true;
                sinceMillis = nowMillis;
                signMillis = nowMillis;
            }
            if (runs && !isRunning) {
                isRunning = true;
                signMillis = nowMillis;
            }
        }
    }

    /** Updates the set of live attempts. Call this regularly. {@code nowMillis} is the leader's monotonic time. */
    void update(ClusterState state, long nowMillis) {
        updatedAtMillis = nowMillis;
        Map<AttemptId, Activity> live = new HashMap<>();
        for (Worker worker : state.workers()) {
            int running = 0;
            for (Attempt attempt : worker.live()) {
                running += attempt.state() == AttemptState.RUNNING ? 1 : 0;
            }
            boolean hasFreeSlot = running < worker.profile().slots();
            for (Attempt attempt : worker.live()) {
                AttemptId id = attempt.id();
                Activity track = tracks.get(id);
                if (track == null) {
                    track = new Activity(worker.id(), nowMillis);
                    track.isToBeMeasured = attempt.term() < term;
                }
                track.look(attempt.state() == AttemptState.RUNNING, hasFreeSlot, nowMillis);
                live.put(id, track);
            }
        }
        tracks = live;
    }

    /** Records a progress report, which also shows that the attempt is alive. */
    void recordProgress(AttemptId attempt, double fraction, long nowMillis) {
        Activity track = tracks.get(attempt);
        if (track == null) {
            return; // not tracked yet; the next update counts as activity
        }
        track.signMillis = nowMillis;
        track.fraction = Math.max(track.fraction, Math.min(1, fraction));
        if (track.isToBeMeasured) {
            track.isToBeMeasured = false;
            track.firstFraction = track.fraction;
            track.sinceMillis = nowMillis;
        }
    }

    @Override
    public Optional<AttemptActivity> of(AttemptId attempt) {
        Activity track = tracks.get(attempt);
        if (track == null) {
            return Optional.empty();
        }
        long heardMillis =
                soft.contact(track.worker).map(SoftState.Contact::heardMillis).orElse(track.signMillis);
        return Optional.of(new AttemptActivity(
                track.fraction,
                track.firstFraction,
                track.hasSlot ? Math.max(0, updatedAtMillis - track.sinceMillis) : 0,
                Math.max(0, heardMillis - track.signMillis)));
    }
}
