package dev.jangada.cli.cluster;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.Platform;
import dev.jangada.common.ShellWords;
import dev.jangada.master.FreePorts;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.security.FileErrors;
import dev.jangada.security.PemFiles;
import dev.jangada.worker.ExecutorSettings;
import dev.jangada.worker.local.SecretDirectory;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of processes on this machine. Its directory contains {@code cluster.json} and the subdirectories
 * {@code pids}, {@code logs} and {@code nodes}, which holds the data of each process.
 *
 * <p>Every operation can safely be repeated. Concurrent commands on the same directory are not coordinated.
 */
public final class LocalCluster {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ASK_TIMEOUT = Duration.ofMillis(1500);
    private static final long POLL_MILLIS = 50;
    private static final int SHOWN_LOG_LINES = 2;
    private static final Set<String> ROLES = Set.of("LEADER", "FOLLOWER");

    private final Path directory;
    private final Consumer<String> progress;
    private ClusterLayout layout;
    private Function<String, NodeOptions> options = name -> NodeOptions.NONE;

    private LocalCluster(Path directory, ClusterLayout layout, Consumer<String> progress) {
        this.directory = directory;
        this.layout = layout;
        this.progress = progress;
    }

    /**
     * The size of a new cluster.
     *
     * @param masters the number of masters
     * @param workers the number of workers
     * @param slots the number of slots per worker, or 0 for the worker's default
     * @param executor {@code process} or {@code in-process}
     */
    public record Size(int masters, int workers, int slots, String executor) {}

    /**
     * Opens the existing cluster in {@code directory}.
     *
     * @param progress receives progress messages
     */
    public static LocalCluster open(Path directory, Consumer<String> progress) {
        Path absolute = directory.toAbsolutePath().normalize();
        return existing(
                absolute,
                ClusterFile.read(absolute)
                        .orElseThrow(() -> CommandException.failed("there is no cluster in " + absolute
                                + ": start one with jangada cluster start --dir " + ShellWords.quote(absolute))),
                progress);
    }

    /**
     * Opens the cluster in {@code directory}, or creates one. If {@code sizeIsGiven}, an existing cluster must have
     * that size, because a local cluster cannot be resized.
     */
    public static LocalCluster openOrCreate(Path directory, Size size, boolean sizeIsGiven, Consumer<String> progress) {
        Path absolute = directory.toAbsolutePath().normalize();
        Optional<ClusterLayout> existing = ClusterFile.read(absolute);
        if (existing.isEmpty()) {
            return create(absolute, size, progress);
        }
        ClusterLayout layout = existing.get();
        Size actual = new Size(layout.masters().size(), layout.workers().size(), layout.slots(), layout.executor());
        if (sizeIsGiven && !actual.equals(size)) {
            throw CommandException.failed("the cluster in " + absolute + " has " + describe(actual) + ", not "
                    + describe(size) + ": start it without these options, or choose another --dir");
        }
        return existing(absolute, layout, progress);
    }

    /**
     * Fails if the cluster runs on another machine. Otherwise a command on a second login node would take its processes
     * for stopped, and would overwrite their addresses and PID files.
     */
    private static LocalCluster existing(Path directory, ClusterLayout layout, Consumer<String> progress) {
        LocalCluster cluster = new LocalCluster(directory, layout, progress);
        if (layout.masters().stream()
                .anyMatch(master -> cluster.process(master.id()).runsOnAnotherMachine())) {
            throw CommandException.failed("the cluster in " + directory + " is running on another machine, at "
                    + layout.apiAddresses() + ": run this command there");
        }
        return cluster;
    }

    private static String describe(Size size) {
        return size.masters() + " masters and " + size.workers() + " workers with "
                + (size.slots() == 0 ? "the default number of" : String.valueOf(size.slots())) + " slots, "
                + size.executor();
    }

    private static LocalCluster create(Path directory, Size size, Consumer<String> progress) {
        try {
            Files.createDirectories(directory, Platform.ownerOnly());
            try (Stream<Path> files = Files.list(directory)) {
                if (files.findAny().isPresent()) {
                    throw CommandException.failed(directory
                            + " holds other files but no cluster: choose another --dir, or empty the directory");
                }
            }
        } catch (IOException e) {
            throw CommandException.failed("cannot use the directory " + directory + ": " + FileErrors.reason(e), e);
        }
        List<Integer> ports;
        try {
            ports = FreePorts.find(3 * size.masters(), directory);
        } catch (IllegalStateException e) {
            throw CommandException.failed(String.valueOf(e.getMessage()), e);
        }
        List<MasterNode> masters = new ArrayList<>();
        for (int number = 0; number < size.masters(); number++) {
            masters.add(new MasterNode(
                    "m" + (number + 1),
                    "127.0.0.1:" + ports.get(size.masters() + number),
                    "127.0.0.1:" + ports.get(number),
                    "127.0.0.1:" + ports.get(2 * size.masters() + number)));
        }
        List<String> workers = new ArrayList<>();
        for (int number = 1; number <= size.workers(); number++) {
            workers.add("w" + number);
        }
        String id = "local-" + UUID.randomUUID().toString().substring(0, 8);
        ClusterLayout layout = new ClusterLayout(id, masters, workers, size.slots(), size.executor(), false, "");
        ClusterFile.write(directory, layout);
        new LocalSecurity(directory).choose(LocalSecurity.isSecureByDefault(), layout);
        return new LocalCluster(directory, layout, progress);
    }

    /** Sets a function that maps a process name to the options for its future launches. */
    public void launchWith(Function<String, NodeOptions> optionsOfNode) {
        options = optionsOfNode;
    }

    /** Sets the warehouse location. Fails if a master is running with a different one. */
    public void useWarehouse(String location) {
        if (!layout.warehouse().isEmpty()
                && !layout.warehouse().equals(location)
                && layout.masters().stream()
                        .anyMatch(master -> process(master.id()).running().isPresent())) {
            throw CommandException.failed("the cluster in " + directory + " is running with the warehouse "
                    + layout.warehouse() + ": stop it before you start it with another one");
        }
        layout = layout.withWarehouse(location);
        ClusterFile.write(directory, layout);
    }

    /**
     * Lets workers and clients on other machines reach the masters under a name of this machine. Fails if a master is
     * running with another one.
     */
    public void useHost(String host) {
        ClusterLayout moved = layout.withApiHost(host);
        if (!moved.equals(layout)
                && layout.names().stream().anyMatch(name -> pid(name).isPresent())) {
            throw CommandException.failed("the cluster in " + directory + " is running at " + layout.apiAddresses()
                    + ": stop it before you start it with another --host");
        }
        layout = moved;
        ClusterFile.write(directory, layout);
    }

    /** Writes the settings with which workers on other machines join, and returns the file. */
    public Path writeWorkerSettings() {
        Properties settings = new Properties();
        settings.putAll(security().poolSettings());
        settings.put("secret-dir", LocalSecurity.secrets(Map.of()).toString());
        settings.putAll(Map.of("masters", layout.apiAddresses(), "preemptible", "true", "listen-port", "0"));
        Path file = directory.resolve("worker.properties");
        try {
            StringWriter text = new StringWriter();
            settings.store(text, "The id of each worker must start with " + LocalSecurity.POOL + "-");
            PemFiles.write(file, text.toString()); // A worker may read it at any time.
            return file;
        } catch (IOException e) {
            throw CommandException.failed("cannot write " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /** Returns the processes and addresses of the cluster. */
    public ClusterLayout layout() {
        return layout;
    }

    /** Returns the cluster's CA and certificates. */
    public LocalSecurity security() {
        return new LocalSecurity(directory);
    }

    /** Returns the value for {@code --masters}: a profile directory, or the addresses if security is off. */
    public String masters() {
        return security().masters(layout.apiAddresses());
    }

    /**
     * Turns security on or off, but only if no process is running, because all processes must agree. Returns whether
     * the cluster now has the requested setting.
     */
    public boolean secure(boolean isOn) {
        if (layout.names().stream().allMatch(name -> pid(name).isEmpty())) {
            security().choose(isOn, layout);
        }
        return security().profile().isPresent() == isOn;
    }

    /** Returns the cluster's security warnings, or none if no leader responds. */
    public List<String> warnings() {
        // 'jangada status' also shows the warnings, so a failure is not reported.
        return this.<List<String>>ask(
                        client -> client.ask(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                                .getWarningsList())
                .orElse(List.of());
    }

    /** Returns the cluster directory. */
    public Path directory() {
        return directory;
    }

    /**
     * Starts all stopped processes and waits until a leader is ready and all workers have attached.
     *
     * @return the names of the processes that were started
     */
    public List<String> start() {
        return start(START_TIMEOUT);
    }

    /** Like {@link #start()}, with a custom timeout. */
    public List<String> start(Duration timeout) {
        return startAndWait(layout.names(), timeout);
    }

    private List<String> startAndWait(List<String> names, Duration timeout) {
        List<String> started = new ArrayList<>();
        for (String name : names) {
            if (launch(name)) {
                started.add(name);
            }
        }
        if (!started.isEmpty()) {
            progress.accept("started " + String.join(", ", started) + "; waiting for a leader with all workers");
        }
        awaitReady(names, timeout);
        if (!layout.bootstrapped()) {
            layout = layout.asBootstrapped();
            ClusterFile.write(directory, layout);
        }
        return started;
    }

    /** Starts one process unless it is running, without waiting for it. Returns whether it was started. */
    public boolean launch(String name) {
        ServerProcess process = process(checked(name));
        if (process.running().isPresent()) {
            return false;
        }
        NodeOptions given = options.apply(name);
        String secrets = LocalSecurity.secrets(given.environment()).toString();
        NodeOptions nodeOptions =
                security().confine(name, layout, given.withVariable(SecretDirectory.VARIABLE, secrets));
        process.start(
                LaunchCommand.with(
                        Stream.concat(arguments(name).stream(), security().arguments(name, layout).stream())
                                .toList(),
                        nodeOptions),
                LaunchCommand.environment(nodeOptions));
        return true;
    }

    /** Returns the log file of a process. */
    public Path log(String name) {
        return process(checked(name)).log();
    }

    /** Returns the data directory of a process. */
    public Path dataDirectory(String name) {
        return directory.resolve("nodes").resolve(checked(name));
    }

    /** Divides the default heap of a large host among the cluster's workers, unless the user has chosen a size. */
    private List<String> memoryArguments() {
        int slots = layout.slots() > 0 ? layout.slots() : Runtime.getRuntime().availableProcessors();
        long shared = ExecutorSettings.defaultMebibytesPerSlot(
                slots * layout.workers().size());
        return shared < ExecutorSettings.defaultMebibytesPerSlot(slots)
                        && System.getenv("JANGADA_MEMORY_PER_SLOT") == null
                ? List.of("--memory-per-slot", shared + "MiB")
                : List.of();
    }

    private List<String> arguments(String name) {
        String dataDirectory = dataDirectory(name).toString();
        List<String> arguments = new ArrayList<>();
        if (layout.workers().contains(name)) {
            arguments.addAll(
                    List.of("worker", "--id", name, "--directory", dataDirectory, "--masters", layout.apiAddresses()));
            arguments.addAll(List.of("--executor", layout.executor()));
            if (layout.slots() > 0) {
                arguments.addAll(List.of("--slots", String.valueOf(layout.slots())));
            }
            arguments.addAll(memoryArguments());
            return arguments;
        }
        String group = layout.masters().stream()
                .map(master -> master.id() + "=" + master.raft() + "/" + master.api() + "/" + master.http())
                .collect(Collectors.joining(","));
        arguments.addAll(List.of("master", "--id", name, "--directory", dataDirectory, "--group", group));
        arguments.addAll(List.of("--cluster-id", layout.clusterId()));
        // The console replaces each {} with an id, so a directory with these characters has them apart.
        String word = ShellWords.quote(directory).replace("{}", "{''}");
        arguments.addAll(List.of("--restart-command", "jangada cluster restart {} --dir " + word));
        if (!layout.warehouse().isEmpty()) {
            arguments.addAll(List.of("--warehouse", layout.warehouse()));
        }
        if (!layout.bootstrapped()) {
            arguments.add("--bootstrap");
        }
        return arguments;
    }

    /**
     * Waits until there is a leader, all running workers have attached to it, and every running master sees the
     * {@code expected} masters. Fails immediately if an expected process exits.
     */
    private void awaitReady(List<String> expected, Duration timeout) {
        expected.forEach(
                name -> requireRunning(process(name))); // First, because this error includes the process's log.
        requireMajority();
        Set<String> workers = layout.workers().stream()
                .filter(name -> process(name).running().isPresent())
                .collect(Collectors.toSet());
        long deadline = System.nanoTime() + timeout.toNanos();
        try (MasterClient client = new MasterClient(MasterAddresses.parse(masters()), ASK_TIMEOUT)) {
            for (Optional<String> unmetCondition = unmetCondition(client, workers, expected);
                    unmetCondition.isPresent();
                    unmetCondition = unmetCondition(client, workers, expected)) {
                for (String name : expected) {
                    requireRunning(process(name));
                }
                if (System.nanoTime() > deadline) {
                    throw CommandException.failed("the cluster is not ready after " + timeout.toSeconds() + " s: "
                            + unmetCondition.get() + "; see the logs in " + directory.resolve("logs"));
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandException.failed("interrupted; the processes keep running: see jangada cluster status", e);
        }
        expected.forEach(name -> process(name).settle());
    }

    /** Fails if fewer than a majority of masters are running, because no leader could be elected. */
    private void requireMajority() {
        List<String> dead = layout.masters().stream()
                .map(MasterNode::id)
                .filter(name -> process(name).running().isEmpty())
                .toList();
        if (2 * dead.size() >= layout.masters().size()) {
            throw CommandException.failed(
                    "no master can lead while " + String.join(", ", dead) + (dead.size() == 1 ? " does" : " do")
                            + " not run: start the stopped processes with jangada cluster start");
        }
    }

    /** Describes the first readiness condition that is not met, or returns empty if the cluster is ready. */
    private Optional<String> unmetCondition(MasterClient client, Set<String> workers, List<String> expected) {
        Set<String> absent = new TreeSet<>(workers);
        try {
            client.workers().stream()
                    .filter(worker ->
                            worker.getAttached() && (worker.getState().equals("ACTIVE") || worker.getResumable()))
                    .forEach(worker -> absent.remove(worker.getId()));
        } catch (JangadaException e) {
            if (e.retryable()) {
                return Optional.of("there is no leader");
            }
            throw e;
        }
        return absent.isEmpty()
                ? unseenMaster(expected)
                : Optional.of("the leader is still waiting for " + String.join(", ", absent));
    }

    /**
     * Describes the first running master that does not see every expected master as a leader or follower with applied
     * entries.
     */
    private Optional<String> unseenMaster(List<String> expected) {
        List<String> masters = layout.masters().stream()
                .map(MasterNode::id)
                .filter(expected::contains)
                .toList();
        return layout.masters().stream()
                .filter(master ->
                        !masters.isEmpty() && process(master.id()).running().isPresent())
                .flatMap(master -> {
                    Set<String> seen = workingMasters(security().masters(master.api()));
                    return masters.stream()
                            .filter(id -> !seen.contains(id))
                            .map(id -> master.id()
                                    + (seen.isEmpty()
                                            ? " does not answer"
                                            : " does not see " + id + " as a leader or follower"));
                })
                .findFirst();
    }

    private static Set<String> workingMasters(String address) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(address), ASK_TIMEOUT)) {
            return client.masterList().getMastersList().stream()
                    .filter(master -> ROLES.contains(master.getRole()) && master.getAppliedIndex() >= 0)
                    .map(MasterInfo::getId)
                    .collect(Collectors.toSet());
        } catch (JangadaException e) {
            if (e.retryable()) {
                return Set.of();
            }
            throw e;
        }
    }

    private static void requireRunning(ServerProcess process) {
        if (process.running().isEmpty()) {
            throw CommandException.failed(process.name() + " has ended: "
                    + String.join("\n  ", process.logTail(SHOWN_LOG_LINES)) + "\nIts log is " + process.log());
        }
    }

    /**
     * Stops all processes, workers first, and returns their names. Workers do not drain, because the whole cluster is
     * stopping. A process that does not exit in time is killed.
     */
    public List<String> stop() {
        List<String> stopped = new ArrayList<>(stop(layout.workers(), ServerProcess::stopAtOnce));
        stopped.addAll(stop(layout.masters().stream().map(MasterNode::id).toList(), ServerProcess::stop));
        return stopped;
    }

    /** A way to stop a process. */
    private interface Termination {
        /** Stops the process and returns whether it had to be killed. */
        boolean end(ProcessHandle process, Duration timeout);
    }

    private List<String> stop(List<String> names, Termination termination) {
        return names.parallelStream()
                .filter(name -> process(name)
                        .running()
                        .map(process -> {
                            if (termination.end(process, STOP_TIMEOUT)) {
                                progress.accept(
                                        name + " did not end within " + STOP_TIMEOUT.toSeconds() + " s and was killed");
                            }
                            return true;
                        })
                        .orElse(false))
                .toList();
    }

    /** Kills one process with SIGKILL. Returns whether it was running. */
    public boolean kill(String name) {
        Optional<ProcessHandle> running = process(checked(name)).running();
        running.ifPresent(ServerProcess::kill);
        return running.isPresent();
    }

    /** Stops one process and starts it again with its existing data. */
    public void restart(String name) {
        stop(List.of(checked(name)), ServerProcess::stop);
        startAndWait(List.of(name), START_TIMEOUT);
    }

    /**
     * Starts all stopped processes, then restarts the others one at a time so that the cluster stays available. The
     * leader restarts after the other masters.
     */
    public void restartAll() {
        List<String> started = start();
        Optional<String> leader = askMasters().stream()
                .flatMap(response -> response.getMastersList().stream())
                .filter(master -> master.getRole().equals("LEADER"))
                .map(MasterInfo::getId)
                .findFirst();
        List<String> order =
                new ArrayList<>(layout.masters().stream().map(MasterNode::id).toList());
        leader.ifPresent(last -> {
            order.remove(last);
            order.add(last);
        });
        order.addAll(layout.workers());
        order.removeAll(started);
        order.forEach(this::restart);
    }

    /** Throws if a name does not belong to a process of this cluster. */
    public void requireNames(List<String> names) {
        names.forEach(this::checked);
    }

    private String checked(String name) {
        if (!layout.names().contains(name)) {
            throw CommandException.failed("the cluster in " + directory + " has no process '" + name + "': it has "
                    + String.join(", ", layout.names()));
        }
        return name;
    }

    private ServerProcess process(String name) {
        return new ServerProcess(directory, name);
    }

    /** Returns the process id, or empty if the process is not running. */
    public Optional<Long> pid(String name) {
        return process(checked(name)).running().map(ProcessHandle::pid);
    }

    /** Returns one master's view of all masters, or empty if none responds. */
    public Optional<ListMastersResponse> askMasters() {
        return ask(MasterClient::masterList);
    }

    /** Returns the leader's list of workers, or an empty list if there is no leader. */
    public List<WorkerInfo> askWorkers() {
        return ask(MasterClient::workers).orElse(List.of());
    }

    private <T> Optional<T> ask(Function<MasterClient, T> question) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(masters()), ASK_TIMEOUT)) {
            return Optional.of(question.apply(client));
        } catch (JangadaException e) {
            return Optional.empty();
        }
    }
}
