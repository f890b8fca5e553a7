package dev.jangada.chaos.testbed;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.inject.MultiHostTarget;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.system.CommandResult;
import dev.jangada.cli.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A cluster on a {@link TestBed}, set up as users do: with certificates, and with the sandbox where it works. Each of
 * the nodes m1, m2, ... and w1, w2, ... has a host of its name, and one more host is for clients. This JVM can reach
 * every host that is not unplugged. Thread-safe, except that two threads must not launch the same node.
 */
public final class TestBedCluster extends MultiHostTarget {
    /** The name of the host for clients. Its {@link #CREDENTIALS} are an operator's profile. */
    public static final String CLIENT = "client";

    /** The optional primitives that the test bed has. */
    public static final Set<Feature> FEATURES = Set.of(Feature.BANDWIDTH, Feature.DISKS, Feature.HOSTS);

    private final Path logs;
    private final LocalCluster.Size size;
    private final TestBed bed;
    private final Map<String, Process> processes = new ConcurrentHashMap<>();
    private final Map<String, String> masterVariables = new ConcurrentHashMap<>();

    private TestBedCluster(Path directory, LocalCluster.Size size) throws IOException {
        super(directory, size.masters(), size.workers(), FEATURES);
        this.logs = directory.resolve("logs");
        this.size = size;
        List<String> hosts = Stream.concat(nodes().stream(), Stream.of(CLIENT)).toList();
        this.bed = TestBed.create(directory, directory.resolve("data"), hosts);
    }

    /**
     * Creates the hosts and gives them their certificates. No node runs yet.
     *
     * @param directory a new or empty directory; its subdirectory {@code data} is the shared one
     * @throws IOException if the test bed cannot be set up; see {@link TestBed#unavailableReason}
     */
    public static TestBedCluster create(Path directory, LocalCluster.Size size) throws IOException {
        TestBedCluster cluster = new TestBedCluster(directory.toAbsolutePath(), size);
        try {
            Files.createDirectories(cluster.logs);
            cluster.issueCertificates();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void issueCertificates() throws IOException {
        createAuthority("test-bed");
        for (String node : nodes()) {
            install(certify(node), host(node));
        }
        install(Path.of(masterAddresses()), host(CLIENT));
    }

    /** Read-only, because a worker reports its sandbox as weak if it can write to its own key. */
    private static void install(Path credentials, Host host) throws IOException {
        host.shell("mkdir -p " + CREDENTIALS + " && mount -t tmpfs -o mode=700 keys " + CREDENTIALS);
        try (Stream<Path> files = Files.list(credentials)) {
            for (Path file : files.toList()) {
                Files.copy(file, host.file(CREDENTIALS + "/" + file.getFileName()));
            }
        }
        host.shell("mount -o remount,ro " + CREDENTIALS);
    }

    @Override
    protected String placement() {
        return "on hosts of the test bed";
    }

    @Override
    protected String hostName(String node) {
        return host(node).domainName();
    }

    /** Sets an environment variable for the masters that are launched from now on. */
    public void setMasterVariable(String name, String value) {
        masterVariables.put(name, value);
    }

    @Override
    public void launch(String node) throws IOException {
        if (isRunning(node)) {
            return;
        }
        // Linux may divide the processors among sessions, and each executor has its own. In one session, all masters
        // and
        // workers together would get the share of one executor.
        List<String> command = new ArrayList<>(List.of("setsid", "env"));
        environment(node).forEach((name, value) -> command.add(name + "=" + value));
        if (masters().contains(node)) {
            command.add("JANGADA_WAREHOUSE=" + data().resolve("home"));
            masterVariables.forEach((name, value) -> command.add(name + "=" + value));
        } else {
            command.add("JANGADA_EXECUTOR=" + size.executor());
            if (size.slots() > 0) {
                command.add("JANGADA_SLOTS=" + size.slots());
            }
        }
        command.add("jangada");
        command.addAll(arguments(node));
        processes.put(node, host(node).start(log(node), command));
    }

    @Override
    public boolean isRunning(String node) {
        Process process = processes.get(node);
        return process != null && process.isAlive();
    }

    @Override
    protected Optional<ProcessHandle> server(String node) {
        return host(node).processes().stream().filter(TestBedCluster::isJvm).findFirst();
    }

    @Override
    protected List<ProcessHandle> orphans(String node) {
        return host(node).orphans();
    }

    /** Kills all processes on the node's host. */
    @Override
    public void kill(String node) throws IOException {
        host(node).kill();
    }

    @Override
    protected Healing disturb(List<Link> links, Effect effect) throws IOException {
        if (effect != Effect.DROP) {
            throw new UnsupportedOperationException("the test bed can only drop packets");
        }
        for (Link link : links) {
            bed.cutOneWay(link.from(), link.to());
        }
        return bed::heal;
    }

    @Override
    protected boolean hasDroppedTraffic() throws IOException {
        return bed.hasDropped();
    }

    @Override
    protected Healing unplug(String node) throws IOException {
        bed.unplug(node);
        return bed::heal;
    }

    @Override
    protected Healing limitBandwidth(List<String> nodes, int kilobitsPerSecond) throws IOException {
        for (String node : nodes) {
            bed.slowLink(node, kilobitsPerSecond);
        }
        return bed::heal;
    }

    @Override
    protected Healing fillDisk(String node) throws IOException {
        host(node).fillDisk();
        return host(node)::freeDisk;
    }

    /** The new address is in the same subnet, and no host name resolves to it. */
    @Override
    protected Healing changeAddress(String worker) throws IOException {
        String first = host(worker).address();
        int dot = first.lastIndexOf('.') + 1;
        String other = first.substring(0, dot) + (254 - Integer.parseInt(first.substring(dot)));
        String change = "ip address delete %s/24 dev eth0 && ip address add %s/24 dev eth0";
        host(worker).shell(change.formatted(first, other));
        return () -> host(worker).shell(change.formatted(other, first));
    }

    @Override
    protected Healing unmount(String worker) throws IOException {
        host(worker).shell("mount -t tmpfs local '" + data() + "'");
        return () -> host(worker).shell("umount -l '" + data() + "'");
    }

    /** Runs the {@code jangada} command as an operator on the client's host, in its private {@code /tmp}. */
    public CommandResult jangada(String... arguments) throws IOException {
        Stream<String> command = Stream.of("env", "--chdir=/tmp", "JANGADA_MASTERS=" + CREDENTIALS, "jangada");
        return host(CLIENT).run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    /** The test bed, for faults of the network. */
    public TestBed bed() {
        return bed;
    }

    /** The host of a node, or {@link #CLIENT}. */
    public Host host(String name) {
        return bed.host(name);
    }

    /** The shared directory, for inputs and outputs. */
    @Override
    public Path data() {
        return bed.shared();
    }

    @Override
    protected Path disk(String node) {
        return host(node).file(DISK);
    }

    /** The log of all runs of a node. It outlives the cluster. */
    @Override
    public Path log(String node) {
        return logs.resolve(node + ".log");
    }

    /** Kills all nodes and discards their files. */
    @Override
    public void close() throws IOException {
        bed.close();
    }
}
