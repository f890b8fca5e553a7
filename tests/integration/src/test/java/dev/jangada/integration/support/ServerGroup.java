package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.cluster.LaunchCommand;
import dev.jangada.cli.cluster.NodeOptions;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.master.FreePorts;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.testsupport.Timeouts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs masters and workers as separate processes, each with its own directory and log. Used by one thread. */
public final class ServerGroup implements AutoCloseable {

    private static final Duration ASK = Duration.ofMillis(1_500);

    private final Path directory;
    private final int founders;
    private final List<MasterNode> nodes = new ArrayList<>();
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final Map<String, Path> homes = new LinkedHashMap<>();

    /**
     * Holds the first port of the group's range, so that {@link FreePorts} skips the range. Otherwise a concurrent test
     * could take the ports of a stopped master, and its cluster would answer this test's clients.
     */
    private final ServerSocket reservation;

    /**
     * Reserves addresses, but starts no process.
     *
     * @param founders the number of initial masters: m1, m2 and so on
     * @param later the number of further masters that the test may add
     */
    public ServerGroup(Path directory, int founders, int later) {
        this(directory, founders, later, "127.0.0.1");
    }

    /** Like the other constructor, for masters on the given loopback host. */
    public ServerGroup(Path directory, int founders, int later, String host) {
        this.directory = directory;
        this.founders = founders;
        List<Integer> range = FreePorts.find(1 + 3 * (founders + later), directory);
        try {
            reservation = new ServerSocket(range.get(0), 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<Integer> ports = range.subList(1, range.size());
        for (int i = 0; i < founders + later; i++) {
            nodes.add(new MasterNode(
                    "m" + (i + 1),
                    host + ":" + ports.get(3 * i),
                    host + ":" + ports.get(3 * i + 1),
                    host + ":" + ports.get(3 * i + 2)));
        }
    }

    /** Bootstraps a cluster and waits for its leader. */
    public static ServerGroup founded(Path directory, int founders, int later) {
        ServerGroup group = new ServerGroup(directory, founders, later);
        try {
            for (MasterNode node : group.nodes.subList(0, founders)) {
                group.start(node.id(), "--bootstrap");
            }
            group.leader();
            return group;
        } catch (RuntimeException | Error e) {
            group.close();
            throw e;
        }
    }

    public MasterNode node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    /** Gives a master that has not started yet the addresses of another. */
    public void takeAddresses(String id, String of) {
        MasterNode other = node(of);
        nodes.set(nodes.indexOf(node(id)), new MasterNode(id, other.raft(), other.api(), other.http()));
    }

    /** Returns a master's id and addresses in the form of {@code masters add} and {@code --group}. */
    public String words(String id) {
        MasterNode node = node(id);
        return id + "=" + node.raft() + "/" + node.api() + "/" + node.http();
    }

    /** Returns the data directory of a server. */
    public Path home(String name) {
        return homes.getOrDefault(name, directory.resolve(name));
    }

    /** Sets the data directory for later starts of a server. */
    public void home(String name, Path home) {
        homes.put(name, home);
    }

    /** Copies the data directory of a stopped server. */
    public void copyHome(String name, Path to) throws IOException {
        Path from = home(name);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    private Path logFile(String name) {
        return directory.resolve(name + ".log");
    }

    /** Returns the log of a server, across all its restarts. */
    public String log(String name) {
        try {
            return Files.readString(logFile(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a master. Its group consists of the initial masters and itself. */
    public void start(String id, String... more) {
        startUnder(List.of(), id, more);
    }

    /** Starts a master under another command, such as strace. */
    public void startUnder(List<String> wrapper, String id, String... more) {
        List<MasterNode> listed = new ArrayList<>(nodes.subList(0, founders));
        if (!listed.contains(node(id))) {
            listed.add(node(id));
        }
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(LaunchCommand.with(
                List.of(
                        "master",
                        "--id",
                        id,
                        "--directory",
                        home(id).toString(),
                        "--security=none",
                        "--cluster-id",
                        "test-cluster",
                        "--group",
                        listed.stream().map(node -> words(node.id())).collect(Collectors.joining(","))),
                NodeOptions.NONE));
        command.addAll(List.of(more));
        run(id, command);
    }

    public void startWorker(String id) {
        run(
                id,
                LaunchCommand.with(
                        List.of(
                                "worker",
                                "--id",
                                id,
                                "--directory",
                                home(id).toString(),
                                "--masters",
                                foundersApi(),
                                "--security=none",
                                "--executor",
                                "in-process",
                                "--slots",
                                "2"),
                        NodeOptions.NONE));
    }

    private void run(String name, List<String> command) {
        try {
            Files.createDirectories(directory);
            processes.put(
                    name,
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectInput(new File("/dev/null"))
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                    logFile(name).toFile()))
                            .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process process(String name) {
        return Optional.ofNullable(processes.get(name)).orElseThrow();
    }

    /** Returns the process id of a server. */
    public long pid(String name) {
        return process(name).pid();
    }

    public boolean runs(String name) {
        return processes.containsKey(name) && process(name).isAlive();
    }

    /** Kills a server with SIGKILL, and waits until it has ended. */
    public void kill(String name) {
        Process process = process(name);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        exitCode(name);
    }

    /** Sends a signal, such as STOP or CONT. */
    public void signal(String name, String signal) {
        try {
            assertThat(new ProcessBuilder(
                                    "kill",
                                    "-" + signal,
                                    String.valueOf(process(name).pid()))
                            .start()
                            .waitFor())
                    .isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until a server ends by itself. */
    public int exitCode(String name) {
        Process process = process(name);
        try {
            assertThat(process.waitFor(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS))
                    .as("%s ends:%n%s", name, log(name))
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return process.exitValue();
    }

    /** Returns the API addresses of the initial masters. */
    public String foundersApi() {
        return nodes.subList(0, founders).stream().map(MasterNode::api).collect(Collectors.joining(","));
    }

    /** Returns the API addresses of all masters, including those that are not running. */
    public String api() {
        return nodes.stream().map(MasterNode::api).collect(Collectors.joining(","));
    }

    /** Returns the masters as one of them sees them, or empty if it does not respond. */
    public List<MasterInfo> seenBy(String id) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(node(id).api()), ASK)) {
            return client.masterList(true).getMastersList();
        } catch (JangadaException e) {
            return List.of();
        }
    }

    /** Waits for a leader among the running masters, and returns its id. */
    public String leader() {
        return leaderOtherThan("");
    }

    /** Waits for a leader other than {@code former}, and returns its id. */
    public String leaderOtherThan(String former) {
        return await().atMost(Timeouts.MEDIUM)
                .until(() -> findLeader(former), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<String> findLeader(String former) {
        for (MasterNode node : nodes) {
            if (runs(node.id()) && !node.id().equals(former) && leads(node.id())) {
                return Optional.of(node.id());
            }
        }
        return Optional.empty();
    }

    private boolean leads(String id) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(node(id).api()), ASK)) {
            boolean isLeader = client.masterList().getMastersList().stream()
                    .anyMatch(master ->
                            master.getId().equals(id) && master.getRole().equals("LEADER"));
            if (isLeader) {
                client.jobs(1); // A leader answers this call only when it is ready.
            }
            return isLeader;
        } catch (JangadaException e) {
            return false;
        }
    }

    /** Waits until a master has opened its ports. There need not be a leader. */
    public void awaitServing(String id) {
        await().atMost(Timeouts.MEDIUM).until(() -> {
            String api = node(id).api();
            try (Socket unused = new Socket()) {
                unused.connect(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), Integer.parseInt(api.substring(api.lastIndexOf(':') + 1))));
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Waits until exactly these masters form the group, are running, and have the same state. */
    public void awaitEqual(String... ids) {
        await().atMost(Timeouts.MEDIUM).until(() -> {
            List<MasterInfo> seen = seenBy(ids[0]);
            return seen.stream().map(MasterInfo::getId).sorted().toList().equals(List.of(ids))
                    && !seen.get(0).getStateHash().isEmpty()
                    && seen.stream()
                                    .map(master -> master.getAppliedIndex() + " " + master.getStateHash())
                                    .distinct()
                                    .count()
                            == 1;
        });
    }

    @Override
    public void close() {
        for (Process process : processes.values()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        processes.keySet().forEach(this::exitCode);
        try {
            reservation.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
