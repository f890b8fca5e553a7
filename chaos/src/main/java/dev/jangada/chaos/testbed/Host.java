package dev.jangada.chaos.testbed;

import dev.jangada.chaos.system.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * One host of a {@link TestBed}. Commands run on it as root, and {@code jangada} is on their path. Thread-safe.
 *
 * <p>The host starts with the files of the real machine, except for the temporary directories, which are empty. Its
 * changes are private and are kept in memory. Only the test bed's shared directory is the same on all hosts.
 */
public final class Host {
    /** The mount point of the host's data disk, which {@link #fillDisk} fills. */
    public static final String DISK = "/var/lib/jangada";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Only ends commands that hang. Uploading 256 MiB over TLS can take minutes while other tests share two cores. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(8);

    /** The disk first shrinks to what is in use, so that filling it takes little memory. Writers may interfere. */
    private static final String FILL = """
            for try in 1 2 3 4 5; do
                mount -o remount,size=$(($(df -k --output=used . | tail -n 1) + 1024))k "$PWD" && break
            done
            cat /dev/zero | head -c 64M >>filler
            [ $(df -k --output=avail . | tail -n 1) -lt 1024 ]
            """;

    private final String name;
    private final String domainName;
    private final String address;
    private final ProcessHandle init;
    private final List<Process> started = new CopyOnWriteArrayList<>();

    Host(String name, String domainName, String address, ProcessHandle init) {
        this.name = name;
        this.domainName = domainName;
        this.address = address;
        this.init = init;
    }

    /** Its full name, such as {@code w1.bed1.test}. gRPC and HTTPS clients in this JVM can use this name too. */
    public String domainName() {
        return domainName;
    }

    /** The IPv4 address of its interface {@code eth0}. */
    public String address() {
        return address;
    }

    /**
     * Returns the path by which this JVM reads or writes a file of the host.
     *
     * @param path an absolute path on the host that does not lead through an absolute symbolic link
     */
    public Path file(String path) {
        return Path.of("/proc/" + pid() + "/root" + path);
    }

    /**
     * Returns the id of the host's init process on the real machine. The id may be reused after that process has ended.
     */
    long pid() {
        if (!init.isAlive()) {
            throw new IllegalStateException("the host " + name + " is gone: its test bed was closed");
        }
        return init.pid();
    }

    /**
     * Runs a command in the directory {@code /} and waits for it.
     *
     * @throws IOException if it does not end within eight minutes
     */
    public CommandResult run(String... command) throws IOException {
        return CommandResult.of(inside(List.of(command)), COMMAND_TIMEOUT);
    }

    /**
     * Runs a script with {@code sh} and returns its output.
     *
     * @throws IOException if its exit code is not 0, or it does not end within eight minutes
     */
    public String shell(String script) throws IOException {
        return run("sh", "-c", script).orThrow("'" + script + "' on " + name);
    }

    /**
     * Starts a command in the background. End it with {@link #kill}: the returned process only waits for the command
     * and has its exit code.
     *
     * @param log a file of the real machine, to which the output is appended
     */
    public Process start(Path log, List<String> command) throws IOException {
        started.removeIf(process -> !process.isAlive());
        Process process = inside(command)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        started.add(process);
        return process;
    }

    /**
     * A process enters a PID namespace by a fork. A shell forks here, because nsenter would stop itself whenever its
     * child is stopped, and would then outlive the test bed.
     */
    private ProcessBuilder inside(List<String> command) {
        List<String> words = new ArrayList<>(List.of("nsenter", "--target", String.valueOf(pid()), "--no-fork"));
        words.addAll(List.of("--net", "--mount", "--uts", "--ipc", "--pid", "sh", "-c", "\"$@\"; exit $?", "sh"));
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words);
        // The build turns these off for most tests. Hosts get the defaults that users get.
        builder.environment()
                .keySet()
                .removeAll(List.of("JANGADA_SECURITY", "JANGADA_SANDBOX", "JANGADA_ALLOW_WRITE", "JANGADA_MASTERS"));
        return builder;
    }

    /** The commands that {@link #start} has started, their descendants, and all daemons and orphans. */
    public List<ProcessHandle> processes() {
        return Stream.concat(started.stream().flatMap(Process::descendants), init.descendants())
                .toList();
    }

    /** The processes whose parent has ended. */
    List<ProcessHandle> orphans() {
        return init.children().toList();
    }

    /** Kills all its {@link #processes} with SIGKILL, and waits for those that {@link #start} has started. */
    public void kill() throws IOException {
        for (Process process : started) {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            // Repeated, because a command that has just been started may not have its process yet.
            do {
                processes().forEach(ProcessHandle::destroyForcibly);
                if (System.nanoTime() > deadline) {
                    throw new IOException("a process on " + name + " does not end after SIGKILL");
                }
            } while (!CommandResult.awaitEnd(process, Duration.ofMillis(100)));
        }
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    /** Leaves no free space on {@link #DISK}. As on a real disk, a process that deletes a file frees its space. */
    public void fillDisk() throws IOException {
        shell("cd " + DISK + "\n" + FILL);
    }

    /** Undoes {@link #fillDisk}. */
    public void freeDisk() throws IOException {
        shell("rm -f " + DISK + "/filler && mount -o remount,size=4g " + DISK);
    }

    @Override
    public String toString() {
        return name;
    }
}
