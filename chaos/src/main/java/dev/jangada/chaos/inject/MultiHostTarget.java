package dev.jangada.chaos.inject;

import dev.jangada.chaos.cluster.LeakDetector;
import dev.jangada.cli.render.Format;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A target in which each node has its own host name, network and files. It uses certificates and the default ports. */
public abstract class MultiHostTarget extends ChaosTarget {
    /** The directory on each host that holds its certificate and key. */
    public static final String CREDENTIALS = "/etc/jangada";

    /** The directory on each host that holds the node's data directory. */
    protected static final String DISK = "/var/lib/jangada";

    private static final int RAFT_PORT = 7101;
    private static final int API_PORT = 7102;
    private static final int HTTP_PORT = 7103;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final CertificateAuthority authority;

    /** Creates a target whose certificate authority is stored under {@code directory}. */
    protected MultiHostTarget(Path directory, int masters, int workers, Set<Feature> features) {
        super(masters, workers, features);
        this.authority = new CertificateAuthority(directory.resolve("security"));
    }

    /** Returns the name by which this process and the other nodes reach a node. */
    protected abstract String hostName(String node);

    /** Returns the path by which this process reads the {@link #DISK} of a node. */
    protected abstract Path disk(String node);

    /** Returns whether a node was launched and has not ended. */
    public abstract boolean isRunning(String node);

    /** Returns the processes on a node's host whose parent has ended. */
    protected abstract List<ProcessHandle> orphans(String node);

    /** Creates the certificate authority and an operator's profile. */
    protected final void createAuthority(String name) throws IOException {
        authority.create(name);
        Path unused = profile("operator", "operate");
    }

    /**
     * Issues a certificate to a user. Returns the profile, which clients in this JVM use as the address of the masters.
     *
     * @param role {@code view}, {@code submit} or {@code operate}
     */
    public final Path profile(String user, String role) throws IOException {
        Path profile = authority.issue(
                "user/" + user + "/" + role, List.of(), CertificateAuthority.VALIDITY, authority.place("user", user));
        Files.writeString(profile.resolve(MasterAddresses.FILE), apiAddresses() + "\n");
        return profile;
    }

    /** Returns the operator's profile, for {@code Jangada.connect} in this JVM. */
    @Override
    public final String masterAddresses() {
        return authority.place("user", "operator").toString();
    }

    /** Issues the certificate of a node, and returns its directory. */
    protected final Path certify(String node) {
        List<String> names = Stream.of(node, hostName(node)).distinct().toList();
        return authority.issue(
                role(node) + "/" + node, names, CertificateAuthority.VALIDITY, authority.place(role(node), node));
    }

    private String role(String node) {
        return masters().contains(node) ? "master" : "worker";
    }

    private String apiAddresses() {
        return masters().stream().map(id -> hostName(id) + ":" + API_PORT).collect(Collectors.joining(","));
    }

    /** Returns the arguments of a node's {@code jangada} command. On an existing cluster, bootstrap does nothing. */
    protected final List<String> arguments(String node) {
        Stream<String> common = Stream.of(role(node), "--id", node, "--directory", DISK + "/" + node);
        return Stream.concat(common, masters().contains(node) ? Stream.of("--bootstrap") : Stream.empty())
                .toList();
    }

    /** Returns the environment variables of a node, in a new map. */
    protected final Map<String, String> environment(String node) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("JANGADA_SECURITY", CREDENTIALS);
        // A worker needs the group only for the health check of its container.
        environment.put(
                "JANGADA_GROUP",
                masters().stream()
                        .map(id ->
                                "%s=%s:%d/%2$s:%d/%2$s:%d".formatted(id, hostName(id), RAFT_PORT, API_PORT, HTTP_PORT))
                        .collect(Collectors.joining(",")));
        if (workers().contains(node)) {
            environment.put("JANGADA_MASTERS", apiAddresses());
            preemptibleWorker().filter(node::equals).ifPresent(id -> environment.put("JANGADA_PREEMPTIBLE", "true"));
        }
        return environment;
    }

    /**
     * Launches the nodes that do not run, and waits until a leader has all workers.
     *
     * @throws IOException if a node ends, or the cluster is not healthy within three minutes
     */
    @Override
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
                throw new IOException("after " + Format.duration(START_TIMEOUT) + ", " + String.join("; ", missing));
            }
        }
    }

    @Override
    public final List<String> findLeaks() throws IOException {
        List<String> found = LeakDetector.files(
                data(),
                workers().stream().map(worker -> disk(worker).resolve(worker)).toList());
        for (String node : nodes()) {
            for (ProcessHandle orphan : orphans(node)) {
                orphan.info().commandLine().ifPresent(line -> found.add("on " + node + " the process " + line));
            }
        }
        return found;
    }
}
