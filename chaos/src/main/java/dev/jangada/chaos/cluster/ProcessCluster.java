package dev.jangada.chaos.cluster;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.hook.HookAgentJar;
import dev.jangada.chaos.hook.HookFile;
import dev.jangada.chaos.proxy.LinkRule;
import dev.jangada.chaos.proxy.Proxies;
import dev.jangada.chaos.system.Poll;
import dev.jangada.chaos.system.Signals;
import dev.jangada.chaos.system.Watchdog;
import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.cluster.NodeOptions;
import dev.jangada.master.FreePorts;
import dev.jangada.protocol.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A local cluster whose masters and workers are separate processes, each behind a proxy and prepared for hooks.
 * Operations do not wait for the cluster to recover; use {@link #health} for that. Thread-safe, except that two threads
 * must not start the same node. On Linux, the processes end with this JVM, even if it is killed while they are paused.
 *
 * <p>Nodes bind to 127.0.0.2 and advertise 127.0.0.1, where the proxies listen on the same ports. This requires a
 * system on which all of 127.0.0.0/8 is loopback, such as Linux. On other systems, disable the proxies.
 */
public final class ProcessCluster implements AutoCloseable {
    private static final String BIND_HOST = "127.0.0.2";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final String ADVERTISED_HOST = "127.0.0.1";

    /** The environment variable by which the watchdog recognizes the processes of this cluster. */
    private static final String MARK = "CHAOS_CLUSTER";

    private final String id = UUID.randomUUID().toString();
    private final Watchdog watchdog;
    private final LocalCluster cluster;
    private final Path hookDirectory;
    private final boolean isProxied;
    private final Proxies proxies;
    private final Set<String> preemptible = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> shufflePorts = new ConcurrentHashMap<>();
    private final Map<String, UnaryOperator<NodeOptions>> overrides = new ConcurrentHashMap<>();
    private final UnaryOperator<NodeOptions> defaultOptions;

    /**
     * The configuration of a cluster.
     *
     * @param size the numbers of masters, workers and slots
     * @param isProxied whether a proxy is placed in front of each port
     * @param defaultOptions adjusts the launch options of every node
     */
    public record Config(LocalCluster.Size size, boolean isProxied, UnaryOperator<NodeOptions> defaultOptions) {}

    /**
     * Prepares a cluster in an empty directory without starting it.
     *
     * @param progress receives progress messages
     */
    public ProcessCluster(Path directory, Config config, Consumer<String> progress) {
        this.cluster = LocalCluster.openOrCreate(directory, config.size(), true, progress);
        this.isProxied = config.isProxied();
        this.defaultOptions = config.defaultOptions();
        this.hookDirectory = cluster.directory().resolve("hooks");
        this.proxies = new Proxies(new SocketOwners(this::pids));
        try {
            Files.createDirectories(hookDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + hookDirectory, e);
        }
        HookAgentJar.write(agentJar());
        if (isProxied) {
            openProxies();
        }
        cluster.launchWith(this::options);
        this.watchdog = Watchdog.killing(MARK, id);
    }

    private void openProxies() {
        Map<Integer, String> nodes = new TreeMap<>();
        for (MasterNode master : cluster.layout().masters()) {
            for (String address : List.of(master.raft(), master.api(), master.http())) {
                nodes.put(HostPort.parse(address).port(), master.id());
            }
        }
        // Port 0 would not work: a proxy reserves its port only on its own address, and the system could hand out the
        // same port on the nodes' address.
        List<Integer> free =
                new ArrayList<>(FreePorts.find(nodes.size() + workers().size(), cluster.directory()));
        free.removeAll(nodes.keySet());
        for (String worker : workers()) {
            int port = free.removeFirst();
            shufflePorts.put(worker, port);
            nodes.put(port, worker);
        }
        nodes.forEach((port, node) ->
                proxies.add(node, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BIND_HOST));
    }

    private Path agentJar() {
        return hookDirectory.resolve("agent.jar");
    }

    private NodeOptions options(String node) {
        // Off unless the configuration turns it on, because a sandboxed worker cannot write to its hook files.
        NodeOptions options = defaultOptions.apply(NodeOptions.NONE.withVariable("JANGADA_SANDBOX", "none"));
        for (String option : HookAgentJar.options(agentJar(), hooks(node))) {
            options = options.withJvm(option);
        }
        options = options.withVariable(MARK, id);
        if (preemptible.contains(node)) {
            options = options.withVariable("JANGADA_PREEMPTIBLE", "true");
        }
        Integer port = shufflePorts.get(node);
        if (port != null) {
            options = options.withArguments("--listen-host", BIND_HOST, "--listen-port", port.toString())
                    .withArguments("--advertised-host", ADVERTISED_HOST, "--host-id", node);
        } else if (isProxied) {
            options = options.withArguments("--listen-host", BIND_HOST);
        }
        return overrides.getOrDefault(node, UnaryOperator.identity()).apply(options);
    }

    /** Makes a worker store each of its outputs. Call it before the worker starts. */
    public void makePreemptible(String worker) {
        preemptible.add(worker);
    }

    /** Changes a node's launch options, from its next start on. */
    public void overrideOptions(String node, UnaryOperator<NodeOptions> change) {
        overrides.put(node, change);
    }

    /** Restores a node's default launch options, from its next start on. */
    public void resetOptions(String node) {
        overrides.remove(node);
    }

    /** Starts all nodes and waits until all workers are connected to a leader. */
    public void start() {
        cluster.start(START_TIMEOUT);
    }

    /** Enables certificates regardless of {@code JANGADA_SECURITY}. Call it before {@link #start}. */
    public void secure() {
        cluster.secure(true);
    }

    /** Returns the ids of the masters. */
    public List<String> masters() {
        return cluster.layout().masters().stream().map(MasterNode::id).toList();
    }

    /** Returns the ids of the workers. */
    public List<String> workers() {
        return cluster.layout().workers();
    }

    /** Returns the ids of all nodes. */
    public List<String> nodes() {
        return cluster.layout().names();
    }

    /** Returns the addresses of the masters, for clients. */
    public String masterAddresses() {
        return cluster.masters();
    }

    /** Returns the address of one master, for clients. */
    public String masterAddress(String master) {
        return cluster.security().masters(master(master).api());
    }

    /** Returns all addresses of a master. */
    public MasterNode master(String master) {
        return cluster.layout().masters().stream()
                .filter(node -> node.id().equals(master))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no master '" + master + "'"));
    }

    /** Returns the proxies, which control the links between the nodes. */
    public Proxies links() {
        if (!isProxied) {
            throw new IllegalStateException("this cluster has no proxies, so its links cannot be changed");
        }
        return proxies;
    }

    /** Returns the hook file of a node. */
    public HookFile hooks(String node) {
        return new HookFile(hookDirectory.resolve(node));
    }

    /** Returns the cluster's root directory. */
    public Path directory() {
        return cluster.directory();
    }

    /** Returns a node's data directory. */
    public Path home(String node) {
        return cluster.dataDirectory(node);
    }

    /** Returns a node's log file. */
    public Path log(String node) {
        return cluster.log(node);
    }

    /** Returns a node's process id, or empty if it is not running. */
    public Optional<Long> pid(String node) {
        return cluster.pid(node);
    }

    /** Returns the process ids of all running nodes. */
    public Map<String, Long> pids() {
        Map<String, Long> pids = new TreeMap<>();
        nodes().forEach(node -> pid(node).ifPresent(pid -> pids.put(node, pid)));
        return pids;
    }

    /** Kills a node with SIGKILL and waits until it has exited. */
    public void kill(String node) {
        cluster.kill(node);
    }

    /**
     * Returns whether a running node has installed its current hooks. Attaches the agent if the node was started
     * without it.
     *
     * @throws IllegalArgumentException if the node cannot install a hook
     */
    public boolean isArmed(String node) {
        HookFile hooks = hooks(node);
        Optional<Long> pid = pid(node);
        return pid.isPresent()
                && (hooks.isFollowedBy(pid.get()) || HookAgentJar.attach(agentJar(), pid.get()))
                && hooks.isArmed();
    }

    /** Waits until a node has exited. Returns false on timeout. */
    public boolean awaitEnd(String node, Duration timeout) {
        return Poll.until(() -> pid(node).isEmpty(), timeout);
    }

    /** Sends SIGTERM to a node without waiting for it to exit. */
    public void terminate(String node) {
        running(node).destroy();
    }

    /** Starts a node unless it is running. */
    public void launch(String node) {
        cluster.launch(node);
    }

    /** Makes each running master write a thread dump to its log. */
    public void printStacksOfMasters() {
        Signals.printStacks(processes(masters()));
    }

    /** Pauses a node with SIGSTOP. Its child processes keep running. */
    public void pause(String node) {
        Signals.stop(List.of(running(node)));
    }

    /** Resumes a paused node. */
    public void resume(String node) {
        Signals.resume(List.of(running(node)));
    }

    private ProcessHandle running(String node) {
        return processes(List.of(node)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(node + " is not running: start it first"));
    }

    private List<ProcessHandle> processes(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> pid(node).flatMap(ProcessHandle::of).stream())
                .toList();
    }

    /** Cuts a node off from all other nodes, but not from clients. */
    public void isolate(String node) {
        List<String> others = new ArrayList<>(nodes());
        others.remove(node);
        links().between(List.of(node), others, LinkRule.HOLD);
    }

    /** Returns a probe for the cluster's health. */
    public HealthProbe health() {
        return new HealthProbe(masterAddresses(), masters(), workers());
    }

    /** Returns the nodes that are not running. */
    public List<String> dead() {
        Map<String, Long> running = pids();
        return nodes().stream().filter(node -> !running.containsKey(node)).toList();
    }

    /**
     * Describes each file or process that jobs have leaked. Call it only while no job is live.
     *
     * @param outputs the directory that contains the outputs, directly or in its subdirectory {@code out}
     */
    public List<String> findLeaks(Path outputs) throws IOException {
        return new LeakDetector(this).find(outputs);
    }

    /** Heals all links, removes all hooks, resumes paused nodes and restarts dead ones. */
    public void restore() {
        if (isProxied) {
            proxies.heal();
        }
        nodes().forEach(node -> hooks(node).clear());
        Signals.resume(processes(nodes()));
        dead().forEach(this::launch);
    }

    /** Stops all nodes, including paused ones. */
    public void stop() {
        if (isProxied) {
            proxies.heal();
        }
        Signals.resume(processes(nodes()));
        cluster.stop();
    }

    @Override
    public void close() {
        try (watchdog;
                proxies) {
            stop();
        }
    }
}
