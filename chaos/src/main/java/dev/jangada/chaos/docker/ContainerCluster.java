package dev.jangada.chaos.docker;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.fault.Preemption;
import dev.jangada.chaos.mix.JobMix;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster whose masters and workers run in containers on one Docker network. They use host names, as in
 * {@code docker/compose.yaml}. Their data is stored in a host directory, where it can be inspected. Used by one thread.
 */
final class ContainerCluster implements AutoCloseable {
    /** The user id in {@code docker/Dockerfile}. */
    private static final int USER = 7100;

    private static final int RAFT_PORT = 7101;
    private static final int API_PORT = 7102;
    private static final int HTTP_PORT = 7103;
    private static final int SHUFFLE_PORT = 7200;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final String HOME = "/var/lib/jangada";
    private static final String CREDENTIALS = "/etc/jangada";

    private final DockerEngine engine;
    private final Config config;
    private final Path directory;
    private final String network;
    private final List<String> masters;
    private final List<String> workers;

    /**
     * The configuration of a container cluster.
     *
     * @param image the Docker image
     * @param masters the number of masters
     * @param workers the number of workers
     * @param slots the number of slots per worker
     */
    record Config(String image, int masters, int workers, int slots) {}

    /**
     * Prepares a cluster without creating it.
     *
     * @param name a unique name for the network, which is also the prefix of the container names
     * @param directory the host directory for all data
     */
    ContainerCluster(DockerEngine engine, String name, Path directory, Config config) {
        this.engine = engine;
        this.config = config;
        this.directory = directory;
        this.network = name;
        this.masters = ids("m", config.masters());
        this.workers = ids("w", config.workers());
    }

    private static List<String> ids(String letter, int number) {
        return IntStream.rangeClosed(1, number).mapToObj(n -> letter + n).toList();
    }

    List<String> masters() {
        return masters;
    }

    List<String> workers() {
        return workers;
    }

    List<String> nodes() {
        List<String> nodes = new ArrayList<>(masters);
        nodes.addAll(workers);
        return nodes;
    }

    DockerEngine engine() {
        return engine;
    }

    String network() {
        return network;
    }

    /** Returns the name of a node's container. */
    String container(String node) {
        return network + "-" + node;
    }

    /** Returns a node's current IP address, or an empty string if it has none. */
    String address(String node) {
        return engine.address(container(node), network);
    }

    /** Returns the masters' addresses with an operator's certificate. It is valid once the cluster has started. */
    String masterAddresses() {
        return authority().place("user", "operator") + "@" + apiAddresses();
    }

    private CertificateAuthority authority() {
        return new CertificateAuthority(directory.resolve("security"));
    }

    /** Issues the certificate of a node, and returns its directory. */
    private Path certify(String node) throws IOException {
        String kind = masters.contains(node) ? "master" : "worker";
        Path place = authority()
                .issue(
                        kind + "/" + node,
                        List.of(node),
                        CertificateAuthority.VALIDITY,
                        authority().place(kind, node));
        try (Stream<Path> files = Files.walk(place)) {
            for (Path file : files.toList()) {
                changeOwner(file);
            }
        }
        return place;
    }

    private String apiAddresses() {
        return masters.stream().map(id -> id + ":" + API_PORT).collect(Collectors.joining(","));
    }

    /** Returns the directory for inputs and outputs. It has the same path on the host and in the containers. */
    Path data() {
        return directory.resolve("data");
    }

    /** Returns the host path of a node's data directory. */
    Path home(String node) {
        return directory.resolve("nodes").resolve(node);
    }

    HealthProbe health() {
        return new HealthProbe(masterAddresses(), masters, workers);
    }

    /** Starts all containers and waits until all workers are connected to a leader. */
    void start() throws IOException {
        HostsFile unused = HostsFile.ofThisProcess(); // Fails before anything is started.
        authority()
                .create(network)
                .issue(
                        "user/operator/operate",
                        List.of(),
                        CertificateAuthority.VALIDITY,
                        authority().place("user", "operator"));
        engine.createNetwork(network);
        giveToUser(data());
        giveToUser(JobMix.outputs(data()));
        for (String node : nodes()) {
            giveToUser(home(node));
            engine.create(
                    container(node),
                    config.image(),
                    node,
                    network,
                    command(node),
                    environment(node),
                    List.of(home(node) + ":" + HOME, data() + ":" + data(), certify(node) + ":" + CREDENTIALS + ":ro"));
        }
        for (String node : nodes()) {
            engine.start(container(node));
        }
        refreshHosts();
        List<String> missing = health().awaitHealthy(START_TIMEOUT);
        if (!missing.isEmpty()) {
            throw new IOException("the cluster is not healthy " + START_TIMEOUT.toSeconds() + " s after its start ("
                    + String.join("; ", missing) + "): see the logs of its containers");
        }
    }

    /** Creates the directory if necessary, and makes the container user its owner. */
    private static void giveToUser(Path path) throws IOException {
        changeOwner(Files.createDirectories(path));
    }

    private static void changeOwner(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", USER);
        Files.setAttribute(path, "unix:gid", USER);
    }

    /**
     * A container keeps its command across restarts. That is safe, because {@code --bootstrap} does nothing on an
     * existing cluster.
     */
    private List<String> command(String node) {
        String role = masters.contains(node) ? "master" : "worker";
        List<String> command = new ArrayList<>(List.of(role, "--id", node, "--directory", HOME + "/" + node));
        if (role.equals("master")) {
            command.add("--bootstrap");
        }
        return command;
    }

    private Map<String, String> environment(String node) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put(
                "JANGADA_GROUP",
                masters.stream()
                        .map(id -> id + "=" + id + ":" + RAFT_PORT + "/" + id + ":" + API_PORT + "/" + id + ":"
                                + HTTP_PORT)
                        .collect(Collectors.joining(",")));
        environment.put("JANGADA_SECURITY", CREDENTIALS);
        if (masters.contains(node)) {
            environment.put("JANGADA_BIND_HOST", "0.0.0.0");
            environment.put("JANGADA_CLUSTER_ID", network);
        } else {
            environment.put("JANGADA_MASTERS", apiAddresses());
            environment.put("JANGADA_LISTEN_HOST", "0.0.0.0");
            environment.put("JANGADA_LISTEN_PORT", String.valueOf(SHUFFLE_PORT));
            environment.put("JANGADA_ADVERTISED_HOST", node);
            environment.put(Preemption.VARIABLE, String.valueOf(node.equals(Preemption.WORKER)));
            environment.put("JANGADA_SLOTS", String.valueOf(config.slots()));
        }
        return environment;
    }

    /** Updates this JVM's hosts file with the containers' current addresses. */
    void refreshHosts() throws IOException {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (String node : nodes()) {
            addresses.put(node, address(node));
        }
        HostsFile.ofThisProcess().write(addresses);
    }

    /** Kills a node with SIGKILL. */
    void kill(String node) {
        engine.kill(container(node));
    }

    /** Sends SIGTERM to a node, and SIGKILL if it does not exit in time. */
    void stop(String node) {
        engine.stop(container(node), Preemption.NOTICE);
    }

    /** Starts the nodes that are not running. */
    void launch(List<String> nodes) throws IOException {
        for (String node : nodes) {
            engine.start(container(node));
        }
        refreshHosts();
    }

    /** Writes each node's log, which covers all of its runs. */
    void collectLogs(Path into) throws IOException {
        Files.createDirectories(into);
        for (String node : nodes()) {
            try {
                engine.writeLog(container(node), into.resolve(node + ".log"));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while the log of " + node + " was read", e);
            }
        }
    }

    /** Removes the containers and the network, but not the files. */
    @Override
    public void close() {
        for (String node : nodes()) {
            engine.remove(container(node));
        }
        engine.removeNetwork(network);
    }
}
