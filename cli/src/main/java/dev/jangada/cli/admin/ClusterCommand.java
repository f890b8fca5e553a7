package dev.jangada.cli.admin;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.cluster.LocalSecurity;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.WorkerInfo;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada cluster}, which manages a {@link LocalCluster}. */
@Command(
        name = "cluster",
        addMethodSubcommands = false,
        description = "Manage a test cluster on this machine. Masters are named m1, m2, ... and workers w1, w2, ...",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada cluster start --dir /tmp/jangada --master-count 3 --worker-count 2",
            "  jangada cluster kill m2 --dir /tmp/jangada",
            "  jangada cluster restart m2 --dir /tmp/jangada",
            "  jangada cluster stop --dir /tmp/jangada"
        })
public final class ClusterCommand {
    private static final int DEFAULT_MASTERS = 3;
    private static final int DEFAULT_WORKERS = 2;
    private static final String DEFAULT_EXECUTOR = "process";

    private final Terminal terminal;

    public ClusterCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The options that all subcommands share: the cluster directory and verbosity. */
    static final class DirectoryOption {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                description = "directory of the cluster (default: ~/.jangada/cluster)",
                defaultValue = "${env:HOME:-${sys:user.home}}/.jangada/cluster")
        private Path directory = Path.of("");

        @SuppressWarnings("UnusedVariable") // ErrorHandler reads the option from the parse result
        @Option(names = "--verbose", description = "print more detail, including stack traces")
        private boolean verbose;
    }

    /** The options that set the size of a new cluster. */
    static final class SizeOptions {
        @Option(names = "--master-count", paramLabel = "N", description = "number of masters; must be odd (default: 3)")
        private @Nullable Integer masters;

        @Option(names = "--worker-count", paramLabel = "N", description = "number of workers (default: 2)")
        private @Nullable Integer workers;

        @Option(
                names = "--slots",
                paramLabel = "N",
                description = "concurrent tasks per worker (default: the number of cores)")
        private @Nullable Integer slots;

        @Option(
                names = "--executor",
                paramLabel = "process|in-process",
                description = "run job code in a separate JVM per job (process, the default) or in the worker's JVM")
        private @Nullable String executor;

        boolean isGiven() {
            return masters != null || workers != null || slots != null || executor != null;
        }

        LocalCluster.Size size() {
            int masterCount = masters == null ? DEFAULT_MASTERS : masters;
            int workerCount = workers == null ? DEFAULT_WORKERS : workers;
            String executorKind = executor == null ? DEFAULT_EXECUTOR : executor;
            if (masterCount < 1 || masterCount > 9 || masterCount % 2 == 0) {
                throw CommandException.usage("--master-count must be 1, 3, 5, 7 or 9, not " + masterCount
                        + ": an even number of masters tolerates no more failures than the odd number below it");
            }
            if (workerCount < 0 || workerCount > 99) {
                throw CommandException.usage("--worker-count must be between 0 and 99, not " + workerCount);
            }
            if (slots != null && slots < 1) {
                throw CommandException.usage("--slots must be at least 1, not " + slots);
            }
            if (!executorKind.equals("process") && !executorKind.equals("in-process")) {
                throw CommandException.usage("--executor must be process or in-process, not " + executorKind);
            }
            return new LocalCluster.Size(masterCount, workerCount, slots == null ? 0 : slots, executorKind);
        }
    }

    @Command(
            name = "start",
            description = "Start a local cluster, or its stopped processes. Print the value for --masters.")
    void start(
            @Mixin DirectoryOption location,
            @Mixin SizeOptions sizeOptions,
            @Mixin WarehouseOption warehouse,
            @Option(
                            names = "--security",
                            paramLabel = "certificates|none",
                            description = "generate certificates (the default), or allow every local"
                                    + " user to connect (none)")
                    @Nullable
                    SecurityOptions security,
            @Option(
                            names = "--host",
                            paramLabel = "NAME",
                            description = "the name under which workers on other machines reach this one; also"
                                    + " writes their settings")
                    @Nullable
                    String host) {
        if (host != null && !host.matches("[A-Za-z0-9][A-Za-z0-9.-]*")) {
            throw CommandException.usage("--host takes a host name or an IPv4 address without a port, not " + host);
        }
        LocalCluster cluster = LocalCluster.openOrCreate(
                location.directory, sizeOptions.size(), sizeOptions.isGiven(), terminal::printMessage);
        if (host != null) {
            cluster.useHost(host);
            warnOfLoopback(host);
        }
        if (warehouse.isGiven() || cluster.layout().warehouse().isEmpty()) {
            cluster.useWarehouse(warehouse.findWithoutCluster(terminal).location());
        }
        if (!cluster.secure(
                        security == null ? LocalSecurity.isSecureByDefault() : security == SecurityOptions.CERTIFICATES)
                && security != null) {
            throw new CommandException(
                    ExitCode.FAILED, "the cluster is running with a different --security setting: stop it first");
        }
        if (host != null || cluster.layout().hasHost()) {
            terminal.printMessage("to add a worker: jangada worker --config "
                    + ShellWords.quote(cluster.writeWorkerSettings()) + " --id pool-NAME --directory DIR");
        }
        List<String> started = cluster.start();
        if (started.isEmpty()) {
            terminal.printMessage("the cluster in " + cluster.directory() + " is already running");
        }
        printAddresses(cluster);
    }

    /** Debian maps the name of a machine to a loopback address. */
    private void warnOfLoopback(String host) {
        InetAddress address = new InetSocketAddress(host, 0).getAddress();
        if (address != null && address.isLoopbackAddress()) {
            terminal.printMessage("WARNING: " + host + " is a loopback address here, so other machines cannot reach the"
                    + " masters: pass this machine's address as --host");
        }
    }

    enum SecurityOptions {
        CERTIFICATES,
        NONE
    }

    private void printAddresses(LocalCluster cluster) {
        terminal.printMessage("cluster directory: " + cluster.directory() + "; to open the console: jangada console");
        cluster.warnings().forEach(warning -> terminal.printMessage("WARNING: " + warning));
        terminal.out().println(cluster.masters());
        terminal.out().flush();
    }

    @Command(name = "stop", description = "Stop all processes without waiting for jobs. Their data is kept.")
    void stop(@Mixin DirectoryOption location) {
        LocalCluster cluster = LocalCluster.open(location.directory, terminal::printMessage);
        List<String> stopped = cluster.stop();
        terminal.printMessage(
                stopped.isEmpty()
                        ? "the cluster in " + cluster.directory() + " was not running"
                        : "stopped " + String.join(", ", stopped));
    }

    @Command(name = "kill", description = "Kill processes with SIGKILL.")
    void kill(
            @Parameters(paramLabel = "NAME", arity = "1..*", description = "a process, such as m2 or w1")
                    List<String> names,
            @Mixin DirectoryOption location) {
        LocalCluster cluster = LocalCluster.open(location.directory, terminal::printMessage);
        cluster.requireNames(names);
        for (String name : names) {
            terminal.printMessage(cluster.kill(name) ? "killed " + name : name + " was not running");
        }
    }

    @Command(
            name = "restart",
            description = "Restart processes, one at a time. Their data is kept. Tasks that do not end within 10 s"
                    + " are repeated.")
    void restart(
            @Parameters(paramLabel = "NAME", arity = "0..*", description = "a process, such as m2 (default: all)")
                    @Nullable
                    List<String> names,
            @Mixin DirectoryOption location) {
        LocalCluster cluster = LocalCluster.open(location.directory, terminal::printMessage);
        if (names == null || names.isEmpty()) {
            cluster.restartAll();
        } else {
            cluster.requireNames(names);
            names.forEach(cluster::restart);
        }
        printAddresses(cluster);
    }

    @Command(name = "status", description = "Show the processes and their roles.")
    void status(@Mixin DirectoryOption location, @Mixin OutputOption form) {
        LocalCluster cluster = LocalCluster.open(location.directory, terminal::printMessage);
        List<Row> rows = rows(cluster);
        if (form.json()) {
            List<?> processes = rows.stream().map(Row::fields).toList();
            terminal.out()
                    .print(ProtoJson.pretty(Map.of(
                            "directory", cluster.directory(), "masters", cluster.masters(), "processes", processes)));
            terminal.out().flush();
            return;
        }
        Table table = new Table("NAME", "PID#", "STATE", "ADDRESS", "LOG");
        rows.forEach(row -> table.row(
                row.name(),
                row.pid().isPresent() ? row.pid().getAsLong() : "",
                row.state(),
                row.address(),
                cluster.directory().resolve("logs").resolve(row.name() + ".log")));
        table.print(terminal.out());
    }

    /** The current state of one process. */
    private record Row(String name, OptionalLong pid, String state, String address) {
        Map<String, Object> fields() {
            return Map.of("name", name, "pid", pid.orElse(0), "state", state, "address", address);
        }
    }

    private static List<Row> rows(LocalCluster cluster) {
        Optional<ListMastersResponse> masters = cluster.askMasters();
        List<WorkerInfo> workers = masters.isPresent() ? cluster.askWorkers() : List.of();
        List<Row> rows = new ArrayList<>();
        for (MasterNode master : cluster.layout().masters()) {
            String role = masters.stream()
                    .flatMap(response -> response.getMastersList().stream())
                    .filter(info -> info.getId().equals(master.id()))
                    .map(MasterInfo::getRole)
                    .findFirst()
                    .orElse("RUNNING");
            rows.add(row(cluster, master.id(), role, master.api()));
        }
        for (String worker : cluster.layout().workers()) {
            String state = workers.stream()
                    .filter(info -> info.getId().equals(worker))
                    .map(info -> info.getAttached() || info.hasLoss() ? StatusReport.state(info) : "DETACHED")
                    .findFirst()
                    .orElse("RUNNING");
            rows.add(row(cluster, worker, state, ""));
        }
        return rows;
    }

    private static Row row(LocalCluster cluster, String name, String stateIfRunning, String address) {
        Optional<Long> pid = cluster.pid(name);
        return new Row(
                name,
                pid.map(OptionalLong::of).orElse(OptionalLong.empty()),
                pid.isPresent() ? stateIfRunning : "STOPPED",
                address);
    }
}
