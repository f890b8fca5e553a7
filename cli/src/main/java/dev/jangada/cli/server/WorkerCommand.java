package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.common.Durations;
import dev.jangada.protocol.HostPort;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import dev.jangada.worker.DataPortSettings;
import dev.jangada.worker.ExecutorKind;
import dev.jangada.worker.ExecutorSettings;
import dev.jangada.worker.Worker;
import dev.jangada.worker.WorkerConfiguration;
import dev.jangada.worker.executor.process.Sandbox;
import dev.jangada.worker.local.SecretDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** Implements {@code jangada worker}, which reads the worker's settings and runs it in the foreground. */
@Command(
        name = "worker",
        description = "Run a worker in the foreground. On SIGTERM or Ctrl-C, it drains and exits. On a second"
                + " signal, it exits immediately, and other workers redo its tasks and map outputs.",
        footerHeading = "%nSettings can also come from JANGADA_* environment variables or the --config"
                + " file.%n%nExamples:%n",
        footer = {
            "  jangada worker --id w1 --directory /var/lib/jangada/w1 --security blue/worker/w1 --masters"
                    + " m1:7102,m2:7102,m3:7102",
            "  jangada worker --config worker.properties --print-config"
        })
public final class WorkerCommand extends ServerCommand {
    private static final String MEMORY_OUTPUTS = "memory-outputs";

    private static final List<Setting> SETTINGS = List.of(
            Setting.of("id", "ID", "id of this worker; must not change between starts"),
            Setting.of("directory", "DIR", "directory for map outputs, caches and logs"),
            Setting.of(
                    "disks",
                    "DIR,...",
                    "one directory on each local disk, for map outputs and spills (default: use --directory)"),
            Setting.of("masters", "HOST:PORT,...", "API addresses of the masters"),
            Setting.of("slots", "N", "number of concurrent task attempts (default: the number of cores)"),
            Setting.of(
                    "executor",
                    "process|in-process",
                    "process",
                    "run job code in a separate JVM per job, or in the worker's JVM"),
            Setting.of("executor-options", "OPTIONS", "additional options for executor JVMs"),
            Setting.of(
                    "executor-environment",
                    "NAME,...",
                    "environment variables to pass to job code, in addition to standard ones such"
                            + " as PATH and HOME"),
            Setting.of("secret-dir", "DIR", "directory with one folder for each user, and one file for each secret"),
            Setting.of(
                    "memory-per-slot",
                    "SIZE",
                    "executor heap per slot (default: 384MiB, and up to 2GiB on hosts with more than 32 GiB)"),
            Setting.of("resource", "NAME=N,...", "what tasks can reserve, such as gpu=4 or memory=64GiB; repeatable"),
            Setting.of(
                    "listen-host",
                    "HOST",
                    "host on which to serve map outputs (default: the local address used to reach the masters)"),
            Setting.of(
                    "listen-port",
                    "PORT",
                    "port on which to serve map outputs; 0 selects a free port (default: "
                            + DataPortSettings.DEFAULT_PORT + ", or a free port on a loopback address)"),
            Setting.of(
                    "probe-port",
                    "PORT",
                    "0",
                    "port for /livez and /readyz, on --listen-host or else 127.0.0.1; 0 selects a free port"),
            Setting.of("advertised-host", "HOST", "host name that other workers use to reach this worker"),
            Setting.of("drain-grace", "TIME", "30s", "maximum time that a stopping worker spends draining"),
            Setting.of("exit-when-idle", "TIME", "drain and exit after this time without a task (default: never)"),
            Setting.of(
                    "host-id",
                    "NAME",
                    "identifies the machine; workers with the same value read each other's map"
                            + " outputs from disk (default: detected)"),
            Setting.of("spare-executors", "N", "1", "number of executor JVMs to start and warm up in advance"),
            Setting.of(
                    "cache-size",
                    "SIZE",
                    "10GiB",
                    "disk space for cached copies of named data sets; 0 disables the cache"),
            Setting.flag(
                    "preemptible",
                    "copy each task output to the job's storage at once, because this machine may disappear"
                            + " without notice"),
            Setting.flag(MEMORY_OUTPUTS, "store map outputs in /dev/shm instead of on disk while there is room"),
            Setting.of(
                    "sandbox",
                    "auto|required|none",
                    "auto",
                    "whether bubblewrap confines each job to its inputs and output; auto uses it where it works"),
            Setting.of("allow-read", "PATH,...", "paths and S3 prefixes that every job in the sandbox may read"),
            Setting.of("allow-write", "PATH,...", "paths and S3 prefixes that every job in the sandbox may change"),
            Setting.of(
                    "hide",
                    "PATH,...",
                    "additional paths that the sandbox hides from jobs, such as a master's directory"),
            SecuritySetting.SETTING);

    public WorkerCommand(Terminal terminal) {
        super(terminal, SETTINGS);
    }

    @Override
    Server start(Settings settings) throws Exception {
        WorkerConfiguration configuration = configuration(settings);
        int probePort = settings.number("probe-port", 0);
        Optional<Duration> idleLimit =
                settings.find("exit-when-idle").flatMap(given -> settings.parsed("exit-when-idle", Durations::parse));
        settings.check();
        Worker worker = Worker.start(configuration);
        idleLimit.ifPresent(worker::drainWhenIdle);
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
        int slots = settings.find("slots").isPresent()
                ? settings.number("slots", 1)
                : Runtime.getRuntime().availableProcessors();
        DataPortSettings dataPort = new DataPortSettings(
                settings.find("listen-host").orElse(""),
                settings.find("listen-port").isPresent()
                        ? settings.number("listen-port", 0)
                        : DataPortSettings.AUTOMATIC_PORT,
                settings.find("advertised-host").orElse(""),
                SecuritySetting.of(settings));
        ExecutorSettings executors = new ExecutorSettings(
                settings.parsed("executor", WorkerCommand::executor).orElse(ExecutorKind.CHILD_JVM),
                (mebibytesPerSlot(settings, slots) << 20) * slots,
                settings.find("executor-options")
                        .map(options -> List.of(options.split("\\s+")))
                        .orElse(List.of()),
                settings.number("spare-executors", 0),
                settings.find("executor-environment")
                        .map(names -> Set.copyOf(List.of(names.split("[\\s,]+"))))
                        .orElse(Set.of()),
                sandbox(settings, dataPort.security()),
                settings.find("disks").map(WorkerCommand::directories).orElse(List.of()),
                secrets(settings));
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
                settings.parsed("drain-grace", Durations::parse).orElse(Duration.ZERO),
                settings.find("host-id").orElse(""),
                settings.isOn(MEMORY_OUTPUTS),
                settings.text("cache-size").equals("0") ? 0 : settings.size("cache-size"),
                settings.isOn("preemptible"),
                settings.find("resource").orElse(""),
                false);
    }

    private static long mebibytesPerSlot(Settings settings, int slots) {
        return settings.find("memory-per-slot").isPresent()
                ? settings.size("memory-per-slot") >> 20
                : ExecutorSettings.defaultMebibytesPerSlot(slots);
    }

    private static List<Path> directories(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static SecretDirectory secrets(Settings settings) {
        return settings.find("secret-dir")
                .map(Path::of)
                .map(SecretDirectory::at)
                .orElse(SecretDirectory.NONE);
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
        Path workerDirectory =
                Path.of(settings.find("directory").orElse("/")).toAbsolutePath().normalize();
        boolean isEnabled =
                !sandboxMode.equals("none") && settings.text("executor").equals("process");
        for (Path path : isEnabled ? hidden : List.<Path>of()) {
            if (!Files.exists(path) || workerDirectory.equals(path)) {
                settings.problem(
                        "hide", path + " can't be hidden: it must exist, and must not be the worker's --directory");
            }
        }
        Optional<Path> secrets = secrets(settings).path(); // It need not exist yet.
        if (secrets.filter(workerDirectory::startsWith).isPresent()) {
            settings.problem("secret-dir", "must not contain the worker's --directory");
        }
        Sandbox sandbox = isEnabled
                ? Sandbox.hiding(
                        Stream.concat(hidden.stream(), secrets.stream()).toList())
                : Sandbox.NONE;
        if (!sandboxMode.matches("auto|required|none")) {
            settings.problem("sandbox", "must be auto, required or none");
        } else if (sandboxMode.equals("required") && !sandbox.warning().isEmpty()) {
            settings.problem("sandbox", sandbox.warning());
        }
        List<String> writes = new ArrayList<>(allowed(settings, "allow-write"));
        if (settings.find("resource").orElse("").contains("gpu=") || System.getenv("CUDA_VISIBLE_DEVICES") != null) {
            writes.addAll(Sandbox.gpuDevices());
        }
        return sandbox.allowing(allowed(settings, "allow-read"), writes);
    }

    private static List<String> allowed(Settings settings, String name) {
        List<String> paths = settings.find(name).stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .toList();
        paths.stream()
                .filter(path -> !path.matches("/.*|s3a?://[^/].*"))
                .forEach(path -> settings.problem(name, path + " must be an absolute path or s3://BUCKET/PREFIX"));
        return paths;
    }

    private static ExecutorKind executor(String name) {
        return switch (name) {
            case "process" -> ExecutorKind.CHILD_JVM;
            case "in-process" -> ExecutorKind.IN_PROCESS;
            default -> throw new IllegalArgumentException("must be process or in-process");
        };
    }
}
