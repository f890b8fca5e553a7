package dev.jangada.chaos.testbed;

import dev.jangada.chaos.system.CommandResult;
import dev.jangada.client.internal.classpath.ClassLocations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Several {@link Host hosts} on one Linux machine, joined by a bridge, and the faults of their network. The bridge is
 * in a network namespace of its own, so any number of test beds can run at once. Thread-safe; its monitor guards its
 * state.
 *
 * <p>Methods throw {@link IllegalArgumentException} for the name of a host that the test bed does not have.
 */
public final class TestBed implements AutoCloseable {
    private static final int MAX_HOSTS = 200;
    private static final String SUBNET = "10.77.0.";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicInteger BEDS = new AtomicInteger();

    private static final String TRIAL = "mount -t tmpfs trial /tmp && cd /tmp && mkdir upper work root"
            + " && mount -t overlay trial -o lowerdir=/,upperdir=upper,workdir=work root"
            + " && ip link add name bridge0 type bridge && ip link add name port0 type veth peer name port1"
            + " && tc qdisc add dev port0 root tbf rate 1mbit burst 32kb latency 1s"
            + " && nft add table inet trial && nsenter --version";

    private final Path directory;
    private final Path shared;
    private final String domain = "bed" + BEDS.incrementAndGet() + ".test";
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final List<NamespaceHolder> holders = new ArrayList<>();
    private final Set<String> filtering = new LinkedHashSet<>();
    private final Set<String> unplugged = new LinkedHashSet<>();
    private final Set<String> slowed = new LinkedHashSet<>();
    private Optional<ProcessHandle> gateway = Optional.empty();
    private Optional<GatewayRoute> route = Optional.empty();

    private TestBed(Path directory, Path shared) {
        this.directory = directory;
        this.shared = shared;
    }

    /**
     * Checks for the privileges, tools and kernel features that a test bed needs. Returns what is missing, if anything.
     */
    public static Optional<String> unavailableReason() {
        String needs = "the test bed needs Linux, root, util-linux, iproute2 and nftables: ";
        try {
            ProcessBuilder trial =
                    new ProcessBuilder("unshare", "--net", "--mount", "--uts", "--pid", "--fork", "sh", "-c", TRIAL);
            CommandResult result = CommandResult.of(trial, TIMEOUT);
            return result.exitCode() == 0
                    ? Optional.empty()
                    : Optional.of(needs + result.output().strip());
        } catch (IOException e) {
            return Optional.of(needs + e.getMessage());
        }
    }

    /**
     * Creates a test bed with empty hosts.
     *
     * @param directory a new or empty directory for the test bed's own files, which hosts do not see
     * @param shared the directory that this process and all hosts see under the same path; created if it is missing
     * @param names 1 to 200 different host names, of lower-case letters, digits and hyphens
     * @throws IOException if the namespaces cannot be set up; see {@link #unavailableReason}
     */
    public static TestBed create(Path directory, Path shared, List<String> names) throws IOException {
        if (names.isEmpty()
                || names.size() > MAX_HOSTS
                || Set.copyOf(names).size() < names.size()
                || !names.stream().allMatch(name -> name.matches("[a-z][a-z0-9-]{0,30}"))) {
            throw new IllegalArgumentException("a test bed needs 1 to " + MAX_HOSTS
                    + " different host names of lower-case letters, digits and hyphens, not " + names);
        }
        TestBed bed = new TestBed(
                Files.createDirectories(directory).toRealPath(),
                Files.createDirectories(shared).toRealPath());
        try {
            bed.start(names);
            return bed;
        } catch (IOException | RuntimeException e) {
            bed.close();
            throw e;
        }
    }

    private synchronized void start(List<String> names) throws IOException {
        StringBuilder table = new StringBuilder("127.0.0.1 localhost\n");
        for (int i = 0; i < names.size(); i++) {
            table.append("%s%d %s.%s %3$s\n".formatted(SUBNET, i + 1, names.get(i), domain));
        }
        Files.writeString(directory.resolve("hosts"), table);
        Files.writeString(directory.resolve("jangada"), Installation.script());
        Files.createDirectories(directory.resolve("mnt"));
        NamespaceHolder bridge = hold("gateway.out", gatewayCommand());
        List<NamespaceHolder> machines = new ArrayList<>();
        for (String name : names) {
            machines.add(hold("host-" + name + ".out", hostCommand(name)));
        }
        gateway = Optional.of(bridge.awaitReady());
        route = Optional.of(new GatewayRoute(domain, gateway.get()));
        atBridge("ip link add name bridge0 up type bridge && ip address add " + SUBNET + "254/24 dev bridge0");
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            ProcessHandle init =
                    machines.get(i).awaitReady().children().findFirst().orElseThrow();
            Host host = new Host(name, name + "." + domain, SUBNET + (i + 1), init);
            hosts.put(name, host);
            atBridge("ip link add name " + port(name) + " up master bridge0 type veth peer name eth0 netns "
                    + host.pid());
            host.shell("ip address add " + host.address() + "/24 dev eth0 && ip link set dev eth0 up");
        }
    }

    private NamespaceHolder hold(String log, List<String> command) throws IOException {
        NamespaceHolder holder = new NamespaceHolder(command, directory, directory.resolve(log));
        holders.add(holder);
        return holder;
    }

    private static List<String> gatewayCommand() {
        List<String> command = new ArrayList<>(List.of("unshare", "--net", Installation.java()));
        command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of(
                "-Djdk.net.hosts.file=hosts",
                "-cp",
                ClassLocations.locationOf(Gateway.class).toString()));
        command.add(Gateway.class.getName());
        return command;
    }

    private List<String> hostCommand(String name) throws IOException {
        List<String> command = new ArrayList<>(List.of("unshare", "--net", "--mount", "--uts", "--ipc", "--pid"));
        try (InputStream script = Objects.requireNonNull(TestBed.class.getResourceAsStream("host.sh"))) {
            command.addAll(List.of("--kill-child", "bash", "-c"));
            command.add(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        command.addAll(List.of("host.sh", name, directory.toString(), shared.toString()));
        command.add(Path.of(System.getProperty("java.io.tmpdir")).toRealPath().toString());
        command.addAll(Installation.paths());
        return command;
    }

    private void atBridge(String script) throws IOException {
        long pid = gateway.filter(ProcessHandle::isAlive)
                .orElseThrow(() -> new IllegalStateException("the test bed was closed"))
                .pid();
        ProcessBuilder command =
                new ProcessBuilder("nsenter", "--target", String.valueOf(pid), "--net", "sh", "-c", script);
        CommandResult.of(command, TIMEOUT).orThrow("'" + script + "' at the bridge");
    }

    /** The bridge's end of a host's cable. */
    private String port(String name) {
        return "port" + host(name).address().substring(SUBNET.length());
    }

    /** The directory that this process and all hosts see under this path. */
    public Path shared() {
        return shared;
    }

    /** The host with this name. */
    public synchronized Host host(String name) {
        Host host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("the test bed has no host '" + name + "': it has " + hosts.keySet());
        }
        return host;
    }

    /** Pulls a host's cable. Nothing reaches it, not even this process, and no connection is closed. */
    public synchronized void unplug(String name) throws IOException {
        atBridge("ip link set dev " + port(name) + " down");
        unplugged.add(name);
    }

    /** Drops all packets between a host and each of the others, in both directions. */
    public synchronized void cut(String name, List<String> others) throws IOException {
        for (String other : others) {
            cutOneWay(name, other);
            cutOneWay(other, name);
        }
    }

    /** Drops all packets from one host to another. That includes acknowledgements, so TCP soon stalls both ways. */
    public synchronized void cutOneWay(String from, String to) throws IOException {
        drop(from, to, "");
    }

    /** Drops the packets from one host to one TCP port of another, as a firewall does. All other connections work. */
    public synchronized void blockPort(String from, String to, int port) throws IOException {
        drop(from, to, " tcp dport " + port);
    }

    private void drop(String from, String to, String match) throws IOException {
        host(to).shell("nft add rule inet testbed input ip saddr " + host(from).address() + match + " counter drop");
        filtering.add(to);
    }

    /** Returns whether a current cut has dropped a packet. */
    synchronized boolean hasDropped() throws IOException {
        for (String name : filtering) {
            if (host(name)
                    .run("nft", "list", "chain", "inet", "testbed", "input")
                    .output()
                    .matches("(?s).*packets [1-9].*")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Limits a host's link to a rate in each direction. Packets wait up to 400 ms in a queue, and are dropped beyond.
     */
    public synchronized void slowLink(String name, int kilobitsPerSecond) throws IOException {
        String limit = " root tbf rate " + kilobitsPerSecond + "kbit burst 16kb latency 400ms";
        host(name).shell("tc qdisc replace dev eth0" + limit);
        atBridge("tc qdisc replace dev " + port(name) + limit);
        slowed.add(name);
    }

    /** Ends all faults of the network. Stopped processes and full disks stay as they are. */
    public synchronized void heal() throws IOException {
        for (String name : filtering) {
            host(name).shell("nft flush chain inet testbed input");
        }
        filtering.clear();
        for (String name : slowed) {
            host(name).shell("tc qdisc delete dev eth0 root");
            atBridge("tc qdisc delete dev " + port(name) + " root");
        }
        slowed.clear();
        for (String name : unplugged) {
            atBridge("ip link set dev " + port(name) + " up");
        }
        unplugged.clear();
    }

    /** Kills all processes on the hosts and discards their files. The shared directory and the logs stay. */
    @Override
    public synchronized void close() throws IOException {
        if (route.isPresent()) {
            route.get().close();
        }
        for (NamespaceHolder holder : holders) {
            holder.close();
        }
    }
}
