package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentSource;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.shuffle.MapOutputTable.Location;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Supplies one attempt with its shuffle segments. Reads local files directly, and fetches the others from a few workers
 * in turn. If a worker has left or fails, reads the stored copies of its outputs. Used by the attempt's thread.
 */
public final class SegmentFetcher implements SegmentSource, Closeable {

    /** The number of workers read round-robin. While one is read, the others fill their socket buffers. */
    private static final int HOLDERS_AT_ONCE = 4;
    /** The number of other workers to probe when one is unreachable. */
    private static final int HOLDERS_TRIED = 4;
    /** How long to wait for a map output that is being recomputed, before releasing the slot. */
    private static final long OUTPUT_WAIT_MILLIS = 1_000;

    private static final int PROBE_TIMEOUT_MILLIS = 500;

    private final Request request;
    private final Access access;
    private final CancellationCheck cancellation;
    /** The locations of the segments that have been supplied or requested, by map task. */
    private final Map<Integer, Location> consumed = new HashMap<>();

    /** The remaining segments as of the known table version: local ones here, and remote ones in the next field. */
    private final Deque<Location> localSegments = new ArrayDeque<>();

    private final Map<WorkerLocation, Deque<Location>> remoteSegments = new LinkedHashMap<>();
    private long known = -1;
    private int knownDepartures;

    private final StoredSegments stored;
    private final Deque<Location> storedSegments = new ArrayDeque<>();
    private final Map<Integer, Path> localFiles = new HashMap<>();

    /** The workers that have failed this attempt, and the outputs that were not found in the storage. */
    private final Set<WorkerToken> failedHolders = new HashSet<>();

    private final Set<AttemptRef> notStored = new HashSet<>();

    /** The clients with outstanding requests, in round-robin order. */
    private final Map<WorkerLocation, ShuffleClient> readers = new LinkedHashMap<>();

    /**
     * The segments to fetch.
     *
     * @param reader the attempt that reads them
     * @param partition the first partition to read from each output
     * @param partitions the number of partitions to read
     * @param from the index of the first map task
     * @param maps the number of map tasks
     * @param requiredVersion the version of the map output table to wait for
     */
    public record Request(AttemptRef reader, int partition, int partitions, int from, int maps, long requiredVersion) {}

    /**
     * The means of locating and fetching segments.
     *
     * @param clusterId the cluster's id
     * @param outputs the locations of the job's outputs
     * @param local the outputs on this host
     * @param tls the TLS setup for connections to other workers
     * @param step the tracker of the reader's own step, which learns of workers that have left
     * @param stored the job's stored outputs
     * @param retryTimeoutMillis how long to keep trying a worker that the leader does not suspect
     */
    public record Access(
            String clusterId,
            MapOutputTable outputs,
            LocalSegments local,
            ShuffleClientTls tls,
            MapOutputTable step,
            StoredSegments.Source stored,
            long retryTimeoutMillis) {}

    /** Creates a fetcher for one attempt. */
    public SegmentFetcher(Request request, Access access, CancellationCheck cancellation) {
        this.request = request;
        this.access = access;
        this.cancellation = cancellation;
        this.stored = new StoredSegments(access.stored(), request.partition(), request.partitions());
    }

    @Override
    public Segment next() throws TaskException, IOException, InterruptedException {
        while (true) {
            cancellation.check();
            locate();
            prefetch();
            Location place = localSegments.poll();
            if (place == null) {
                if (!readers.isEmpty()) {
                    return nextInTurn();
                }
                if (stored.asked() == 0) {
                    awaitOutputs();
                    continue;
                }
                Optional<Segment.Streamed> copy = nextStored();
                if (copy.isPresent()) {
                    return copy.get();
                }
                continue;
            }
            Optional<Segment> local = access.local().find(place, request.partition(), request.partitions());
            if (local.isPresent()) {
                consumed.put(place.attempt().getIndex(), place);
                localFiles.put(place.attempt().getIndex(), ((Segment.InFile) local.get()).file());
                return local.get();
            }
            leaveToHolder(place);
        }
    }

    /** Looks up the locations of the remaining segments, if the table has changed. */
    private void locate() {
        long version = access.outputs().version();
        int departures = access.step().departures();
        if (version == known && departures == knownDepartures) {
            return;
        }
        knownDepartures = departures;
        storedSegments.clear();
        known = version;
        localSegments.clear();
        remoteSegments.clear();
        if (version < request.requiredVersion()) {
            return;
        }
        // Reduce tasks start at different map tasks, so that they do not all contact the same worker first.
        int first = request.partition() / request.partitions() % request.maps();
        for (int i = 0; i < request.maps(); i++) {
            int map = request.from() + (int) ((first + (long) i) % request.maps());
            if (!consumed.containsKey(map)) {
                access.outputs().location(map).ifPresent(this::sort);
            }
        }
    }

    private boolean prefersStorage(WorkerLocation holder, AttemptRef output) {
        WorkerToken worker = holder.getWorker();
        return (access.step().hasDeparted(worker)
                        || access.step().isSuspected(worker)
                        || failedHolders.contains(worker))
                && !notStored.contains(output);
    }

    /** An attempt does not keep its slot for a suspected worker. Its task is assigned again when the output is back. */
    private boolean stopsWaitingFor(WorkerLocation holder, AttemptRef output) {
        showAlive();
        return access.outputs().isLost(output)
                || access.step().isSuspected(holder.getWorker())
                || prefersStorage(holder, output);
    }

    /** A report would have the worker's outputs computed again, so a restart or a short outage must not cause one. */
    private boolean triesAgain(AttemptRef output, long failingMillis) {
        return showAlive()
                && failingMillis < access.retryTimeoutMillis()
                && !stored.has(Objects.requireNonNull(consumed.get(output.getIndex())));
    }

    /**
     * Keeps the attempt from timing out while a fetch waits, which has its own limit. Returns false if it is cancelled.
     */
    private boolean showAlive() {
        try {
            cancellation.check();
            return true;
        } catch (TaskCancelledException e) {
            return false;
        }
    }

    private void sort(Location place) {
        if (prefersStorage(place.holder(), place.attempt())) {
            storedSegments.add(place);
        } else if (access.local().isHere(place.holder())) {
            localSegments.add(place);
        } else {
            leaveToHolder(place);
        }
    }

    private void leaveToHolder(Location place) {
        remoteSegments
                .computeIfAbsent(place.holder(), holder -> new ArrayDeque<>())
                .add(place);
    }

    /** Keeps requests outstanding with a few workers, and disconnects from the workers that have sent everything. */
    private void prefetch() {
        while (!storedSegments.isEmpty() && stored.asked() < StoredSegments.REQUESTS_AHEAD) {
            Location place = storedSegments.remove();
            consumed.put(place.attempt().getIndex(), place);
            stored.ask(place);
        }
        readers.forEach(this::askMore);
        readers.values().stream().filter(reader -> reader.asked() == 0).forEach(ShuffleClient::close);
        readers.values().removeIf(reader -> reader.asked() == 0);
        while (readers.size() < HOLDERS_AT_ONCE) {
            Optional<WorkerLocation> next = remoteSegments.keySet().stream()
                    .filter(holder -> !readers.containsKey(holder))
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            ShuffleClient reader = new ShuffleClient(
                    () -> access.step().addressOf(next.get()),
                    access.tls(),
                    output -> stopsWaitingFor(next.get(), output),
                    this::triesAgain);
            readers.put(next.get(), reader);
            askMore(next.get(), reader);
        }
    }

    private void askMore(WorkerLocation holder, ShuffleClient reader) {
        Deque<Location> places = remoteSegments.get(holder);
        if (places == null || reader.asked() > ShuffleClient.REQUESTS_AHEAD / 2) {
            return;
        }
        List<FetchRequest> requests = new ArrayList<>();
        while (!places.isEmpty() && reader.asked() + requests.size() < ShuffleClient.REQUESTS_AHEAD) {
            Location place = places.remove();
            consumed.put(place.attempt().getIndex(), place);
            requests.add(FetchRequest.newBuilder()
                    .setClusterId(access.clusterId())
                    .setHolder(holder.getWorker())
                    .setMap(place.attempt())
                    .setPartition(request.partition())
                    .setMorePartitions(request.partitions() - 1)
                    .build());
        }
        if (places.isEmpty()) {
            remoteSegments.remove(holder);
        }
        reader.ask(requests);
    }

    private Segment nextInTurn() throws SegmentUnavailableException {
        Iterator<Map.Entry<WorkerLocation, ShuffleClient>> inTurn =
                readers.entrySet().iterator();
        Map.Entry<WorkerLocation, ShuffleClient> first = inTurn.next();
        inTurn.remove();
        readers.put(first.getKey(), first.getValue());
        WorkerLocation holder = first.getKey();
        try {
            Segment.Streamed segment = first.getValue().next();
            return new Segment.Streamed(
                    segment.mapIndex(), segment.length(), new FailoverStream(holder, segment.stream()));
        } catch (SegmentUnavailableException e) {
            if (!(e.getCause() instanceof FetchException failure)) {
                throw e;
            }
            try {
                return failOver(holder, 0, failure);
            } catch (FetchException last) {
                throw new SegmentUnavailableException(e.mapIndex(), last);
            }
        }
    }

    /**
     * Returns the rest of a failed worker's current segment from the storage, and looks there for its other segments
     * too.
     */
    private Segment.Streamed failOver(WorkerLocation holder, long delivered, FetchException failure)
            throws FetchException {
        ShuffleClient reader = Objects.requireNonNull(readers.get(holder));
        List<Integer> maps = reader.outstanding();
        Location place = Objects.requireNonNull(consumed.get(maps.get(0)));
        Segment.Streamed rest = stored.read(place, delivered)
                .orElseThrow(() -> access.step().hasDeparted(holder.getWorker()) ? missing(place) : failure);
        reader.close();
        readers.remove(holder);
        maps.subList(1, maps.size()).forEach(consumed::remove);
        failedHolders.add(holder.getWorker());
        known = -1;
        return rest;
    }

    /** Returns the next segment from the storage. If it is not there, returns empty and leaves it to a worker. */
    private Optional<Segment.Streamed> nextStored() throws SegmentUnavailableException, InterruptedException {
        Location place = stored.oldest();
        Optional<Segment.Streamed> segment = stored.next();
        if (segment.isEmpty()) {
            int map = place.attempt().getIndex();
            if (place.holder().getAddress().equals(HeldOutputsCodec.NO_ADDRESS)) {
                throw new SegmentUnavailableException(map, missing(place));
            }
            notStored.add(place.attempt());
            consumed.remove(map);
            access.outputs().location(map).ifPresent(this::sort);
        }
        return segment;
    }

    private static FetchException missing(Location place) {
        return FetchException.gone(
                "its worker has left, and there is no stored file " + StoredSegments.name(place), null);
    }

    private void awaitOutputs() throws InterruptedException, OutputMissingException {
        int missing = IntStream.range(request.from(), request.from() + request.maps())
                .filter(map -> !consumed.containsKey(map))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a segment was requested after all were supplied"));
        // After the loss of a worker all readers lack outputs, and would hold the slots that can replace them.
        boolean mayHoldUpMaps =
                known >= request.requiredVersion() && access.step().hasSuspected();
        if (access.outputs().awaitAfter(known, mayHoldUpMaps ? 0 : OUTPUT_WAIT_MILLIS) == known) {
            throw new OutputMissingException(missing);
        }
    }

    /** Returns the version of the map output table that the supplied segments belong to. */
    public long consumedVersion() {
        return access.outputs()
                .consumedVersion(
                        consumed.values().stream().map(Location::attempt).toList());
    }

    /**
     * Returns the report for an unreadable segment. It is empty if the segment was never requested, or if a retry will
     * find a stored copy.
     */
    public Optional<LostOutput> lost(int map, FetchErrorKind problem, String cause) {
        Location place = consumed.get(map);
        Path file = localFiles.get(map);
        // A drained worker on this host deletes its files, even if they are being read.
        if (place == null || (file != null && Files.notExists(file) && stored.has(place))) {
            return Optional.empty();
        }
        return Optional.of(lost(place, problem, cause));
    }

    /**
     * Probes workers other than the holder of a map output, and returns one lost output for each that is unreachable.
     * Probes at most {@link #HOLDERS_TRIED} workers, each for at most {@link #PROBE_TIMEOUT_MILLIS}.
     */
    public List<LostOutput> unreachableOthers(int map) {
        Map<WorkerLocation, Location> others = new LinkedHashMap<>();
        for (int other = request.from(); other < request.from() + request.maps(); other++) {
            access.outputs().location(other).ifPresent(place -> others.putIfAbsent(place.holder(), place));
        }
        Location asked = consumed.get(map);
        if (asked != null && access.step().isSuspected(asked.holder().getWorker())) {
            return List.of(); // The leader does not hear it either.
        }
        if (asked != null) {
            others.remove(asked.holder());
        }
        others.values()
                .removeIf(place ->
                        access.local().isHere(place.holder()) || prefersStorage(place.holder(), place.attempt()));
        List<LostOutput> unreachable = new ArrayList<>();
        others.values().stream()
                .limit(HOLDERS_TRIED)
                .forEach(place -> probe(access.step().addressOf(place.holder()))
                        .filter(reason -> !stored.has(place))
                        .ifPresent(reason ->
                                unreachable.add(lost(place, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, reason))));
        return unreachable;
    }

    private LostOutput lost(Location place, FetchErrorKind problem, String cause) {
        WorkerToken holder = place.holder().getWorker();
        String from = prefersStorage(place.holder(), place.attempt())
                ? "the storage"
                : "worker " + holder.getWorker() + " (epoch " + holder.getEpoch() + ")";
        String message = AttemptNames.text(request.reader()) + " could not read it from " + from + ": " + cause;
        return LostOutput.newBuilder()
                .setReader(request.reader())
                .setLost(place.attempt())
                .setErrorKind(problem)
                .setCause(Outcomes.head(message, Outcomes.REASON_LENGTH))
                .build();
    }

    @Override
    public void close() {
        readers.values().forEach(ShuffleClient::close);
        readers.clear();
        stored.close();
    }

    /** A segment from a worker. It continues in the stored copy if that worker fails. */
    private final class FailoverStream extends BulkInputStream {
        private final WorkerLocation holder;
        private InputStream in;
        private long delivered;
        private boolean isStored;

        FailoverStream(WorkerLocation holder, InputStream in) {
            this.holder = holder;
            this.in = in;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                int count = in.read(bytes, offset, length);
                delivered += Math.max(0, count);
                return count;
            } catch (FetchException e) {
                if (isStored) {
                    throw e;
                }
                in = failOver(holder, delivered, e).stream();
                isStored = true;
                return in.read(bytes, offset, length);
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /**
     * Tests whether a worker's data port accepts connections.
     * Returns why connecting failed, or empty if it succeeded.
     */
    private static Optional<String> probe(String address) {
        try {
            ShuffleConnection.open(address, PROBE_TIMEOUT_MILLIS).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(address + ": " + e.getMessage());
        }
    }
}
