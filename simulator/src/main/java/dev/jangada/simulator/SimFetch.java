package dev.jangada.simulator;

import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.model.DataPlane.Pair;
import dev.jangada.simulator.model.DataPlane.RunFile;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the shuffle for one attempt. It follows the rules of the worker's fetcher and uses the real table of map
 * outputs. Files on the same host are read directly, and the others over the network.
 */
final class SimFetch {
    private static final long LOCATION_TIMEOUT = 1_000 * EventQueue.MILLI;
    private static final long RETRY_TIMEOUT = 12 * EventQueue.SECOND;
    private static final long PAUSE = 500 * EventQueue.MILLI;
    private static final long TIMEOUT = 2_000 * EventQueue.MILLI;

    private final SimAttempt attempt;
    private final SimExecutor executor;
    private final Simulation sim;
    private final long requiredVersion;
    private final int maps;
    private final List<MapOutputTable.Location> parts;
    private final Map<Integer, AttemptRef> consumed = new LinkedHashMap<>();
    private final Map<Integer, List<Pair>> segments = new LinkedHashMap<>();
    private final Map<Integer, MapOutputTable.Location> places = new LinkedHashMap<>();
    private final Map<Integer, Long> askedAt = new LinkedHashMap<>();
    private long waits;

    /**
     * Fetches {@code parts} of earlier results or, if that list is empty, the outputs of all maps of the attempt's
     * step.
     */
    SimFetch(SimAttempt attempt, SimExecutor executor, long requiredVersion, List<MapOutputTable.Location> parts) {
        this.attempt = attempt;
        this.executor = executor;
        this.sim = executor.sim();
        this.requiredVersion = requiredVersion;
        this.parts = parts;
        this.maps = parts.isEmpty() ? attempt.job().description().getPlan().getMaps() : parts.size();
    }

    private MapOutputTable outputs() {
        return attempt.job().outputs();
    }

    /** Requests every output that has a known location and has not been requested yet. */
    void fetchRemaining() {
        if (attempt.isOver()) {
            return;
        }
        waits++;
        boolean isKnown = outputs().version() >= requiredVersion;
        for (int map = 0; isKnown && map < maps && !attempt.isOver(); map++) {
            if (!consumed.containsKey(map)) {
                Optional<MapOutputTable.Location> place =
                        parts.isEmpty() ? outputs().location(map) : Optional.of(parts.get(map));
                if (place.isPresent()) {
                    consumed.put(map, place.get().attempt());
                    ask(map, place.get());
                }
            }
        }
        if (attempt.isOver()) {
            return;
        }
        if (segments.size() == maps && isKnown) {
            finish();
        } else if (consumed.size() < maps) {
            long wait = waits;
            sim.events().schedule(LOCATION_TIMEOUT, executor.worker(), "location timeout", () -> {
                if (wait == waits && !attempt.isOver()) {
                    executor.end(
                            attempt, attempt.failed(FailureKind.FETCH, "the location of a map output did not arrive"));
                }
            });
        }
    }

    private void ask(int map, MapOutputTable.Location place) {
        places.put(map, place);
        askedAt.put(map, sim.events().now());
        WorkerToken holder = place.holder().getWorker();
        if (place.holder().getAddress().equals(HeldOutputsCodec.NO_ADDRESS)) {
            fail(map, FetchErrorKind.FETCH_ERROR_KIND_MISSING, "its worker has left");
        } else if (!(outputs().hasDeparted(holder) || outputs().isSuspected(holder)) || !readStored(map)) {
            askHolder(map, place);
        }
    }

    /**
     * Supplies a segment from the storage, or reports that the storage fails. Returns false if the output is not
     * stored.
     */
    private boolean readStored(int map) {
        MapOutputTable.Location place = Objects.requireNonNull(places.get(map));
        WorkerToken holder = place.holder().getWorker();
        Optional<RunFile> file = sim.storage()
                .storedFiles()
                .read(attempt.job().step().owner(), StoredNames.of(place.attempt(), holder.getEpoch()));
        if (file.isPresent() && sim.random().occurs(RandomFault.FAIL_CHECKPOINT, attempt.key(), map, 0)) {
            sim.workers().stream()
                    .filter(worker -> worker.id().equals(holder.getWorker()))
                    .forEach(sim.costs()::damage);
            report(map, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, "the storage throttles");
        } else if (file.isPresent()) {
            sim.cover(Coverage.STORED_OUTPUT_READ);
            supply(map, file.get());
        }
        return file.isPresent();
    }

    private void askHolder(int map, MapOutputTable.Location place) {
        SimWorker holder = sim.workerAt(Integer.parseInt(place.holder().getAddress()));
        SimWorker self = executor.worker();
        SimWorker.Output name = SimWorker.Output.of(place.holder().getWorker().getEpoch(), place.attempt());
        if (holder.hostId().equals(self.hostId()) && !holder.isDiskAway()) {
            @Nullable RunFile file = holder.find(name);
            if (file != null) {
                supply(map, file);
                return;
            }
        }
        int there = holder.node();
        long number = sim.network().next(self.node(), there);
        boolean isDropped = sim.random().occurs(RandomFault.DROP_FETCH, attempt.key(), map, self.node());
        if (isDropped) {
            sim.costs().touchLink(self.node(), there);
        }
        // An attempt whose timeout is shorter than one try never reports the cut. Its job fails with that timeout.
        long limit = attempt.job().description().getRequest().getOptions().getAttemptTimeoutMillis() * EventQueue.MILLI;
        if (!sim.network().isConnected(self.node(), there) && (limit == 0 || limit > TIMEOUT)) {
            sim.costs().fetchMeetsCut(self, holder, attempt.attempt().getJob());
        }
        if (isDropped || !sim.network().isConnected(self.node(), there)) {
            sim.events()
                    .schedule(
                            TIMEOUT,
                            self,
                            "fetch timeout",
                            () -> fail(map, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, "no answer"));
            return;
        }
        long delay = sim.network().delay(self.node(), there, number);
        long life = holder.generation();
        boolean isUp = holder.isAlive();
        sim.events().schedule(delay, self, "fetch", () -> {
            boolean answers = isUp && holder.isAlive() && holder.generation() == life;
            if (!answers) {
                fail(map, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, "connection refused");
            } else if (holder.isPaused()) {
                sim.events()
                        .schedule(
                                TIMEOUT,
                                self,
                                "fetch timeout",
                                () -> fail(map, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, "no answer"));
            } else {
                @Nullable RunFile file = holder.serves(name.epoch()) ? holder.find(name) : null;
                sim.events().schedule(delay, self, "fetched", () -> {
                    if (file == null) {
                        fail(map, FetchErrorKind.FETCH_ERROR_KIND_MISSING, "file not found");
                    } else {
                        supply(map, file);
                    }
                });
            }
        });
    }

    private void supply(int map, RunFile file) {
        if (attempt.isOver()) {
            return;
        }
        boolean isReduce = attempt.attempt().getStage() == TaskStage.REDUCE;
        int first = isReduce ? attempt.slice().getFirstPartition() : 0;
        int end = isReduce
                ? first + attempt.slice().getPartitions()
                : file.segments().size();
        if (!IntStream.range(first, end).allMatch(file::isIntact)) {
            sim.cover(Coverage.CORRUPTION_FOUND);
            report(map, FetchErrorKind.FETCH_ERROR_KIND_CORRUPT, "its checksum is wrong");
            return;
        }
        List<Pair> records = new ArrayList<>();
        file.segments().subList(first, end).forEach(records::addAll);
        segments.put(map, records);
        if (segments.size() == maps) {
            sim.events().schedule(1, executor.worker(), "merge", this::fetchRemaining);
        }
    }

    private void fail(int map, FetchErrorKind errorKind, String why) {
        if (attempt.isOver() || readStored(map)) {
            return;
        }
        MapOutputTable.Location place = Objects.requireNonNull(places.get(map));
        boolean triesAgain = errorKind == FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE
                && sim.events().now() - askedAt.getOrDefault(map, 0L) < RETRY_TIMEOUT
                && !outputs().isSuspected(place.holder().getWorker())
                && outputs().lastVersionOf(place.attempt()) == outputs().version();
        if (!triesAgain) {
            report(map, errorKind, why);
            return;
        }
        executor.core().alive(attempt.attempt());
        sim.events().schedule(PAUSE, executor.worker(), "fetch again", () -> {
            if (!attempt.isOver()) {
                askHolder(map, place);
            }
        });
    }

    private void report(int map, FetchErrorKind errorKind, String why) {
        if (attempt.isOver()) {
            return;
        }
        AttemptRef lost = consumed.get(map);
        if (lost != null) {
            executor.core()
                    .lost(LostOutput.newBuilder()
                            .setReader(attempt.attempt())
                            .setLost(lost)
                            .setErrorKind(errorKind)
                            .setCause(why)
                            .build());
        }
        executor.end(attempt, attempt.failed(FailureKind.FETCH, why));
    }

    private void finish() {
        List<Pair> records = new ArrayList<>();
        segments.values().forEach(records::addAll);
        long version = outputs().version();
        for (AttemptRef read : consumed.values()) {
            version = Math.min(version, outputs().lastVersionOf(read));
        }
        attempt.fetched(records, version);
    }
}
