package dev.jangada.worker.session;

import dev.jangada.common.Causes;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.UnreachableStorage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the storage locations of this worker's jobs that the worker cannot reach. Thread-safe; its monitor guards its
 * state, and probes run on other threads.
 *
 * <p>A probe lists a name that does not exist. Any definite answer counts as reachable, including "not found" and
 * "access denied". Short jobs that succeed cause no probe.
 */
final class StorageProber {
    static final long FIRST_PROBE_MILLIS = 10_000;
    static final long INTERVAL_MILLIS = 60_000;
    static final long RETRY_MILLIS = 5_000;
    static final long TIMEOUT_MILLIS = 30_000;

    /** How long an unreachable location is still probed and reported after the last job that used it. */
    static final long RETENTION_MILLIS = 600_000;

    /** Also bounds the threads, because a location has at most one probe and is kept until that probe returns. */
    static final int MAX_LOCATIONS = 16;

    /** These limits keep the worker's metrics below the size that the leader accepts. */
    private static final int MAX_REPORTED = 3;

    private static final int MAX_LOCATION_LENGTH = 160;
    private static final int MAX_ERROR_LENGTH = 160;

    private static final Pattern SERVER = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+://[^/]*");
    private static final Pattern DIRECTORY = Pattern.compile("(/[^*?\\[{]+)/");

    private final Function<String, Optional<String>> probe;
    private final Executor threads;
    private final Map<String, Location> locations = new LinkedHashMap<>();
    private Set<String> inUse = Set.of();

    /** The state of one location. */
    private static final class Location {
        long dueMillis;
        long usedMillis;
        long startedMillis;

        @Nullable
        CompletableFuture<Optional<String>> running;

        Optional<String> error = Optional.empty();
    }

    /** {@code probe} returns why a location is unreachable, or empty if it is reachable. It may block. */
    StorageProber(Function<String, Optional<String>> probe, Executor threads) {
        this.probe = probe;
        this.threads = threads;
    }

    /** Probes a real storage. */
    static Optional<String> probe(String location) {
        try {
            Storages.byPath().list(location + "/jangada-probe-" + UUID.randomUUID());
            return Optional.empty();
        } catch (StorageException e) {
            return e.retryable() ? Optional.of(String.valueOf(Causes.root(e).getMessage())) : Optional.empty();
        }
    }

    /** Returns the servers of a job's remote paths, and the parent directories of its local paths. */
    static Stream<String> locationsOf(JobRequest job) {
        return Stream.concat(
                        job.getInputsList().stream().map(JobRequests::location),
                        Stream.of(JobRequests.location(job.getOutput())))
                .flatMap(path -> {
                    Matcher server = SERVER.matcher(path);
                    Matcher directory = DIRECTORY.matcher(path);
                    if (!Storages.isLocal(path) && server.lookingAt()) {
                        return Stream.of(server.group());
                    }
                    return directory.lookingAt() ? Stream.of(directory.group(1)) : Stream.empty();
                })
                .filter(location -> location.length() <= MAX_LOCATION_LENGTH);
    }

    /** Sets the jobs that this worker knows. */
    synchronized void watch(Collection<JobRequest> jobs) {
        inUse = jobs.stream().flatMap(StorageProber::locationsOf).collect(Collectors.toSet());
    }

    /** Probes a job's locations at the next poll, because one of its attempts did not succeed. */
    synchronized void suspect(JobRequest job, long nowMillis) {
        locationsOf(job).forEach(name -> add(name, nowMillis).ifPresent(location -> location.dueMillis = nowMillis));
    }

    private Optional<Location> add(String name, long nowMillis) {
        if (!locations.containsKey(name) && locations.size() < MAX_LOCATIONS) {
            Location added = new Location();
            added.dueMillis = nowMillis + FIRST_PROBE_MILLIS;
            locations.put(name, added);
        }
        Optional<Location> location = Optional.ofNullable(locations.get(name));
        location.ifPresent(known -> known.usedMillis = nowMillis);
        return location;
    }

    /** Starts the probes that are due, and returns the unreachable locations. Call this about once a second. */
    synchronized List<UnreachableStorage> poll(long nowMillis) {
        inUse.forEach(name -> add(name, nowMillis));
        List<UnreachableStorage> unreachable = new ArrayList<>();
        locations.forEach((name, location) -> {
            update(name, location, nowMillis);
            location.error
                    .filter(error -> unreachable.size() < MAX_REPORTED && !isExpired(location, nowMillis))
                    .ifPresent(error -> unreachable.add(UnreachableStorage.newBuilder()
                            .setLocation(name)
                            .setError(error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)))
                            .build()));
        });
        locations.values().removeIf(location -> location.running == null && isExpired(location, nowMillis));
        return unreachable;
    }

    private static boolean isExpired(Location location, long nowMillis) {
        return nowMillis - location.usedMillis > (location.error.isPresent() ? RETENTION_MILLIS : 0);
    }

    private void update(String name, Location location, long nowMillis) {
        CompletableFuture<Optional<String>> running = location.running;
        if (running == null) {
            if (nowMillis >= location.dueMillis) {
                location.startedMillis = nowMillis;
                // A probe that throws says nothing about the storage.
                location.running = CompletableFuture.supplyAsync(() -> probe.apply(name), threads)
                        .exceptionally(error -> Optional.empty());
            }
        } else if (running.isDone()) {
            location.running = null;
            location.error = running.join();
            location.dueMillis = nowMillis + (location.error.isPresent() ? RETRY_MILLIS : INTERVAL_MILLIS);
        } else if (location.error.isEmpty() && nowMillis - location.startedMillis >= TIMEOUT_MILLIS) {
            location.error = Optional.of("no answer within " + TIMEOUT_MILLIS / 1_000 + " s");
        }
    }
}
