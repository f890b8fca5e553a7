package dev.jangada.master.ratis;

import static org.awaitility.Awaitility.await;

import dev.jangada.api.Resources;
import dev.jangada.core.LogFormat;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.master.FreePorts;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.StateDigest;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.security.Security;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A group of real replicas in this process, on local ports, each with its own subdirectory. */
public final class TestGroup implements AutoCloseable {
    /** No election timeout expires during a test. */
    public static final RaftTuning PATIENT = RaftTuning.cluster().scaled(1_000);

    private static final String LOOPBACK = "127.0.0.1";

    public final String clusterId;
    public final List<MasterAddress> masters;
    public final FatalRecorder fatal = new FatalRecorder();
    private final Path base;
    private final RaftTuning tuning;
    private final Map<String, RatisNode> nodes = new ConcurrentSkipListMap<>();
    private final Map<String, LeadershipLog> leaderships = new ConcurrentSkipListMap<>();
    private volatile @Nullable BiFunction<String, String, Reachability> probes;
    private boolean isLedByFirst;

    public TestGroup(Path base, int size, RaftTuning tuning) {
        this(base, LOOPBACK, size, tuning);
    }

    /** A group whose masters listen on the loopback address and are known to each other at {@code host}. */
    private TestGroup(Path base, String host, int size, RaftTuning tuning) {
        this.base = base;
        this.tuning = tuning;
        this.masters = addresses(host, size, base);
        this.clusterId = RatisConfiguration.clusterId("test", masters);
    }

    /** Forwards the calls that masters make to {@link Relays#HOST} to the same port of the loopback address. */
    public interface Proxy {
        /** Starts to forward a master's port. */
        void open(String master, int port) throws IOException;
    }

    /** Starts a new group of masters m1, m2 and so on. */
    public static TestGroup started(Path base, int size, RaftTuning tuning) throws MasterStartException {
        return new TestGroup(base, size, tuning).startAll();
    }

    /** Starts a new group of masters that reach each other through proxies. */
    public static TestGroup behind(Proxy relays, Path base, int size, RaftTuning tuning)
            throws MasterStartException, IOException {
        return unstartedBehind(relays, base, size, tuning).startAll();
    }

    /** Opens the proxies of a new group. */
    public static TestGroup unstartedBehind(Proxy relays, Path base, int size, RaftTuning tuning) throws IOException {
        TestGroup group = new TestGroup(base, Relays.HOST, size, tuning);
        for (MasterAddress master : group.masters) {
            relays.open(master.id(), HostPort.parse(master.raftAddress()).port());
        }
        return group;
    }

    /** Starts all masters. Only m1 has the short timeout of a first election, so no vote is split. */
    public TestGroup startLedByFirst() throws MasterStartException {
        isLedByFirst = true;
        for (int number = masters.size(); number > 0; number--) {
            start("m" + number, StartMode.BOOTSTRAP);
        }
        return this;
    }

    private RaftTuning tuning(String id) {
        if (!isLedByFirst || id.equals("m1")) {
            return tuning;
        }
        return new RaftTuning(
                tuning.electionTimeoutMin(),
                tuning.electionTimeoutMax(),
                tuning.electionTimeoutMin(),
                tuning.electionTimeoutMax(),
                tuning.waitAfterStepDown(),
                tuning.scale(),
                tuning.segmentBytes(),
                tuning.preallocatedBytes(),
                tuning.snapshotEntries(),
                tuning.retainedSnapshots(),
                tuning.retainedEntries(),
                tuning.snapshotAtStop(),
                tuning.reconnects(),
                tuning.freeSpaceMinBytes());
    }

    /** Replaces the probes of ports. {@code results} takes the ids of the master that probes and of its target. */
    public void probeWith(BiFunction<String, String, Reachability> results) {
        probes = results;
    }

    private CompletableFuture<Reachability> probe(String id, String address) {
        BiFunction<String, String, Reachability> results = probes;
        if (results == null) {
            return PortCheck.connect(address);
        }
        MasterAddress target = masters.stream()
                .filter(master -> master.raftAddress().equals(address))
                .findFirst()
                .orElseThrow();
        return CompletableFuture.completedFuture(results.apply(id, target.id()));
    }

    private TestGroup startAll() throws MasterStartException {
        for (MasterAddress master : masters) {
            start(master.id(), StartMode.BOOTSTRAP);
        }
        return this;
    }

    private static List<MasterAddress> addresses(String host, int size, Path base) {
        List<Integer> ports = FreePorts.find(size, base);
        return IntStream.rangeClosed(1, size)
                .mapToObj(i -> new MasterAddress(
                        "m" + i, host + ":" + ports.get(i - 1), "127.0.0.1:" + (1000 + i), "127.0.0.1:80" + i))
                .toList();
    }

    public MasterAddress address(String id) {
        return masters.stream()
                .filter(master -> master.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    public Path directory(String id) {
        return base.resolve(id);
    }

    public RatisConfiguration configuration(String id, StartMode mode) {
        return configuration(id, mode, mode == StartMode.BOOTSTRAP ? masters : List.of());
    }

    private RatisConfiguration configuration(String id, StartMode mode, List<MasterAddress> founders) {
        return new RatisConfiguration(
                clusterId,
                address(id),
                founders,
                directory(id),
                mode,
                LOOPBACK,
                tuning(id),
                fatal,
                LogFormat.latest(),
                Security.NONE,
                new RefusalCounter());
    }

    public RatisNode start(String id, StartMode mode) throws MasterStartException {
        return start(id, mode, mode == StartMode.BOOTSTRAP ? masters : List.of());
    }

    public RatisNode start(String id, StartMode mode, List<MasterAddress> founders) throws MasterStartException {
        RatisNode node = RatisNode.start(
                configuration(id, mode, founders), (self, addresses) -> List.of(), address -> probe(id, address));
        LeadershipLog log = new LeadershipLog();
        node.listen(log);
        nodes.put(id, node);
        leaderships.put(id, log);
        return node;
    }

    void stop(String id) {
        RatisNode node = nodes.remove(id);
        if (node != null) {
            node.close();
        }
    }

    public RatisNode node(String id) {
        RatisNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalStateException(id + " does not run");
        }
        return node;
    }

    /** Returns the running masters by their ids. */
    public Map<String, RatisNode> running() {
        return new TreeMap<>(nodes);
    }

    public LeadershipLog log(String id) {
        LeadershipLog log = leaderships.get(id);
        if (log == null) {
            throw new IllegalStateException(id + " never ran");
        }
        return log;
    }

    public List<String> followers() {
        RatisNode leader = leader();
        return nodes.keySet().stream().filter(id -> node(id) != leader).toList();
    }

    /** Waits for a leader that is ready. */
    public RatisNode leader() {
        return leader(Timeouts.SHORT);
    }

    /** Waits at most {@code timeout} for a leader that is ready. */
    public RatisNode leader(Duration timeout) {
        return await().atMost(timeout)
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () -> nodes.values().stream()
                                .filter(node -> node.leadership().leaderReady())
                                .findFirst(),
                        java.util.Optional::isPresent)
                .orElseThrow();
    }

    /** Registers a worker through the leader and waits. */
    public AppliedBatch register(String worker) throws Exception {
        return propose(registration(worker));
    }

    AppliedBatch propose(Command command) throws Exception {
        RatisNode leader = leader();
        return leader.propose(leader.leadership().term(), LogEntryCodec.batch(List.of(command)))
                .get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Registers workers, many at a time, and waits. */
    public void registerMany(String prefix, int count) throws Exception {
        RatisNode leader = leader();
        long term = leader.leadership().term();
        List<CompletableFuture<AppliedBatch>> futures = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            futures.add(leader.propose(term, LogEntryCodec.batch(List.of(registration(prefix + i)))));
        }
        for (CompletableFuture<AppliedBatch> future : futures) {
            future.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    public static Command registration(String worker) {
        return new Command.RegisterWorker(
                new WorkerId(worker),
                "incarnation",
                new WorkerProfile("127.0.0.1:1", "machine", "/tmp", 1, "1", false, Resources.NONE),
                0,
                List.of());
    }

    /** Waits until every replica has applied the leader's entries and has the same state hash. */
    public void awaitEqualStates() {
        await().atMost(Timeouts.SHORT).until(() -> {
            StateDigest expected = leader().stateDigest();
            return nodes.values().stream().allMatch(node -> node.stateDigest().equals(expected));
        });
    }

    /** Stops a master without transferring leadership. */
    public void crash(String id) {
        RatisNode node = nodes.remove(id);
        if (node != null) {
            node.abandon();
        }
    }

    @Override
    public void close() {
        List<CompletableFuture<Void>> stops = new ArrayList<>();
        for (RatisNode node : nodes.values()) {
            stops.add(CompletableFuture.runAsync(node::abandon, task -> new Thread(task, "stop").start()));
        }
        stops.forEach(CompletableFuture::join);
        nodes.clear();
    }
}
