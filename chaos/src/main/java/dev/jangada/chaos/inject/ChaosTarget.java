package dev.jangada.chaos.inject;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.system.Poll;
import dev.jangada.chaos.system.Signals;
import dev.jangada.cli.terminal.InterruptHook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster into which a chaos run injects faults. A subclass provides the primitives, such as killing a node or
 * cutting a link. The faults, jobs, schedule, checks and report are the same for every target. Primitives do not wait
 * for the cluster to react, and one thread at a time calls them.
 */
public abstract class ChaosTarget implements AutoCloseable {
    /** A slow node runs for a share of each such period. */
    private static final Duration CPU_PERIOD = Duration.ofMillis(300);

    private final List<String> masters;
    private final List<String> workers;
    private final Set<Feature> features;
    private volatile Optional<String> preemptible = Optional.empty();

    /** The primitives that only some targets have. */
    public enum Feature {
        /** {@link Effect#DISCARD}. */
        DISCARD,
        /** {@link Effect#RESET}. */
        RESET,
        /** {@link Effect#LOSE}. */
        LOSS,
        /** {@link ChaosTarget#addLatency}. */
        LATENCY,
        /** {@link ChaosTarget#limitBandwidth}. */
        BANDWIDTH,
        /** {@link ChaosTarget#fillDisk}. */
        DISKS,
        /** {@link ChaosTarget#changeAddress} and {@link ChaosTarget#unmount}. */
        HOSTS
    }

    /** What happens to the traffic on a link. */
    public enum Effect {
        /** Nothing arrives, as behind a firewall. TCP delivers the data after the link is healed. */
        DROP,
        /** The data is acknowledged but never delivered, so the connection looks open. */
        DISCARD,
        /** Connections are reset. */
        RESET,
        /** 30% of the packets are lost. */
        LOSE
    }

    /** Creates a target with the masters m1, m2, ... and the workers w1, w2, .... */
    protected ChaosTarget(int masters, int workers, Set<Feature> features) {
        this.masters = IntStream.rangeClosed(1, masters).mapToObj(n -> "m" + n).toList();
        this.workers = IntStream.rangeClosed(1, workers).mapToObj(n -> "w" + n).toList();
        this.features = Set.copyOf(features);
    }

    /** Returns the ids of the masters. */
    public final List<String> masters() {
        return masters;
    }

    /** Returns the ids of the workers. */
    public final List<String> workers() {
        return workers;
    }

    /** Returns the ids of the masters and the workers. */
    public final List<String> nodes() {
        return Stream.concat(masters.stream(), workers.stream()).toList();
    }

    /** Returns a short description for the report. */
    public final String description() {
        return masters.size() + " masters and " + workers.size() + " workers " + placement();
    }

    /** Returns how the nodes run, such as {@code in containers}. */
    protected abstract String placement();

    /** Returns the masters' addresses for clients in this process. */
    public abstract String masterAddresses();

    /** Returns a directory for inputs and outputs. It has the same path for this process and all workers. */
    public abstract Path data();

    /** Returns a probe for the cluster's health, as this process sees it. */
    public HealthProbe health() {
        return new HealthProbe(masterAddresses(), masters, workers);
    }

    /** Makes the first worker preemptible, so that it stores each of its outputs. Call it before {@link #start}. */
    public final void makeOneWorkerPreemptible() {
        preemptible = workers.stream().findFirst();
    }

    /** Returns the worker that runs with {@code --preemptible}, if there is one. */
    public final Optional<String> preemptibleWorker() {
        return preemptible;
    }

    /** Starts the cluster and waits until all workers are connected to a leader. */
    public abstract void start() throws IOException;

    /** Stops the cluster. It throws if a part of the cluster cannot be stopped. */
    @Override
    public abstract void close() throws IOException;

    /**
     * Closes this target if the JVM is terminated during a run. A watchdog would only kill its processes, and leave its
     * disks mounted.
     */
    public InterruptHook closeOnInterrupt() {
        return new InterruptHook(() -> {
            try {
                close();
            } catch (IOException | RuntimeException e) {
                System.err.println("cannot stop the whole cluster: " + e);
            }
        });
    }

    /** Returns every variant of every fault that this target supports, always in the same order. */
    public List<Variant> variants() {
        return Stream.concat(new NodeFaults(this).variants().stream(), new NetworkFaults(this).variants().stream())
                .toList();
    }

    /** Returns the kinds of the {@link #variants}. */
    public final Set<FaultKind> kinds() {
        return EnumSet.copyOf(variants().stream().map(Variant::kind).toList());
    }

    /** Returns the fault kinds that this target cannot inject on this machine, each with the reason. */
    public Map<FaultKind, String> unavailable() {
        Map<FaultKind, String> reasons = new EnumMap<>(FaultKind.class);
        for (FaultKind kind : EnumSet.complementOf(EnumSet.copyOf(kinds()))) {
            reasons.put(kind, "supported only for local processes: use jangada chaos run without --test-bed");
        }
        return reasons;
    }

    final boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns the JVM of a node, or empty if it is not running. */
    protected abstract Optional<ProcessHandle> server(String node);

    /** Returns the process ids of the nodes that are running. */
    public final List<Long> pids() {
        return nodes().stream()
                .flatMap(node -> server(node).stream())
                .map(ProcessHandle::pid)
                .toList();
    }

    /** Returns whether a process is a JVM. */
    protected static boolean isJvm(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java");
    }

    private List<ProcessHandle> serverAndDescendants(String node) {
        return server(node).stream()
                .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
                .toList();
    }

    /** Starts a node unless it is running. */
    public abstract void launch(String node) throws IOException;

    /** Kills a node with SIGKILL, if it is running, and waits until it has exited. */
    public abstract void kill(String node) throws IOException;

    /** Sends SIGTERM to a node, and SIGKILL if it has not exited after the grace period. */
    protected void terminate(String node, Duration grace) throws IOException {
        server(node).ifPresent(server -> {
            server.destroy();
            boolean unused = Poll.until(() -> !server.isAlive(), grace);
        });
        kill(node);
    }

    /** Pauses a node with all of its child processes. Returns empty if it is not running or the system refuses. */
    protected Optional<Healing> pause(String node) {
        List<ProcessHandle> processes = serverAndDescendants(node);
        Signals.stop(processes);
        return processes.isEmpty() ? Optional.empty() : Optional.of(() -> Signals.resume(processes));
    }

    /** Lets a node and its child processes run only for a percentage of the time, by pausing and resuming them. */
    protected Healing limitCpu(String node, int percent) {
        Duration running = CPU_PERIOD.multipliedBy(percent).dividedBy(100);
        return Flapping.start(() -> pause(node).orElse(Healing.NONE), CPU_PERIOD.minus(running), running);
    }

    /** Applies an effect to links. A target may ignore the links of {@link Link#CLIENT}. */
    protected abstract Healing disturb(List<Link> links, Effect effect) throws IOException;

    /** Returns whether anything has been sent on the links that have {@link Effect#DROP} now. */
    protected abstract boolean hasDroppedTraffic() throws IOException;

    /** Cuts a node off from all other nodes and from clients. */
    protected abstract Healing unplug(String node) throws IOException;

    /** Adds latency to all links of the given nodes. */
    protected Healing addLatency(List<String> nodes, Duration latency) throws IOException {
        throw new UnsupportedOperationException(description() + " lack " + Feature.LATENCY);
    }

    /** Limits the bandwidth of each of the given nodes, in both directions. */
    protected Healing limitBandwidth(List<String> nodes, int kilobitsPerSecond) throws IOException {
        throw new UnsupportedOperationException(description() + " lack " + Feature.BANDWIDTH);
    }

    /** Returns the nodes whose disk {@link #fillDisk} can fill. */
    protected List<String> nodesWithDisks() {
        return nodes();
    }

    /** Leaves no free space on the disk of a node. */
    protected Healing fillDisk(String node) throws IOException {
        throw new UnsupportedOperationException(description() + " lack " + Feature.DISKS);
    }

    /** Gives the host of a worker another IP address. */
    protected Healing changeAddress(String worker) throws IOException {
        throw new UnsupportedOperationException(description() + " lack " + Feature.HOSTS);
    }

    /** Leaves a worker an empty local directory in place of the shared one. */
    protected Healing unmount(String worker) throws IOException {
        throw new UnsupportedOperationException(description() + " lack " + Feature.HOSTS);
    }

    /** Describes each leaked staging directory, map output or executor process. Call it only while no job is live. */
    public abstract List<String> findLeaks() throws IOException;

    /** Makes each running master write a thread dump to its log. */
    public final void printStacksOfMasters() {
        Signals.printStacks(
                masters.stream().flatMap(master -> server(master).stream()).toList());
    }

    /** Returns a file with the log of all runs of a node so far. It does not exist if the node has never run. */
    public abstract Path log(String node) throws IOException;

    /** Copies the logs of all nodes into a directory. */
    public final void collectLogs(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String node : nodes()) {
            Path log = log(node);
            if (Files.exists(log)) {
                Files.copy(log, directory.resolve(node + ".log"), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
