package dev.jangada.chaos.cli;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.process.ProcessTarget;
import dev.jangada.chaos.run.ChaosRun;
import dev.jangada.chaos.run.NotStartedException;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.testbed.TestBed;
import dev.jangada.chaos.testbed.TestBedCluster;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code jangada chaos run} command, which runs a chaos test on local processes or on the multi-host test bed. */
@Command(
        name = "run",
        description = "Run jobs on a new local cluster, inject faults, and check that no job or data is lost.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada chaos run",
            "  jangada chaos run --seed 1 --minutes 10 --report /tmp/chaos-report",
            "  jangada chaos run --seed 7 --minutes 2 --faults kill,partition",
            "  sudo jangada chaos run --test-bed --minutes 10"
        })
final class ChaosRunCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final RunOutput output;

    @Option(names = "--master-count", paramLabel = "N", description = "Number of masters (default: ${DEFAULT-VALUE}).")
    private int masters = 3;

    @Option(names = "--worker-count", paramLabel = "N", description = "Number of workers (default: ${DEFAULT-VALUE}).")
    private int workers = 3;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the jobs and faults (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Length of the run, such as 0.5 (default: ${DEFAULT-VALUE}).")
    private double minutes = 2;

    @Option(
            names = "--faults",
            paramLabel = "KIND,...",
            description = "Kinds of fault: kill, transfer, pause, partition, delay, slow, disk-full, fsync-error,"
                    + " io-error, clock, corrupt, power-cut, preempt (default: all).")
    private @Nullable String faults;

    @Option(
            names = "--executor",
            paramLabel = "process|in-process",
            description = "Run user code in child JVMs or in the workers' own JVMs (default: ${DEFAULT-VALUE}).")
    private String executor = "process";

    @Option(
            names = "--test-bed",
            description = "Give each node its own network and files, in Linux namespaces."
                    + " Requires root, iproute2 and nftables.")
    private boolean usesHosts;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Number of clients that submit jobs concurrently (default: 2, or 1 on fewer than 4 cores).")
    private int clients = Runtime.getRuntime().availableProcessors() < 4 ? 1 : 2;

    @Option(
            names = "--nights",
            paramLabel = "N",
            description = "Add a client that loads, backfills and removes the days of a table for N nights, and checks"
                    + " it after each. The faults continue until it is done.")
    private int nights;

    @Option(
            names = "--bound",
            paramLabel = "SECONDS",
            description = "Time limit for recovering from a fault, for a small job after it, and for a stall during it"
                    + " (default: ${DEFAULT-VALUE}).")
    private int boundSeconds = 90;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "An empty directory for the cluster (default: a temporary one, removed if all checks pass).")
    private @Nullable Path directory;

    ChaosRunCommand(Terminal terminal) {
        this.terminal = terminal;
        this.output = new RunOutput(terminal);
    }

    @Override
    public Integer call() throws Exception {
        Set<FaultKind> kinds = kinds();
        long chosen = seed == null ? System.nanoTime() & 0xffff : seed;
        Duration duration = Duration.ofMillis((long) (minutes * 60_000));
        ChaosRun.Plan plan =
                new ChaosRun.Plan(chosen, duration, kinds, clients, Duration.ofSeconds(boundSeconds), 0, nights);
        if (!System.getProperty("os.name").equals("Linux")) {
            throw CommandException.usage("chaos tests need Linux: run this in a virtual machine or a container");
        }
        if (ModuleLayer.boot().findModule("jdk.attach").isEmpty()) {
            throw CommandException.usage("chaos tests need the Java module jdk.attach: set JAVA_HOME to a JDK");
        }
        if (usesHosts) {
            requireTestBed();
        }
        Path report = output.createReportDirectory();
        Path workDirectory = directory == null ? Files.createTempDirectory("jangada-chaos-") : directory;
        RunResult result;
        try (ChaosTarget target = target(workDirectory);
                InterruptHook end = target.closeOnInterrupt()) {
            Map<FaultKind, String> unavailable = target.unavailable();
            if (unavailable.keySet().containsAll(kinds)) {
                FaultKind first = kinds.iterator().next();
                throw CommandException.usage("--faults: none of these kinds is possible here; " + first.option() + ": "
                        + unavailable.get(first));
            }
            try {
                result = new ChaosRun(target, plan, output::progress).run();
            } catch (NotStartedException e) {
                terminal.printMessage("the cluster's files are in " + workDirectory);
                return output.notStarted(e);
            } finally {
                target.collectLogs(report.resolve("logs"));
            }
        }
        if (directory == null && result.findings().violations().isEmpty()) {
            FileTrees.delete(workDirectory);
        } else {
            terminal.printMessage("the cluster's files are in " + workDirectory);
        }
        return output.finish(result, replay(chosen, kinds));
    }

    private static void requireTestBed() {
        TestBed.unavailableReason().ifPresent(why -> {
            throw CommandException.usage("--test-bed: " + why);
        });
    }

    private Set<FaultKind> kinds() {
        try {
            return faults == null ? EnumSet.allOf(FaultKind.class) : FaultKind.parse(faults);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage("--faults: " + e.getMessage());
        }
    }

    private ChaosTarget target(Path workDirectory) throws IOException {
        LocalCluster.Size size = new LocalCluster.Size(masters, workers, 2, executor);
        if (usesHosts) {
            return TestBedCluster.create(workDirectory.resolve("cluster"), size);
        }
        String sandbox = System.getenv().getOrDefault("JANGADA_SANDBOX", "auto");
        ProcessCluster.Config config =
                new ProcessCluster.Config(size, true, options -> options.withVariable("JANGADA_SANDBOX", sandbox));
        return new ProcessTarget(
                new ProcessCluster(workDirectory.resolve("cluster"), config, line -> {}),
                workDirectory.toAbsolutePath().resolve("data"));
    }

    private String replay(long chosen, Set<FaultKind> kinds) {
        String list = String.join(",", kinds.stream().map(FaultKind::option).toList());
        String cluster = "--master-count " + masters + " --worker-count " + workers + " --executor " + executor
                + (usesHosts ? " --test-bed" : "") + (nights > 0 ? " --nights " + nights : "");
        return "jangada chaos run " + cluster + " --clients " + clients + " --seed " + chosen + " --minutes " + minutes
                + " --bound " + boundSeconds + (faults == null ? "" : " --faults " + list);
    }
}
