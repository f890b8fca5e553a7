package dev.jangada.benchmarks.load;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.worker.session.WorkerCore;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * A set of simulated workers in this process. Each has its own session, and many sessions share a connection.
 * Thread-safe.
 */
final class Fleet implements AutoCloseable {
    private static final int SESSIONS_PER_CONNECTION = 100;
    private static final int HEARTBEAT_MILLIS = 1_000;
    /** The pause that a real worker makes after trying all masters without finding a leader. */
    private static final int ROUND_PAUSE_MILLIS = 50;

    private static final int MESSAGE_BYTES = 128 << 20;

    private final List<Master> masters;
    private final List<SimulatedWorker> workers = new ArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger attached = new AtomicInteger();
    private final AtomicInteger reduces = new AtomicInteger();
    private final LongAdder attempts = new LongAdder();
    private volatile boolean isHolding = true;

    /** The connections to one master. */
    static final class Master {
        private final String address;
        private final List<ManagedChannel> connections = new ArrayList<>();
        private final AtomicInteger sessions = new AtomicInteger();

        private Master(String address, int count) {
            this.address = address;
            for (int i = 0; i < count; i++) {
                connections.add(NettyChannelBuilder.forTarget("dns:///" + address)
                        .usePlaintext()
                        .directExecutor()
                        .disableRetry()
                        .maxInboundMessageSize(MESSAGE_BYTES)
                        .build());
            }
        }

        void open(ClientResponseObserver<WorkerMessage, LeaderMessage> session) {
            int next = Math.floorMod(sessions.getAndIncrement(), connections.size());
            WorkerGrpc.newStub(connections.get(next)).session(session);
        }
    }

    /** Creates the workers, which immediately look for the leader among {@code addresses}. */
    Fleet(List<String> addresses, int size, int slots) {
        int connections = (size + SESSIONS_PER_CONNECTION - 1) / SESSIONS_PER_CONNECTION;
        masters = addresses.stream()
                .map(address -> new Master(address, connections))
                .toList();
        for (int i = 1; i <= size; i++) {
            SimulatedWorker worker = new SimulatedWorker(self(i, slots), this);
            workers.add(worker);
            connectAgain(worker, "");
            int phase = ThreadLocalRandom.current().nextInt(HEARTBEAT_MILLIS);
            var unused = clock.scheduleAtFixedRate(worker::beat, phase, HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static WorkerCore.Identity self(int number, int slots) {
        String id = "sim-" + number;
        WorkerDetails details = WorkerDetails.newBuilder()
                .setAddress(id + ".cluster.example:7100")
                .setMachine(id)
                .setDirectory("/var/lib/jangada/" + id)
                .setSlots(slots)
                .setVersion("simulated")
                .build();
        return new WorkerCore.Identity(
                id, id + "-" + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), details);
    }

    /**
     * Reconnects {@code worker} to the master at {@code hint} immediately, or else to a random master after a pause.
     */
    void connectAgain(SimulatedWorker worker, String hint) {
        if (clock.isShutdown()) {
            return;
        }
        for (Master master : masters) {
            if (master.address.equals(hint)) {
                clock.execute(() -> worker.connect(master));
                return;
            }
        }
        Master any = masters.get(ThreadLocalRandom.current().nextInt(masters.size()));
        long pause = ThreadLocalRandom.current().nextLong(ROUND_PAUSE_MILLIS);
        var unused = clock.schedule(() -> worker.connect(any), pause, TimeUnit.MILLISECONDS);
    }

    void attached(boolean isNow) {
        attached.addAndGet(isNow ? 1 : -1);
    }

    /** Returns the number of workers that are attached to a leader. */
    int attached() {
        return attached.get();
    }

    void started(AttemptRef attempt) {
        attempts.increment();
        if (attempt.getStage() == TaskStage.REDUCE) {
            reduces.incrementAndGet();
        }
    }

    /** Returns the number of attempts that have been assigned. */
    long attempts() {
        return attempts.sum();
    }

    /** Returns the number of assigned reduce attempts. They keep running until {@link #finishReduces}. */
    int reduces() {
        return reduces.get();
    }

    boolean holdsReduces() {
        return isHolding;
    }

    void finishReduces() {
        isHolding = false;
        workers.forEach(SimulatedWorker::finishHeld);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        workers.forEach(SimulatedWorker::leave);
        masters.forEach(master -> master.connections.forEach(ManagedChannel::shutdownNow));
    }
}
