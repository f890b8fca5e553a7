package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.HostPort;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import dev.jangada.worker.DataPortSettings;
import dev.jangada.worker.ExecutorKind;
import dev.jangada.worker.ExecutorSettings;
import dev.jangada.worker.Worker;
import dev.jangada.worker.WorkerConfiguration;
import dev.jangada.worker.executor.process.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** {@code jangada worker}. */
@Command(
        name = "worker",
        description = "Be a worker, in the foreground, until told to end; then finish what runs and leave. Told a"
                + " second time (SIGTERM or Ctrl-C), leave at once: what runs, and what other workers still need of this"
                + " one, is made again elsewhere.",
        footerHeading = "%nEach option can be given as JANGADA_... in the environment or in the file of --config.%n"
                + "%nExamples:%n",
        footer = {
            "  jangada worker --id w1 --directory /var/lib/jangada/w1 --security blue/worker/w1 --masters m1:7102,m2:7102,m3:7102",
            "  jangada worker --config worker.properties --print-config"
        })
public final class WorkerCommand extends ServerCommand {
    private static final String MEBIBYTES_PER_SLOT = "384";
    private static final String MEMORY_OUTPUTS = "memory-outputs";

    private static final List<Setting> SETTINGS = List.of(
            Setting.of("id", "ID", "", "the worker's id, the same at each start"),
            Setting.of("directory", "DIR", "", "where it keeps its files"),
            Setting.of("masters", "HOST:PORT,...", "", "the masters of the cluster"),
            Setting.of("slots", "N", cores(), "how many attempts run at once"),
            Setting.of("executor", "process|in-process", "process", "where the code of jobs runs"),
            Setting.of("executor-options", "OPTIONS", "", "further options of the JVMs that run the code of jobs"),
            Setting.of(
                    "executor-environment",
                    "NAME,...",
                    "",
                    "variables of the worker's environment that the code of jobs gets beside PATH, HOME and the like"),
            Setting.of("memory-per-slot", "MIB", MEBIBYTES_PER_SLOT, "heap for each slot"),
            Setting.of(
                    "listen-host",
                    "HOST",
                    "",
                    "where it serves map outputs (default: the address by which it reaches the masters)"),
            Setting.of(
                    "listen-port",
                    "PORT",
                    "",
                    "the port for that; 0 for any (default: " + DataPortSettings.DEFAULT_PORT
                            + ", or any on a loopback address)"),
            Setting.of(
                    "probe-port",
                    "PORT",
                    "0",
                    "the port of /livez and /readyz on --listen-host or else on 127.0.0.1; 0 for any"),
            Setting.of("advertised-host", "HOST", "", "the name under which other workers find it"),
            Setting.of("drain-grace", "TIME", "30s", "how long an ending worker waits for what runs"),
            Setting.of(
                    "machine",
                    "NAME",
                    "",
                    "its machine: workers of the same name read each other's files; found out if left out"),
            Setting.of("spare-executors", "N", "1", "JVMs started and warmed up before a job needs them"),
            Setting.of("cache-size", "MIB", "10240", "what copies of named data sets may take of its disk; 0 for none"),
            Setting.flag(MEMORY_OUTPUTS, "keep map outputs in memory (/dev/shm) while there is room, not on disk"),
            Setting.of(
                    "sandbox",
                    "auto|required|none",
                    "auto",
                    "whether bubblewrap keeps jobs from its key; auto: wherever that works"),
            Setting.of("hide", "PATH,...", "", "what else the sandbox hides from jobs, such as a master's directories"),
            SecuritySetting.SETTING);

    public WorkerCommand(Terminal terminal) {
        super(terminal, SETTINGS);
    }

    private static String cores() {
        return String.valueOf(Runtime.getRuntime().availableProcessors());
    }

    @Override
    Server start(Settings settings) throws Exception {
        WorkerConfiguration configuration = configuration(settings);
        int probePort = settings.number("probe-port", 0);
        settings.check();
        Worker worker = Worker.start(configuration);
        SecuritySetting.warn(configuration.dataPort().security());
        if (!configuration.executors().sandbox().warning().isEmpty()) {
            LoggerFactory.getLogger(Sandbox.class)
                    .warn(
                            "Jobs can read this worker's key and files: {}.",
                            configuration.executors().sandbox().warning());
        }
        ProbeServer probes;
        try {
            probes = new ProbeServer(settings.find("listen-host").orElse("127.0.0.1"), probePort);
        } catch (IOException e) {
            worker.close();
            throw e;
        }
        probes.serve(worker.telemetry(), worker.advertisedHost());
        return new Server() {
            @Override
            public void awaitEnd() throws Exception {
                try (probes) {
                    worker.awaitTermination();
                }
            }

            @Override
            public void stop() {
                worker.drain();
            }

            @Override
            public void stopAtOnce() {
                worker.close();
            }
        };
    }

    private static WorkerConfiguration configuration(Settings settings) {
        int slots = settings.number("slots", 1);
        DataPortSettings dataPort = new DataPortSettings(
                settings.find("listen-host").orElse(""),
                settings.find("listen-port").isPresent()
                        ? settings.number("listen-port", 0)
                        : DataPortSettings.AUTOMATIC_PORT,
                settings.find("advertised-host").orElse(""),
                SecuritySetting.of(settings));
        ExecutorSettings executors = new ExecutorSettings(
                settings.parsed("executor", WorkerCommand::executor).orElse(ExecutorKind.CHILD_JVM),
                ((long) settings.number("memory-per-slot", 1) << 20) * slots,
                settings.find("executor-options")
                        .map(options -> List.of(options.split("\\s+")))
                        .orElse(List.of()),
                settings.number("spare-executors", 0),
                settings.find("executor-environment")
                        .map(names -> Set.copyOf(List.of(names.split("[\\s,]+"))))
                        .orElse(Set.of()),
                sandbox(settings, dataPort.security()));
        return new WorkerConfiguration(
                settings.text("id"),
                settings
                        .parsed("masters", MasterAddresses::parse)
                        .map(MasterAddresses::addresses)
                        .orElse(List.of())
                        .stream()
                        .map(HostPort::toString)
                        .toList(),
                Path.of(settings.text("directory")),
                slots,
                dataPort,
                executors,
                settings.parsed("drain-grace", WorkerCommand::duration).orElse(Duration.ZERO),
                settings.find("machine").orElse(""),
                settings.isOn(MEMORY_OUTPUTS),
                (long) settings.number("cache-size", 0) << 20);
    }

    private static Sandbox sandbox(Settings settings, Security security) {
        String sandboxMode = settings.text("sandbox");
        List<Path> hidden = Stream.concat(
                        security.credentials().flatMap(Credentials::directory).stream(),
                        settings.find("hide").stream()
                                .flatMap(paths -> Stream.of(paths.split(",")))
                                .map(Path::of))
                .map(path -> path.toAbsolutePath().normalize())
                .toList();
        Path own =
                Path.of(settings.find("directory").orElse("/")).toAbsolutePath().normalize();
        boolean isWanted =
                !sandboxMode.equals("none") && settings.text("executor").equals("process");
        for (Path path : isWanted ? hidden : List.<Path>of()) {
            if (!Files.exists(path) || own.equals(path)) {
                settings.problem(
                        "hide", path + " can't be hidden: it must exist, and must not be the worker's --directory");
            }
        }
        Sandbox sandbox = isWanted ? Sandbox.hiding(hidden) : Sandbox.NONE;
        if (!sandboxMode.matches("auto|required|none")) {
            settings.problem("sandbox", "must be auto, required or none");
        } else if (sandboxMode.equals("required") && !sandbox.warning().isEmpty()) {
            settings.problem("sandbox", sandbox.warning());
        }
        return sandbox;
    }

    private static ExecutorKind executor(String name) {
        return switch (name) {
            case "process" -> ExecutorKind.CHILD_JVM;
            case "in-process" -> ExecutorKind.IN_PROCESS;
            default -> throw new IllegalArgumentException("must be process or in-process");
        };
    }

    private static Duration duration(String text) {
        try {
            return Format.parseDuration(text);
        } catch (picocli.CommandLine.TypeConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
