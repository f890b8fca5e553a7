package dev.jangada.chaos.docker;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.inject.MultiHostTarget;
import dev.jangada.chaos.mix.JobMix;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.system.SystemCommands;
import dev.jangada.chaos.system.Watchdog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A cluster of three masters and three workers that run in containers on one Docker network. They use host names, as in
 * {@code docker/compose.yaml}. Their data is stored in a host directory, where it can be inspected. Used by one thread
 * at a time.
 */
public final class ContainerCluster extends MultiHostTarget {
    /** The optional primitives that containers have. */
    public static final Set<Feature> FEATURES = Set.of(Feature.RESET, Feature.LOSS);

    /** The user id in {@code docker/Dockerfile}. */
    private static final int USER = 7100;

    private static final int SHUFFLE_PORT = 7200;
    private static final int SLOTS = 2;

    private final DockerEngine engine;
    private final String image;
    private final Path directory;
    private final String network = "jangada-chaos-" + ProcessHandle.current().pid();

    private ContainerCluster(DockerEngine engine, String image, Path directory) {
        super(directory, 3, 3, FEATURES);
        this.engine = engine;
        this.image = image;
        this.directory = directory;
    }

    /**
     * Prepares a cluster without starting it.
     *
     * @param image the image, which must be present in the Docker engine
     * @param directory a new or empty directory for all data
     * @throws IOException if Docker is unreachable or does not have the image
     */
    public static ContainerCluster of(String image, Path directory) throws IOException {
        DockerEngine engine = new DockerEngine();
        try {
            String unused = engine.version();
        } catch (UncheckedIOException e) {
            throw new IOException(
                    "no Docker engine answers (" + e.getMessage() + "): start dockerd, or set DOCKER_HOST", e);
        }
        if (!engine.hasImage(image)) {
            throw new IOException("the engine has no image " + image + ": build it with docker/build.sh");
        }
        return new ContainerCluster(engine, image, directory.toAbsolutePath());
    }

    /** Starts a watchdog that removes the containers and the network, even if this JVM is killed. */
    public Watchdog startWatchdog() {
        return new Watchdog(
                "network=$1; shift; docker rm --force --volumes \"$@\"; docker network rm \"$network\"",
                Stream.concat(Stream.of(network), nodes().stream().map(this::container))
                        .toList());
    }

    private String container(String node) {
        return network + "-" + node;
    }

    /** Returns a node's current IP address, or an empty string if it has none. */
    private String address(String node) {
        return engine.address(container(node));
    }

    @Override
    protected String placement() {
        return "in containers (engine " + engine.version() + ")";
    }

    @Override
    protected String hostName(String node) {
        return node;
    }

    @Override
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    protected Path disk(String node) {
        return directory.resolve("nodes").resolve(node);
    }

    /** Creates and starts all containers, and waits until all workers are connected to a leader. */
    @Override
    public void start() throws IOException {
        HostsFile unused = HostsFile.ofThisProcess(); // Fails before anything is started.
        createAuthority(network);
        engine.createNetwork(network);
        Files.createDirectories(JobMix.outputs(data()));
        giveToUser(data());
        for (String node : nodes()) {
            Path credentials = certify(node);
            giveToUser(credentials);
            giveToUser(Files.createDirectories(disk(node)));
            List<String> binds =
                    List.of(disk(node) + ":" + DISK, data() + ":" + data(), credentials + ":" + CREDENTIALS + ":ro");
            engine.create(container(node), image, node, network, arguments(node), settings(node), binds);
        }
        super.start();
    }

    /** Makes the container user the owner of a directory and its contents. */
    private static void giveToUser(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.setAttribute(file, "unix:uid", USER);
                Files.setAttribute(file, "unix:gid", USER);
            }
        }
    }

    private Map<String, String> settings(String node) {
        Map<String, String> environment = environment(node);
        environment.put("JANGADA_LISTEN_HOST", "0.0.0.0");
        if (masters().contains(node)) {
            environment.put("JANGADA_CLUSTER_ID", network);
        } else {
            environment.put("JANGADA_LISTEN_PORT", String.valueOf(SHUFFLE_PORT));
            environment.put("JANGADA_ADVERTISED_HOST", node);
            environment.put("JANGADA_SLOTS", String.valueOf(SLOTS));
        }
        return environment;
    }

    /** Updates this JVM's hosts file with the containers' current addresses. */
    private void refreshHosts() throws IOException {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (String node : nodes()) {
            addresses.put(node, address(node));
        }
        HostsFile.ofThisProcess().write(addresses);
    }

    @Override
    public void launch(String node) throws IOException {
        engine.start(container(node));
        refreshHosts();
    }

    @Override
    public boolean isRunning(String node) {
        return engine.isRunning(container(node));
    }

    @Override
    public void kill(String node) {
        engine.kill(container(node));
    }

    @Override
    protected void terminate(String node, Duration grace) {
        engine.stop(container(node), grace);
    }

    @Override
    protected Optional<Healing> pause(String node) {
        return engine.pause(container(node)) ? Optional.of(() -> engine.unpause(container(node))) : Optional.empty();
    }

    @Override
    protected Healing limitCpu(String node, int percent) {
        engine.limitCpu(container(node), percent / 100.0);
        return () -> engine.unlimitCpu(container(node));
    }

    /** Returns the children of a container's process 1, oldest first. It starts only one; the others are orphans. */
    private Stream<ProcessHandle> childrenOfInit(String node) {
        long init = engine.pid(container(node));
        return (init > 0 ? ProcessHandle.of(init).stream() : Stream.<ProcessHandle>empty())
                .flatMap(ProcessHandle::children)
                .sorted(Comparator.comparing(
                        child -> child.info().startInstant().orElse(Instant.MAX)));
    }

    @Override
    protected Optional<ProcessHandle> server(String node) {
        return childrenOfInit(node).findFirst().filter(ContainerCluster::isJvm);
    }

    @Override
    protected List<ProcessHandle> orphans(String node) {
        return childrenOfInit(node).skip(1).toList();
    }

    /** Filters the packets at their receiver. The links of clients are not affected. */
    @Override
    protected Healing disturb(List<Link> links, Effect effect) throws IOException {
        String action = switch (effect) {
            case DROP -> "-j DROP";
            case LOSE -> "-m statistic --mode random --probability 0.3 -j DROP";
            case RESET -> "-p tcp -j REJECT --reject-with tcp-reset";
            case DISCARD -> throw new UnsupportedOperationException("iptables cannot acknowledge what it discards");
        };
        List<Link> inside = links.stream()
                .filter(link -> nodes().containsAll(List.of(link.from(), link.to())))
                .toList();
        for (Link link : inside) {
            iptables(link.to(), "-A INPUT -s " + address(link.from()) + " " + action);
        }
        return () -> {
            for (String node : inside.stream().map(Link::to).distinct().toList()) {
                if (isRunning(node)) { // The rules disappear when a container stops.
                    iptables(node, "-F");
                }
            }
        };
    }

    @Override
    protected boolean hasDroppedTraffic() throws IOException {
        for (String node : nodes()) {
            // A rule is listed with its counters, as "-A INPUT ... -c PACKETS BYTES".
            if (isRunning(node)
                    && iptables(node, "-v -S INPUT").lines().anyMatch(rule -> rule.matches("-A .* -c [1-9].*"))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Enters the container's network namespace from the host, so the container needs neither iptables nor privileges.
     */
    private String iptables(String node, String arguments) throws IOException {
        long pid = engine.pid(container(node));
        if (pid <= 0) {
            throw new IOException(container(node) + " is not running, so its links cannot be cut");
        }
        return SystemCommands.run(("nsenter -t " + pid + " -n iptables -w " + arguments).split(" "));
    }

    /** Disconnects a container from its network. It may get a new address when it is reconnected. */
    @Override
    protected Healing unplug(String node) {
        engine.disconnect(container(node), network);
        return () -> {
            engine.connect(container(node), network, node);
            refreshHosts();
        };
    }

    @Override
    public Path log(String node) throws IOException {
        Path file = directory.resolve(node + ".log");
        engine.writeLog(container(node), file);
        return file;
    }

    /** Removes the containers and the network, but not the files. */
    @Override
    public void close() throws IOException {
        for (String node : nodes()) {
            engine.remove(container(node));
        }
        engine.removeNetwork(network);
    }
}
