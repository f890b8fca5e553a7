package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.shuffle.MapOutputTable.Location;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Supplies one attempt with its shuffle segments. Reads local files directly, and fetches the others from a few workers
 * in turn. Used by the attempt's thread.
 */
public final class SegmentFetcher implements SegmentSupplier {

    /** The number of workers read round-robin. While one is read, the others fill their socket buffers. */
    private static final int HOLDERS_AT_ONCE = 4;
    /** The number of other workers to probe when one is unreachable. */
    private static final int HOLDERS_TRIED = 4;
    /** How long to wait for a map output that is being recomputed, before releasing the slot. */
    private static final long OUTPUT_WAIT_MILLIS = 1_000;

    private final Request request;
    private final Access access;
    private final CancellationCheck cancellation;
    /** The locations of the segments that have been supplied or requested, by map task. */
    private final Map<Integer, Location> consumed = new HashMap<>();

    /** The remaining segments as of the known table version: local ones here, and remote ones in the next field. */
    private final Deque<Location> localSegments = new ArrayDeque<>();

    private final Map<WorkerLocation, Deque<Location>> remoteSegments = new LinkedHashMap<>();
    private long known = -1;

    /** The clients with outstanding requests, in round-robin order. */
    private final Map<WorkerLocation, ShuffleClient> readers = new LinkedHashMap<>();

    /**
     * The segments to fetch.
     *
     * @param reader the attempt that reads them
     * @param partition the partition to read from each output
     * @param from the index of the first map task
     * @param maps the number of map tasks
     * @param requiredVersion the version of the map output table to wait for
     */
    public record Request(AttemptRef reader, int partition, int from, int maps, long requiredVersion) {

        /** Creates the request of a reduce attempt for its partition of all map outputs. */
        public Request(AttemptRef reader, int maps, long requiredVersion) {
            this(reader, reader.getIndex(), 0, maps, requiredVersion);
        }
    }

    /**
     * The means of locating and fetching segments.
     *
     * @param clusterId the cluster's id
     * @param outputs the locations of the job's outputs
     * @param local the outputs on this host
     * @param tls the TLS setup for connections to other workers
     */
    public record Access(String clusterId, MapOutputTracker outputs, LocalSegments local, ShuffleClientTls tls) {}

    /** Creates a fetcher for one attempt. */
    public SegmentFetcher(Request request, Access access, CancellationCheck cancellation) {
        this.request = request;
        this.access = access;
        this.cancellation = cancellation;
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
                awaitOutputs();
                continue;
            }
            Optional<Segment> local = access.local().find(place, request.partition());
            if (local.isPresent()) {
                consumed.put(place.attempt().getIndex(), place);
                return local.get();
            }
            leaveToHolder(place);
        }
    }

    /** Looks up the locations of the remaining segments, if the table has changed. */
    private void locate() {
        long version = access.outputs().version();
        if (version == known) {
            return;
        }
        known = version;
        localSegments.clear();
        remoteSegments.clear();
        if (version < request.requiredVersion()) {
            return;
        }
        // Reduce tasks start at different map tasks, so that they do not all contact the same worker first.
        int first = request.partition() % request.maps();
        for (int i = 0; i < request.maps(); i++) {
            int map = request.from() + (int) ((first + (long) i) % request.maps());
            if (!consumed.containsKey(map)) {
                access.outputs().location(map).ifPresent(this::sort);
            }
        }
    }

    private void sort(Location place) {
        if (access.local().isHere(place.holder())) {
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
            ShuffleClient reader = new ShuffleClient(next.get().getAddress(), access.tls(), access.outputs()::isLost);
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
        return first.getValue().next();
    }

    private void awaitOutputs() throws InterruptedException, OutputMissingException {
        int missing = IntStream.range(request.from(), request.from() + request.maps())
                .filter(map -> !consumed.containsKey(map))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a segment was requested after all were supplied"));
        if (access.outputs().awaitAfter(known, OUTPUT_WAIT_MILLIS) == known) {
            throw new OutputMissingException(missing);
        }
    }

    /** Returns the version of the map output table that the supplied segments belong to. */
    public long consumedVersion() {
        return access.outputs()
                .consumedVersion(
                        consumed.values().stream().map(Location::attempt).toList());
    }

    @Override
    public Optional<LostOutput> lost(int map, FetchErrorKind problem, String cause) {
        Location place = consumed.get(map);
        return place == null ? Optional.empty() : Optional.of(lost(place, problem, cause));
    }

    /**
     * Probes workers other than the holder of a map output, and returns one lost output for each that is unreachable.
     * Probes at most {@link #HOLDERS_TRIED} workers, each for at most {@link DataPortProbe#TIMEOUT_MILLIS}.
     */
    @Override
    public List<LostOutput> unreachableOthers(int map) {
        Map<WorkerLocation, Location> others = new LinkedHashMap<>();
        for (int other = request.from(); other < request.from() + request.maps(); other++) {
            access.outputs().location(other).ifPresent(place -> others.putIfAbsent(place.holder(), place));
        }
        Location asked = consumed.get(map);
        if (asked != null) {
            others.remove(asked.holder());
        }
        others.values().removeIf(place -> access.local().isHere(place.holder()));
        List<LostOutput> unreachable = new ArrayList<>();
        others.values().stream()
                .limit(HOLDERS_TRIED)
                .forEach(place -> DataPortProbe.failure(place.holder().getAddress())
                        .ifPresent(reason ->
                                unreachable.add(lost(place, FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE, reason))));
        return unreachable;
    }

    private LostOutput lost(Location place, FetchErrorKind problem, String cause) {
        WorkerToken holder = place.holder().getWorker();
        String message = AttemptNames.text(request.reader()) + " could not read it from worker " + holder.getWorker()
                + " (epoch " + holder.getEpoch() + "): " + cause;
        return LostOutput.newBuilder()
                .setReader(request.reader())
                .setLost(place.attempt())
                .setTrouble(problem)
                .setCause(Outcomes.head(message, Outcomes.REASON_LENGTH))
                .build();
    }

    @Override
    public void close() {
        readers.values().forEach(ShuffleClient::close);
        readers.clear();
    }
}
