package dev.jangada.master.grpc.service;

import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.leader.SoftState;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.StorageQuery;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Forwards a client's storage query to the active workers. The master itself never accesses storage. Thread-safe. */
final class StorageRelay {
    /** The responses of 100 workers for this many paths take about one megabyte. */
    private static final int MAX_PATHS = 200;

    private static final int MAX_QUERY_BYTES = 1 << 20;

    private final RequestGuard guard;
    private final WorkerQueries sessions;
    private final String warehouse;

    StorageRelay(RequestGuard guard, WorkerQueries sessions, String warehouse) {
        this.warehouse = warehouse;
        this.guard = guard;
        this.sessions = sessions;
    }

    CompletableFuture<QueryStorageResponse> ask(QueryStorageRequest request) throws MalformedMessageException {
        SoftState soft = guard.leader(request.getHeader()).soft();
        check(request);
        StorageQuery.Builder query = request.getQuery().toBuilder().clearRights();
        GrantCalls.ofCaller(guard, warehouse).ifPresent(query::setRights);
        Set<String> wanted = Set.copyOf(request.getWorkersList());
        Map<String, String> hostIds = guard.core().read(state -> {
            Map<String, String> active = new TreeMap<>();
            state.workers().stream()
                    .filter(worker -> worker.state() == WorkerState.ACTIVE)
                    .filter(worker -> !query.hasRights() || soft.enforcesGrants(worker.id()))
                    .filter(worker ->
                            wanted.isEmpty() || wanted.contains(worker.id().value()))
                    .forEach(worker ->
                            active.put(worker.id().value(), worker.profile().hostId()));
            return active;
        });
        return sessions.ask(hostIds.keySet(), query.build()).thenApply(answers -> {
            QueryStorageResponse.Builder response = QueryStorageResponse.newBuilder()
                    .setHeader(guard.header())
                    .setSilent(hostIds.size() - answers.size());
            answers.forEach((worker, answer) -> response.addAnswers(
                    answer.toBuilder().setWorker(worker).setHostId(hostIds.getOrDefault(worker, ""))));
            return response.build();
        });
    }

    private static void check(QueryStorageRequest request) throws MalformedMessageException {
        StorageQuery query = request.getQuery();
        if (query.getInputs().getPathsCount()
                                + query.getOutputs().getPathsCount()
                                + query.getVersions().getPathsCount()
                                + query.getDirectories().getPathsCount()
                        > MAX_PATHS
                || query.getSerializedSize() > MAX_QUERY_BYTES) {
            throw new MalformedMessageException(
                    "a storage query may have at most " + MAX_PATHS + " paths and " + MAX_QUERY_BYTES + " bytes");
        }
        if ((query.hasRead() || query.hasList()) && request.getWorkersCount() != 1) {
            throw new MalformedMessageException("a query that reads or lists storage must name exactly one worker");
        }
    }
}
