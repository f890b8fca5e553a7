package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.worker.attempt.Outcomes;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tests whether this worker reaches the data ports of other workers and the API ports of masters. A data port must
 * answer and must belong to the expected worker. A master's port only has to accept a connection. Thread-safe.
 */
public final class LinkProber implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;

    /** Also bounds name lookups, which have no timeout of their own. */
    private static final int TIMEOUT_SECONDS = 8;

    private static final int MAX_THREADS = 64;
    private static final int ERROR_LENGTH = 150;

    private final Supplier<String> clusterId;
    private final ShuffleClientTls tls;
    private final ExecutorService threads;

    /** Probes with the worker's own certificate, if {@code security} has one. */
    public LinkProber(Supplier<String> clusterId, Security security, ThreadFactory factory) {
        this.clusterId = clusterId;
        this.tls = security.credentials().map(ShuffleClientTls::of).orElse(ShuffleClientTls.NONE);
        this.threads = new ThreadPoolExecutor(0, MAX_THREADS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), factory);
    }

    /**
     * Probes all targets in parallel, without blocking. Calls {@code reply} on any thread within 8 seconds. Does not
     * call it if too many earlier probes still run; the leader then asks again.
     */
    public void probe(ProbeRequest request, Consumer<ProbeResults> reply) {
        List<CompletableFuture<String>> errors;
        try {
            errors = request.getTargetsList().stream()
                    .map(target -> CompletableFuture.supplyAsync(() -> error(target), threads)
                            .completeOnTimeout(
                                    "no answer within " + TIMEOUT_SECONDS + " s", TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .toList();
        } catch (RejectedExecutionException e) {
            return; // A local lack of threads says nothing about the links.
        }
        var unused = CompletableFuture.allOf(errors.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> reply.accept(ProbeResults.newBuilder()
                        .setId(request.getId())
                        .addAllErrors(
                                errors.stream().map(CompletableFuture::join).toList())
                        .build()));
    }

    /** Returns why the target cannot be used, or an empty string if it can. */
    private String error(ProbeTarget target) {
        try {
            if (target.getWorker().isEmpty()) {
                ShuffleConnection.open(target.getAddress(), CONNECT_MILLIS).close();
                return "";
            }
            try (ShuffleConnection connection =
                    ShuffleConnection.open(target.getAddress(), CONNECT_MILLIS, tls, target.getWorker())) {
                connection.request(FetchRequest.newBuilder()
                        .setProbe(true)
                        .setClusterId(clusterId.get())
                        .setHolder(WorkerToken.newBuilder().setWorker(target.getWorker()))
                        .build());
                connection.flush();
                return Outcomes.head(connection.responses().next().getRefusal(), ERROR_LENGTH);
            }
        } catch (UnknownHostException e) {
            return "the name does not resolve";
        } catch (IOException e) {
            String message = e.getMessage();
            return Outcomes.head(message == null || message.isEmpty() ? e.toString() : message, ERROR_LENGTH);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
