package dev.jangada.client.internal.rpc;

import dev.jangada.protocol.v1.ClientGrpc.ClientStub;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One stream of job updates from one master, consumed by one thread. The queue stays small because the leader limits
 * its send rate.
 */
final class JobStream implements AutoCloseable {
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<JobStream> opened = new CompletableFuture<>();
    private volatile @Nullable ClientCallStreamObserver<GetJobRequest> call;

    private JobStream() {}

    /** A response or a failure. Exactly one is present. */
    record Event(Optional<JobResponse> response, Optional<CallFailure> failure) {}

    /** Opens a stream. The future completes with its first response, which {@link #next} then returns. */
    static CompletableFuture<JobStream> open(ClientStub stub, GetJobRequest request) {
        JobStream stream = new JobStream();
        stub.watchJob(request, stream.new Receiver());
        return stream.opened;
    }

    /** Waits for the next event. Returns empty on timeout. */
    Optional<Event> next(RunningClock clock, Duration timeout) throws InterruptedException {
        AtomicReference<@Nullable Event> event = new AtomicReference<>();
        clock.await(timeout, nanos -> {
            event.set(events.poll(nanos, TimeUnit.NANOSECONDS));
            return event.get() != null;
        });
        return Optional.ofNullable(event.get());
    }

    @Override
    public void close() {
        ClientCallStreamObserver<GetJobRequest> open = call;
        if (open != null) {
            open.cancel("no longer watched", null);
        }
    }

    private final class Receiver implements ClientResponseObserver<GetJobRequest, JobResponse> {
        @Override
        public void beforeStart(ClientCallStreamObserver<GetJobRequest> started) {
            call = started;
        }

        @Override
        public void onNext(JobResponse response) {
            events.add(new Event(Optional.of(response), Optional.empty()));
            opened.complete(JobStream.this);
        }

        @Override
        public void onError(Throwable error) {
            events.add(new Event(Optional.empty(), Optional.of(CallFailure.of(error))));
            opened.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            events.add(new Event(Optional.empty(), Optional.of(CallFailure.ended())));
            opened.completeExceptionally(new IllegalStateException("the master sent no response"));
        }
    }
}
