package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.shuffle.MapOutputTable.Location;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Tracks the locations of a job's map outputs, and lets reduce attempts wait for changes. Thread-safe. */
public final class MapOutputTracker {

    private final MapOutputTable table;

    /** Creates a tracker with no outputs. */
    public MapOutputTracker(String job) {
        this.table = new MapOutputTable(job);
    }

    /** Creates a tracker for the parts of an earlier step's result. */
    public MapOutputTracker(ResultDescription result) {
        this.table = new MapOutputTable(result.getParts().getJob(), result.getStage());
        table.apply(result.getParts());
    }

    /** Applies changes and wakes the waiting attempts. */
    public synchronized void apply(MapOutputs changes) {
        table.apply(changes);
        notifyAll();
    }

    /** Returns whether the leader has said that a worker has left. A drained worker may have returned since. */
    public synchronized boolean hasDeparted(WorkerToken worker) {
        return table.hasDeparted(worker);
    }

    /** Returns whether the leader does not hear a worker at present. */
    public synchronized boolean isSuspected(WorkerToken worker) {
        return table.isSuspected(worker);
    }

    /** Returns how often workers have left, or the suspected ones have changed. */
    public synchronized int departures() {
        return table.departures();
    }

    /** Returns the latest known address of a worker. */
    public synchronized String addressOf(WorkerLocation holder) {
        return table.addressOf(holder);
    }

    /** Returns the table's version. */
    public synchronized long version() {
        return table.version();
    }

    /** Returns the current output of a map task, or empty if it has none. */
    public synchronized Optional<Location> location(int map) {
        return table.location(map);
    }

    /** Returns whether the output of {@code map} was current once, and has been lost or replaced since. */
    public synchronized boolean isLost(AttemptRef map) {
        return table.lastVersionOf(map) < table.version();
    }

    /**
     * Waits until the table is newer than the given version, or the timeout expires.
     *
     * @return the table's version
     */
    public synchronized long awaitAfter(long version, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (table.version() <= version) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return table.version();
    }

    /** Returns the latest known version in which all of the given outputs were current. */
    public synchronized long consumedVersion(Collection<AttemptRef> consumed) {
        long latest = table.version();
        for (AttemptRef map : consumed) {
            latest = Math.min(latest, table.lastVersionOf(map));
        }
        return latest;
    }
}
