package dev.jangada.client.internal.rpc;

import dev.jangada.protocol.v1.ClientGrpc.ClientStub;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One stream of job updates from one master, consumed by one thread. The queue stays small because the leader limits
 * its send rate.
 */
final class JobStream implements AutoCloseable {
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private volatile @Nullable ClientCallStreamObserver<GetJobRequest> call;

    private JobStream() {}

    /** A response or a failure. Exactly one is present. */
    record Event(Optional<JobResponse> response, Optional<CallFailure> failure) {}

    static JobStream open(ClientStub stub, GetJobRequest request) {
        JobStream stream = new JobStream();
        stub.watchJob(request, stream.new Receiver());
        return stream;
    }

    /** Waits for the next event. Returns empty on timeout. */
    Optional<Event> next(Duration timeout) throws InterruptedException {
        return Optional.ofNullable(
                events.poll(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)), TimeUnit.NANOSECONDS));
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
        }

        @Override
        public void onError(Throwable error) {
            events.add(new Event(Optional.empty(), Optional.of(CallFailure.of(error))));
        }

        @Override
        public void onCompleted() {
            events.add(new Event(Optional.empty(), Optional.of(CallFailure.ended())));
        }
    }
}
