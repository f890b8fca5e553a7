package dev.jangada.benchmarks.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A local cluster for benchmarks, controlled through the {@code jangada} command. */
public final class BenchmarkCluster implements AutoCloseable {
    private final Path directory;

    /** The value for {@code --masters}. */
    private final String masters;

    private final Map<String, String> environment;

    private BenchmarkCluster(Path directory, String masters, Map<String, String> environment) {
        this.environment = environment;
        this.directory = directory;
        this.masters = masters;
    }

    public String masters() {
        return masters;
    }

    /**
     * Starts a cluster with the given {@code cluster start} options, and additional environment variables for its
     * processes. The default size is 3 masters and 2 workers.
     */
    public static BenchmarkCluster start(Path directory, List<String> options, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("cluster", "start", "--dir", directory.toString()));
        arguments.addAll(options);
        return new BenchmarkCluster(directory, run(arguments, environment).strip(), environment);
    }

    /** Returns the process with the given name, such as {@code m1}. */
    public ProcessHandle process(String name) throws IOException {
        // The file contains "PID START-TIME".
        String pid = Files.readString(directory.resolve("pids").resolve(name + ".pid"))
                .split(" ", 2)[0];
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow(() -> new IOException(name + " is not running"));
    }

    /** Restarts a process, for example after it was killed. */
    public void restart(String name) throws IOException, InterruptedException {
        run(List.of("cluster", "restart", name, "--dir", directory.toString()), environment);
    }

    /** Writes a backup of the masters. */
    public void backUp(Path file) throws IOException, InterruptedException {
        run(List.of("masters", "backup", file.toString(), "--masters", masters), Map.of());
    }

    @Override
    public void close() throws IOException, InterruptedException {
        run(List.of("cluster", "stop", "--dir", directory.toString()), Map.of());
    }

    private static String run(List<String> arguments, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("jangada.launcher", "bin/jangada")));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (code != 0) {
            throw new IOException(String.join(" ", command) + " ended with code " + code);
        }
        return output;
    }
}
