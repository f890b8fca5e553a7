package dev.jangada.client.internal.rpc;

import io.grpc.Context;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The gRPC calls that ask one master for one result. They have no gRPC deadline, because that would also expire while
 * this process is paused. Thread-safe.
 */
final class PendingCall<T> implements AutoCloseable {
    private final Context.CancellableContext context = Context.ROOT.withCancellation();
    private final CompletableFuture<T> result;

    /** Starts the calls. Calls that their callbacks start are cancelled with them. */
    PendingCall(Supplier<CompletableFuture<T>> start) {
        Context previous = context.attach();
        try {
            result = start.get();
        } finally {
            context.detach(previous);
        }
    }

    /** Waits for at most this time, and returns whether the calls have succeeded or failed. */
    boolean awaitEnd(long nanos) throws InterruptedException {
        try {
            var unused = result.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The caller reads the outcome with answer and error.
        }
        return result.isDone();
    }

    Optional<T> answer() {
        return result.isDone() && !result.isCompletedExceptionally() ? Optional.of(result.join()) : Optional.empty();
    }

    Optional<Throwable> error() {
        return Optional.ofNullable(result.handle((answer, error) -> error).getNow(null));
    }

    /** Cancels the calls. */
    @Override
    public void close() {
        context.close();
    }
}
