package dev.jangada.benchmarks.load;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Security;
import dev.jangada.worker.session.WorkerCore;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientResponseObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A set of simulated workers in this process. Each has its own session, and many sessions share a connection unless
 * the workers have certificates.
 * Thread-safe.
 */
final class Fleet implements AutoCloseable {
    private static final int SESSIONS_PER_CONNECTION = 100;
    /** A master accepts 1,024 connections from one address, so the workers use several loopback addresses. */
    private static final int WORKERS_PER_ADDRESS = 500;

    private static final int HEARTBEAT_MILLIS = 1_000;
    /** The pause that a real worker makes after trying all masters without finding a leader. */
    private static final int ROUND_PAUSE_MILLIS = 50;

    private static final int MESSAGE_BYTES = 128 << 20;

    private final List<Master> masters;
    private final List<SimulatedWorker> workers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger attached = new AtomicInteger();
    private final AtomicInteger reduces = new AtomicInteger();
    private volatile boolean isHolding = true;

    private final Planner planner;

    /** Produces the plan of a job. */
    @FunctionalInterface
    interface Planner {
        RealPlanner.Result plan(JobDescription job, Assignment assignment);
    }

    /** The connections to one master. */
    static final class Master {
        private final String address;
        private final Map<Integer, ManagedChannel> connections = new ConcurrentHashMap<>();

        private Master(String address) {
            this.address = address;
        }

        void open(int worker, Security security, ClientResponseObserver<WorkerMessage, LeaderMessage> session) {
            ManagedChannel connection = connections.computeIfAbsent(
                    security.credentials().isPresent() ? worker : worker / SESSIONS_PER_CONNECTION,
                    absent -> Transport.open(
                            NettyChannelBuilder.forTarget(HostPort.target(address))
                                    .directExecutor()
                                    .disableRetry()
                                    .localSocketPicker(sourceOf(worker))
                                    .maxInboundMessageSize(MESSAGE_BYTES),
                            security));
            WorkerGrpc.newStub(connection).session(session);
        }
    }

    private static NettyChannelBuilder.LocalSocketPicker sourceOf(int worker) {
        return new NettyChannelBuilder.LocalSocketPicker() {
            @Override
            public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                byte[] address = {127, 0, 0, (byte) (1 + worker / WORKERS_PER_ADDRESS)};
                try {
                    return new InetSocketAddress(InetAddress.getByAddress(address), 0);
                } catch (UnknownHostException e) {
                    throw new AssertionError("four bytes are a valid address", e);
                }
            }
        };
    }

    /** Creates a fleet without workers. */
    Fleet(String addresses, Planner planner) {
        this.masters = MasterAddresses.parse(addresses).addresses().stream()
                .map(address -> new Master(address.toString()))
                .toList();
        this.planner = planner;
    }

    Planner planner() {
        return planner;
    }

    /** Adds workers, which immediately look for the leader. {@code security} receives the id of each. */
    void add(int count, int slots, Function<String, Security> security) {
        for (int i = 0; i < count; i++) {
            WorkerCore.Identity self = self(workers.size() + 1, slots);
            SimulatedWorker worker = new SimulatedWorker(workers.size(), self, security.apply(self.worker()), this);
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
                .setHostId(id)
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
        if (attempt.getStage() == TaskStage.REDUCE) {
            reduces.incrementAndGet();
        }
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
        masters.forEach(master -> master.connections.values().forEach(ManagedChannel::shutdownNow));
    }
}
