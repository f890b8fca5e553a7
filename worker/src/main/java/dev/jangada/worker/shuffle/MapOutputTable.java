package dev.jangada.worker.shuffle;

import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Locates the outputs of a job's maps, at one version: a reference and a number for each. Grows by changes. Not
 * thread-safe.
 */
public final class MapOutputTable {

    /** No job has more; a list that names more comes from no master. */
    private static final int MAX_MAPS = 1_000_000;

    private final String job;
    private final TaskStage stage;
    /** By map: who keeps its output; null while there is none. */
    private @Nullable WorkerToken[] holders = {};

    /** By map: the number of the attempt that made the output. */
    private int[] attempts = {};

    /** By map and attempt: the last version at which an output that is no longer current still was. */
    private final Map<AttemptRef, Long> ended = new HashMap<>();

    private final Map<WorkerToken, WorkerLocation> workers = new LinkedHashMap<>();
    private long version;

    /** An empty table of what the maps of a job have made. */
    public MapOutputTable(String job) {
        this(job, TaskStage.MAP);
    }

    /** An empty table of what tasks of a kind have made. */
    MapOutputTable(String job, TaskStage stage) {
        this.job = job;
        this.stage = stage;
    }

    /**
     * An output and where its holder is.
     *
     * @param attempt the map attempt
     * @param holder the worker that keeps it
     */
    public record Location(AttemptRef attempt, WorkerLocation holder) {}

    /** The version; 0 before the first change. */
    public long version() {
        return version;
    }

    /**
     * Applies what changed since a version. Changes that are known already do nothing.
     *
     * @throws IllegalArgumentException when changes between are missing
     */
    public void apply(MapOutputs changes) {
        if (changes.getFromVersion() > version) {
            throw new IllegalArgumentException("map outputs of " + job + " go on from version "
                    + changes.getFromVersion() + ", but only version " + version + " is known");
        }
        for (WorkerLocation worker : changes.getWorkersList()) {
            workers.put(worker.getWorker(), worker);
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
    }

    /** The current output of a map; empty while there is none. */
    public Optional<Location> location(int map) {
        WorkerToken holder = map < holders.length ? holders[map] : null;
        WorkerLocation location = holder == null ? null : workers.get(holder);
        return location == null ? Optional.empty() : Optional.of(new Location(attempt(map), location));
    }

    /**
     * The last version known at which an output was the current one: the table's version, unless it was lost or replaced
     * since.
     */
    public long lastVersionOf(AttemptRef map) {
        return ended.getOrDefault(map, version);
    }

    /** All of it, as a change from version 0. */
    public MapOutputs snapshot() {
        Map<WorkerToken, HeldOutputsCodec.Encoder> held = new LinkedHashMap<>();
        for (int map = 0; map < holders.length; map++) {
            WorkerToken holder = holders[map];
            if (holder != null) {
                held.computeIfAbsent(holder, HeldOutputsCodec.Encoder::new).add(map, attempts[map]);
            }
        }
        MapOutputs.Builder all = MapOutputs.newBuilder().setJob(job).setToVersion(version);
        held.values().forEach(packer -> all.addHeld(packer.encode()));
        return all.addAllWorkers(workers.values()).build();
    }

    private AttemptRef attempt(int map) {
        return AttemptNames.ref(job, stage, map, attempts[map]);
    }
}
