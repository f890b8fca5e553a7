package dev.jangada.worker.shuffle;

import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.Reachability;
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
 * answer and must belong to the expected worker. A target that names no worker only has to accept a connection.
 * Thread-safe.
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

    /** The result for one target. The error is empty if the target can be used. */
    private record Result(String error, boolean isRefused) {
        static Result of(String error) {
            return new Result(Outcomes.head(error, ERROR_LENGTH), false);
        }
    }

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
        Result late = Result.of("no answer within " + TIMEOUT_SECONDS + " s");
        List<CompletableFuture<Result>> results;
        try {
            results = request.getTargetsList().stream()
                    .map(target -> CompletableFuture.supplyAsync(() -> probe(target), threads)
                            .completeOnTimeout(late, TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .toList();
        } catch (RejectedExecutionException e) {
            return; // A local lack of threads says nothing about the links.
        }
        var unused = CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    ProbeResults.Builder all = ProbeResults.newBuilder().setId(request.getId());
                    for (int i = 0; i < results.size(); i++) {
                        Result result = results.get(i).join();
                        all.addErrors(result.error());
                        if (result.isRefused()) {
                            all.addRefused(i);
                        }
                    }
                    reply.accept(all.build());
                });
    }

    private Result probe(ProbeTarget target) {
        try {
            if (target.getWorker().isEmpty()) {
                ShuffleConnection.open(target.getAddress(), CONNECT_MILLIS).close();
                return Result.of("");
            }
            try (ShuffleConnection connection =
                    ShuffleConnection.open(target.getAddress(), CONNECT_MILLIS, tls, target.getWorker())) {
                connection.request(FetchRequest.newBuilder()
                        .setProbe(true)
                        .setClusterId(clusterId.get())
                        .setHolder(WorkerToken.newBuilder().setWorker(target.getWorker()))
                        .build());
                connection.flush();
                return Result.of(connection.responses().next().getRefusal());
            }
        } catch (UnknownHostException e) {
            return Result.of("the name does not resolve");
        } catch (IOException e) {
            String message = e.getMessage();
            return new Result(
                    Outcomes.head(message == null || message.isEmpty() ? e.toString() : message, ERROR_LENGTH),
                    PortCheck.classify(e) == Reachability.CONNECTION_REFUSED);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
