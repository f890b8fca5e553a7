package dev.jangada.chaos.cli;

import dev.jangada.chaos.docker.ContainerCluster;
import dev.jangada.chaos.run.ChaosRun;
import dev.jangada.chaos.run.NotStartedException;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.system.Watchdog;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code jangada chaos docker} command, which runs a chaos test on containers. The script {@code docker/chaos-test}
 * calls it.
 */
@Command(
        name = "docker",
        description = "Run jobs on a new cluster of containers, inject faults, and check that no job or data is"
                + " lost. Run it through docker/chaos-test, which builds the image and sets up host name"
                + " resolution.")
final class ChaosDockerCommand implements Callable<Integer> {
    private static final int CLIENTS = 2;
    private static final Duration BOUND = Duration.ofSeconds(90);

    private final Terminal terminal;

    @Mixin
    private final RunOutput output;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the jobs and faults (default: random).")
    private @Nullable Long seed;

    @Option(names = "--minutes", paramLabel = "M", description = "Length of the run (default: ${DEFAULT-VALUE}).")
    private double minutes = 2;

    @Option(names = "--every-way", description = "Continue until every variant of every fault has been injected.")
    private boolean usesEveryWay;

    @Option(names = "--image", paramLabel = "NAME", description = "The Docker image (default: ${DEFAULT-VALUE}).")
    private String image = "jangada";

    @Option(names = "--keep", description = "Keep the containers, the network and the files afterwards.")
    private boolean isKept;

    ChaosDockerCommand(Terminal terminal) {
        this.terminal = terminal;
        this.output = new RunOutput(terminal);
    }

    @Override
    public Integer call() throws Exception {
        long chosen = seed == null ? System.nanoTime() & 0xffff : seed;
        Path report = output.createReportDirectory();
        Path workDirectory = Files.createTempDirectory("jangada-containers-");
        ContainerCluster target;
        try {
            target = ContainerCluster.of(image, workDirectory);
        } catch (IOException e) {
            terminal.printMessage(String.valueOf(e.getMessage()));
            FileTrees.delete(workDirectory);
            return ExitCode.USAGE;
        }
        if (isKept) {
            terminal.printMessage("the containers, the network and the files in " + workDirectory + " will be kept");
            return run(target, chosen, report);
        }
        try (Watchdog watchdog = target.startWatchdog();
                target;
                InterruptHook end = target.closeOnInterrupt()) {
            return run(target, chosen, report);
        } finally {
            FileTrees.delete(workDirectory);
        }
    }

    private int run(ContainerCluster target, long chosen, Path report) throws Exception {
        ChaosRun.Plan plan = new ChaosRun.Plan(
                chosen,
                Duration.ofMillis((long) (minutes * 60_000)),
                target.kinds(),
                CLIENTS,
                BOUND,
                usesEveryWay ? target.variants().size() : 0);
        RunResult result;
        try {
            result = new ChaosRun(target, plan, output::progress).run();
        } catch (NotStartedException e) {
            return output.notStarted(e);
        } finally {
            target.collectLogs(report.resolve("logs"));
        }
        String replay = Path.of(System.getProperty("jangada.home", ""), "docker", "chaos-test") + " --seed " + chosen
                + " --minutes " + minutes + (usesEveryWay ? " --every-way" : "");
        Map<String, Integer> scenarios = new TreeMap<>();
        result.faults().hits().stream()
                .map(fault -> fault.variant().scenario())
                .filter(id -> !id.isEmpty())
                .forEach(id -> scenarios.merge(id, 1, Integer::sum));
        // A machine-readable list of how often each verification scenario was run, and the outcome of the run.
        Files.writeString(
                report.resolve("scenarios.json"),
                ProtoJson.pretty(
                        Map.of("seed", chosen, "outcome", result.outcome().name(), "scenarios", scenarios)));
        return output.finish(result, replay);
    }
}
