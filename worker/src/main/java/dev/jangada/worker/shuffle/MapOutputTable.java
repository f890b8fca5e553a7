package dev.jangada.worker.shuffle;

import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.SuspectedWorkers;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The locations of a job's map outputs at one version. For each map task it stores the worker and the attempt number.
 * It is updated incrementally, and reduce attempts can wait for its changes. Thread-safe.
 */
public final class MapOutputTable {

    /** The maximum number of map tasks in a job. A larger index is invalid. */
    private static final int MAX_MAPS = 1_000_000;

    /** Further departures are ignored, which only makes readers try those workers first. */
    private static final int MAX_DEPARTED = 100_000;

    private final String job;
    private final TaskStage stage;
    /** The worker that holds each map task's output, or null if there is no output. */
    private @Nullable WorkerToken[] holders = {};

    /** The number of the attempt that produced each map task's output. */
    private int[] attempts = {};

    /** For each lost or replaced output, the last version in which it was current. */
    private final Map<AttemptRef, Long> ended = new HashMap<>();

    private final Map<WorkerToken, WorkerLocation> workers = new LinkedHashMap<>();
    private final Set<WorkerToken> departed = new LinkedHashSet<>();
    private Set<WorkerToken> suspected = Set.of();
    private int departures;
    private long version;

    /** Creates an empty table for the map tasks of a job. */
    public MapOutputTable(String job) {
        this(job, TaskStage.MAP);
    }

    /** Creates an empty table for the tasks of the given stage. */
    MapOutputTable(String job, TaskStage stage) {
        this.job = job;
        this.stage = stage;
    }

    /** Creates a table of the parts of an earlier step's result. */
    public MapOutputTable(ResultDescription result) {
        this(result.getParts().getJob(), result.getStage());
        apply(result.getParts());
    }

    /**
     * The location of one output.
     *
     * @param attempt the attempt that produced it
     * @param holder the worker that stores it
     */
    public record Location(AttemptRef attempt, WorkerLocation holder) {}

    /** Returns the version, which is 0 before the first change. */
    public synchronized long version() {
        return version;
    }

    /**
     * Applies changes. Ignores changes that have already been applied.
     *
     * @throws IllegalArgumentException if earlier changes are missing
     */
    public synchronized void apply(MapOutputs changes) {
        if (changes.getFromVersion() > version) {
            throw new IllegalArgumentException("map outputs of " + job + " continue from version "
                    + changes.getFromVersion() + ", but only version " + version + " is known");
        }
        for (WorkerLocation worker : changes.getWorkersList()) {
            workers.put(worker.getWorker(), worker);
        }
        if (departed.size() < MAX_DEPARTED && departed.addAll(changes.getDepartedList())) {
            departures++;
        }
        if (changes.hasSuspected()
                && !(suspected.isEmpty() && changes.getSuspected().getWorkersCount() == 0)) {
            suspected = new LinkedHashSet<>(changes.getSuspected().getWorkersList());
            departures++;
        }
        if (changes.getToVersion() <= version) {
            return;
        }
        for (HeldOutputs held : changes.getHeldList()) {
            HeldOutputsCodec.decode(held, (map, attempt) -> put(map, held.getHolder(), attempt));
        }
        for (int i = 0; i < changes.getLostCount(); i++) {
            put(changes.getLost(i), null, 0);
        }
        version = changes.getToVersion();
        notifyAll();
    }

    private void put(int map, @Nullable WorkerToken holder, int attempt) {
        if (map < 0 || map >= MAX_MAPS) {
            throw new IllegalArgumentException("map " + map + " of " + job + " has an output: there is no such map");
        }
        if (map >= holders.length) {
            int length = Math.min(MAX_MAPS, Math.max(map + 1, 2 * holders.length));
            holders = Arrays.copyOf(holders, length);
            attempts = Arrays.copyOf(attempts, length);
        }
        if (holders[map] != null && (holder == null || attempts[map] != attempt)) {
            ended.put(attempt(map), version);
        }
        holders[map] = holder;
        attempts[map] = attempt;
        if (holder != null && !ended.isEmpty()) {
            ended.remove(attempt(map)); // Its worker has returned with it.
        }
    }

    /** Returns the current output of a map task, or empty if it has none. */
    public synchronized Optional<Location> location(int map) {
        WorkerToken holder = map < holders.length ? holders[map] : null;
        WorkerLocation location = holder == null ? null : workers.get(holder);
        return location == null ? Optional.empty() : Optional.of(new Location(attempt(map), location));
    }

    /**
     * Returns the last version in which an output was current. This is the table's version, unless the output has been
     * lost or replaced.
     */
    public synchronized long lastVersionOf(AttemptRef map) {
        return ended.getOrDefault(map, version);
    }

    /** Returns whether the output of {@code map} was current once, and has been lost or replaced since. */
    public synchronized boolean isLost(AttemptRef map) {
        return lastVersionOf(map) < version;
    }

    /**
     * Waits until the table is newer than the given version, or the timeout expires.
     *
     * @return the table's version
     */
    public synchronized long awaitAfter(long version, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (this.version <= version) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return this.version;
    }

    /** Returns the latest known version in which all of the given outputs were current. */
    public synchronized long consumedVersion(Collection<AttemptRef> consumed) {
        long latest = version;
        for (AttemptRef map : consumed) {
            latest = Math.min(latest, lastVersionOf(map));
        }
        return latest;
    }

    /** Returns the latest known address of a worker, which may have moved since {@code holder} was looked up. */
    public synchronized String addressOf(WorkerLocation holder) {
        return workers.getOrDefault(holder.getWorker(), holder).getAddress();
    }

    /** Returns whether no change has been applied. */
    public synchronized boolean isEmpty() {
        return version == 0 && departures == 0 && workers.isEmpty();
    }

    /** Returns whether the leader has said that a worker has left. A drained worker may have returned since. */
    public synchronized boolean hasDeparted(WorkerToken worker) {
        return departed.contains(worker);
    }

    /** Returns whether the leader does not hear a worker at present. */
    public synchronized boolean isSuspected(WorkerToken worker) {
        return suspected.contains(worker);
    }

    /** Returns whether the leader suspects any worker at present. */
    public synchronized boolean hasSuspected() {
        return !suspected.isEmpty();
    }

    /** Returns how often workers have left, or the suspected ones have changed. */
    public synchronized int departures() {
        return departures;
    }

    /** Returns the whole table as a change from version 0. */
    public synchronized MapOutputs snapshot() {
        Map<WorkerToken, HeldOutputsCodec.Encoder> held = new LinkedHashMap<>();
        for (int map = 0; map < holders.length; map++) {
            WorkerToken holder = holders[map];
            if (holder != null) {
                held.computeIfAbsent(holder, HeldOutputsCodec.Encoder::new).add(map, attempts[map]);
            }
        }
        MapOutputs.Builder all = MapOutputs.newBuilder().setJob(job).setToVersion(version);
        held.values().forEach(packer -> all.addHeld(packer.encode()));
        return all.addAllWorkers(workers.values())
                .addAllDeparted(departed)
                .setSuspected(SuspectedWorkers.newBuilder().addAllWorkers(suspected))
                .build();
    }

    private AttemptRef attempt(int map) {
        return AttemptNames.ref(job, stage, map, attempts[map]);
    }
}
