package dev.jangada.chaos.testbed;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster on a {@link TestBed}, set up as users do: with certificates, and with the sandbox where it works. Each of
 * the nodes m1, m2, ... and w1, w2, ... has a host of its name, and one more host is for clients. Thread-safe, except that
 * two threads must not launch the same node.
 */
public final class TestBedCluster implements AutoCloseable {
    /** The name of the host for clients. */
    public static final String CLIENT = "client";

    /** The port on which masters call each other. */
    public static final int RAFT_PORT = 7101;

    /** The port on which clients and workers call masters. */
    public static final int API_PORT = 7102;

    /** The port of a master's console. */
    public static final int HTTP_PORT = 7103;

    /** The port on which workers call each other. */
    public static final int DATA_PORT = 7200;

    /** The directory on each host that holds its certificate and key. On the client's host it is an operator's profile. */
    public static final String CREDENTIALS = "/etc/jangada";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final LocalCluster.Size size;
    private final List<String> masters;
    private final List<String> workers;
    private final TestBed bed;
    private final CertificateAuthority authority;
    private final Map<String, Process> processes = new ConcurrentHashMap<>();

    private TestBedCluster(Path directory, LocalCluster.Size size) throws IOException {
        this.directory = directory;
        this.size = size;
        this.masters = names("m", size.masters());
        this.workers = names("w", size.workers());
        this.authority = new CertificateAuthority(directory.resolve("security"));
        List<String> hosts = Stream.concat(nodes().stream(), Stream.of(CLIENT)).toList();
        this.bed = TestBed.create(directory, directory.resolve("data"), hosts);
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(n -> prefix + n).toList();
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
            Files.createDirectories(cluster.logs());
            cluster.issueCertificates();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void issueCertificates() throws IOException {
        authority.create("test-bed");
        for (String node : nodes()) {
            String kind = masters.contains(node) ? "master" : "worker";
            List<String> names = List.of(node, host(node).domainName());
            Path files = authority.place(kind, node);
            install(authority.issue(kind + "/" + node, names, CertificateAuthority.VALIDITY, files), host(node));
        }
        install(profile("operator", "operate"), host(CLIENT));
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

    /**
     * Issues a certificate to a user. Returns the profile, which clients in this JVM use as the address of the masters.
     *
     * @param role {@code view}, {@code submit} or {@code operate}
     */
    public Path profile(String user, String role) throws IOException {
        Path profile = authority.issue(
                "user/" + user + "/" + role, List.of(), CertificateAuthority.VALIDITY, authority.place("user", user));
        Files.writeString(profile.resolve(MasterAddresses.FILE), apiAddresses() + "\n");
        return profile;
    }

    /**
     * Launches the nodes that do not run, and waits until a leader has all workers.
     *
     * @throws IOException if a node ends, or the cluster is not healthy within three minutes
     */
    public void start() throws IOException {
        for (String node : nodes()) {
            launch(node);
        }
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        for (List<String> missing = health().problems();
                !missing.isEmpty();
                missing = health().awaitHealthy(Duration.ofSeconds(2))) {
            for (String node : nodes()) {
                if (!isRunning(node)) {
                    throw new IOException(node + " has ended; its log says: " + Files.readString(log(node)));
                }
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("the cluster did not start: " + missing + "; see the logs in " + logs());
            }
        }
    }

    /**
     * Starts a node unless it is running, and does not wait for it.
     *
     * @param options further options of its {@code jangada} command
     */
    public void launch(String node, String... options) throws IOException {
        if (isRunning(node)) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(masters.contains(node) ? masterCommand() : workerCommand());
        command.addAll(List.of("--id", node, "--directory", home(node), "--security", CREDENTIALS));
        command.addAll(List.of(options));
        processes.put(node, host(node).start(log(node), command));
    }

    /** Settings are variables, so that options can override them. On an existing cluster, bootstrap does nothing. */
    private List<String> masterCommand() {
        String group = masters.stream()
                .map(id ->
                        "%s=%s:%d/%2$s:%d/%2$s:%d".formatted(id, host(id).domainName(), RAFT_PORT, API_PORT, HTTP_PORT))
                .collect(Collectors.joining(","));
        return List.of(
                "JANGADA_GROUP=" + group, "JANGADA_HOME=" + data().resolve("home"), "jangada", "master", "--bootstrap");
    }

    private List<String> workerCommand() {
        List<String> command = new ArrayList<>();
        command.add("JANGADA_MASTERS=" + apiAddresses());
        command.add("JANGADA_EXECUTOR=" + size.executor());
        if (size.slots() > 0) {
            command.add("JANGADA_SLOTS=" + size.slots());
        }
        command.addAll(List.of("jangada", "worker"));
        return command;
    }

    private String apiAddresses() {
        return masters.stream()
                .map(id -> host(id).domainName() + ":" + API_PORT)
                .collect(Collectors.joining(","));
    }

    /** Whether a node was launched and has not ended. */
    public boolean isRunning(String node) {
        Process process = processes.get(node);
        return process != null && process.isAlive();
    }

    /** Runs the {@code jangada} command as an operator on the client's host, in its private {@code /tmp}. */
    public CommandResult jangada(String... arguments) throws IOException {
        Stream<String> command = Stream.of("env", "--chdir=/tmp", "JANGADA_MASTERS=" + CREDENTIALS, "jangada");
        return host(CLIENT).run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    /**
     * Returns the operator's profile, for {@code Jangada.connect} in this JVM. This JVM can reach every host that is
     * not unplugged.
     */
    public String masterAddresses() {
        return authority.place("user", "operator").toString();
    }

    /** The health of the cluster as this JVM sees it. */
    public HealthProbe health() {
        return new HealthProbe(masterAddresses(), masters, workers);
    }

    /** The test bed, for faults of the network. */
    public TestBed bed() {
        return bed;
    }

    /** The host of a node, or {@link #CLIENT}. */
    public Host host(String name) {
        return bed.host(name);
    }

    /** The ids of the masters. */
    public List<String> masters() {
        return masters;
    }

    /** The ids of the workers. */
    public List<String> workers() {
        return workers;
    }

    /** The ids of the masters and the workers. */
    public List<String> nodes() {
        return Stream.concat(masters.stream(), workers.stream()).toList();
    }

    /** The shared directory, for inputs and outputs. */
    public Path data() {
        return bed.shared();
    }

    /** The directory of a node, as a path on its host. */
    public String home(String node) {
        return Host.DISK + "/" + node;
    }

    /** The directory of the logs, which outlives the cluster. */
    public Path logs() {
        return directory.resolve("logs");
    }

    /** The log of all runs of a node. */
    public Path log(String node) {
        return logs().resolve(node + ".log");
    }

    /** Kills all nodes and discards their files. */
    @Override
    public void close() throws IOException {
        bed.close();
    }
}
