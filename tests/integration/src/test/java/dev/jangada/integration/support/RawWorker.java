package dev.jangada.integration.support;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.testsupport.Timeouts;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A fake worker that sends arbitrary messages to a master. It renews its lease until it is closed. Used by one thread.
 */
public final class RawWorker implements AutoCloseable {

    private final ManagedChannel channel;
    private final BlockingQueue<LeaderMessage> heard = new LinkedBlockingQueue<>();
    private final BlockingQueue<Assignment> work = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor();
    private Optional<Stream> stream = Optional.empty();

    /** Connects without sending a message. */
    public RawWorker(String master) {
        channel = NettyChannelBuilder.forTarget(master).usePlaintext().build();
        var unused = heart.scheduleAtFixedRate(() -> report(Report.getDefaultInstance()), 1, 1, TimeUnit.SECONDS);
    }

    /** One stream, until the master ends it. */
    private final class Stream implements StreamObserver<LeaderMessage> {
        private final StreamObserver<WorkerMessage> call =
                WorkerGrpc.newStub(channel).session(this);
        private volatile boolean isOver;

        @Override
        public void onNext(LeaderMessage message) {
            heard.add(message);
            work.addAll(message.getDirective().getAssignList());
        }

        @Override
        public void onError(Throwable cause) {
            isOver = true;
        }

        @Override
        public void onCompleted() {
            isOver = true;
        }

        void send(WorkerMessage message) {
            if (!isOver) {
                call.onNext(message);
            }
        }
    }

    /** Opens a stream and sends Hello, without waiting for the answer. */
    public synchronized void hello(Hello hello) {
        heard.clear();
        Stream opened = new Stream();
        opened.send(WorkerMessage.newBuilder().setHello(hello).build());
        stream = Optional.of(opened);
    }

    /** Sends Hello and waits for Welcome. */
    public Welcome join(Hello hello) throws InterruptedException {
        hello(hello);
        return await(message -> message.hasWelcome() ? Optional.of(message.getWelcome()) : Optional.empty());
    }

    /** Sends a report on the current stream. */
    public synchronized void report(Report report) {
        stream.ifPresent(
                open -> open.send(WorkerMessage.newBuilder().setReport(report).build()));
    }

    /** Extracts the expected response from a message, or returns empty for any other message. */
    @FunctionalInterface
    public interface Wanted<T> {
        Optional<T> in(LeaderMessage message);
    }

    /** Returns the first matching message, and drops the messages before it. */
    public <T> T await(Wanted<T> wanted) throws InterruptedException {
        while (true) {
            LeaderMessage message = heard.poll(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS);
            if (message == null) {
                throw new AssertionError("the master did not say what was waited for");
            }
            Optional<T> found = wanted.in(message);
            if (found.isPresent()) {
                return found.get();
            }
        }
    }

    /** Waits for a refusal from the master and returns it. */
    public ErrorDetail awaitRefusal() throws InterruptedException {
        return await(message -> message.hasRefused() ? Optional.of(message.getRefused()) : Optional.empty());
    }

    /** Waits for the next assignment and returns it. */
    public Assignment next() throws InterruptedException {
        Assignment assignment = work.poll(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS);
        if (assignment == null) {
            throw new AssertionError("the master assigned nothing");
        }
        return assignment;
    }

    @Override
    public void close() {
        heart.shutdownNow();
        channel.shutdownNow();
    }
}
