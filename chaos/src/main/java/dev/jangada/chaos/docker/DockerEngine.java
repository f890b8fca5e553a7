package dev.jangada.chaos.docker;

import dev.jangada.chaos.system.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The Docker operations that a chaos run needs, performed by the {@code docker} command. Containers are identified by
 * name. A failed operation throws {@link UncheckedIOException}. Thread-safe.
 */
final class DockerEngine {
    /** Longer than the grace period of any fault that stops a container. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int FREEZE_ATTEMPTS = 10;
    private static final long FREEZE_PAUSE_NANOS = 100_000_000;
    private static final long PERIOD_MICROS = 100_000;

    /** Marks the requested value in an output that may also contain warnings. */
    private static final String VALUE = "value=";

    /** Returns the engine's version. It throws if the engine is unreachable. */
    String version() {
        return value("{{.Server.Version}}", "version");
    }

    boolean hasImage(String image) {
        return attempt("image", "inspect", image).exitCode() == 0;
    }

    void createNetwork(String name) {
        run("network", "create", "--driver=bridge", name);
    }

    void removeNetwork(String name) {
        run("network", "rm", name);
    }

    /**
     * Creates a container without starting it.
     *
     * @param network the network on which other containers resolve its host name
     * @param binds host directories to mount, as {@code HOST:CONTAINER}
     */
    void create(
            String name,
            String image,
            String hostname,
            String network,
            List<String> command,
            Map<String, String> environment,
            List<String> binds) {
        List<String> arguments = new ArrayList<>(List.of("create", "--name=" + name, "--hostname=" + hostname));
        arguments.addAll(List.of("--network=" + network, "--network-alias=" + hostname));
        arguments.addAll(List.of("--cap-drop=ALL", "--security-opt=no-new-privileges:true"));
        binds.forEach(bind -> arguments.add("--volume=" + bind));
        environment.forEach((variable, value) -> arguments.add("--env=" + variable + "=" + value));
        arguments.add(image);
        arguments.addAll(command);
        run(arguments.toArray(String[]::new));
    }

    /** Starts a container unless it is running. */
    void start(String name) {
        run("start", name);
    }

    /** Kills all processes of a container with SIGKILL, if it is running. */
    void kill(String name) {
        CommandResult result = attempt("kill", name);
        if (result.exitCode() != 0 && isRunning(name)) {
            throw failure("kill", result);
        }
    }

    /** Sends SIGTERM, and SIGKILL after the grace period. */
    void stop(String name, Duration grace) {
        run("stop", "-t", String.valueOf(grace.toSeconds()), name);
    }

    /**
     * Freezes a container and returns whether that succeeded. It retries, because the kernel may give up under heavy
     * load.
     */
    boolean pause(String name) {
        for (int tries = 0; tries < FREEZE_ATTEMPTS; tries++) {
            CommandResult result = attempt("pause", name);
            if (result.exitCode() == 0) {
                return true;
            }
            if (!result.output().contains("unable to freeze")) {
                throw failure("pause", result);
            }
            LockSupport.parkNanos(FREEZE_PAUSE_NANOS);
        }
        return false;
    }

    void unpause(String name) {
        run("unpause", name);
    }

    void disconnect(String name, String network) {
        run("network", "disconnect", "--force", network, name);
    }

    void connect(String name, String network, String alias) {
        run("network", "connect", "--alias=" + alias, network, name);
    }

    /** Limits a container to a fraction of one CPU. */
    void limitCpu(String name, double processors) {
        run("update", "--cpu-period=" + PERIOD_MICROS, "--cpu-quota=" + (long) (processors * PERIOD_MICROS), name);
    }

    void unlimitCpu(String name) {
        run("update", "--cpu-quota=-1", name);
    }

    boolean isRunning(String name) {
        return Boolean.parseBoolean(value("{{.State.Running}}", "container", "inspect", name));
    }

    /** Returns the host's id of the container's first process, or 0 if it is not running. */
    long pid(String name) {
        return Long.parseLong(value("{{.State.Pid}}", "container", "inspect", name));
    }

    /** Returns the container's address on its only network, or an empty string if it has none. */
    String address(String name) {
        return value("{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", "container", "inspect", name);
    }

    /** Writes a container's output so far to a file. */
    void writeLog(String name, Path file) throws IOException {
        Files.writeString(file, attempt("logs", name).orThrow("docker logs"));
    }

    /** Removes a container if it exists, even if it is running. */
    void remove(String name) {
        CommandResult result = attempt("rm", "--force", "--volumes", name);
        if (result.exitCode() != 0 && !result.output().contains("No such container")) {
            throw failure("rm", result);
        }
    }

    /** Runs a command that accepts {@code --format}, and returns the value of a template. */
    private static String value(String template, String... arguments) {
        CommandResult result = attempt(Stream.concat(Stream.of(arguments), Stream.of("--format=" + VALUE + template))
                .toArray(String[]::new));
        return result.output()
                .lines()
                .filter(line -> result.exitCode() == 0 && line.startsWith(VALUE))
                .findFirst()
                .orElseThrow(() -> failure(String.join(" ", arguments), result))
                .substring(VALUE.length());
    }

    private static void run(String... arguments) {
        CommandResult result = attempt(arguments);
        if (result.exitCode() != 0) {
            throw failure(String.join(" ", arguments), result);
        }
    }

    private static CommandResult attempt(String... arguments) {
        List<String> command =
                Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList();
        try {
            return CommandResult.of(new ProcessBuilder(command), TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private static UncheckedIOException failure(String command, CommandResult result) {
        String message = "docker " + command + " failed: " + result.output().strip();
        return new UncheckedIOException(message, new IOException(message));
    }
}
