package dev.jangada.cli.cluster;

import dev.jangada.cli.terminal.CommandException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One named process of a local cluster. Its PID file also records the start time, because the operating system reuses
 * process ids.
 */
final class ServerProcess {
    private static final Path PROC = Path.of("/proc");
    private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");
    /** Index of the start time among the fields that follow the name in {@code /proc/PID/stat}; see proc(5). */
    private static final int START_TICKS_FIELD = 19;

    private static final Path SETSID = Path.of("/usr/bin/setsid");
    private static final Duration SIGNAL_INTERVAL = Duration.ofMillis(200);
    private static final long POLL_MILLIS = 20;
    private static final int TAIL_BYTES = 4_000;

    private final String name;
    private final Path pidFile;
    private final Path log;
    private final Path dataDirectory;

    ServerProcess(Path clusterDirectory, String name) {
        this.name = name;
        this.dataDirectory = clusterDirectory.resolve("nodes").resolve(name);
        this.pidFile = clusterDirectory.resolve("pids").resolve(name + ".pid");
        this.log = clusterDirectory.resolve("logs").resolve(name + ".log");
    }

    String name() {
        return name;
    }

    Path log() {
        return log;
    }

    /**
     * Returns the running process, or empty if there is none. This is the process in the PID file or, if that has
     * exited, a process that was started externally on the same data directory.
     */
    Optional<ProcessHandle> running() {
        try {
            String[] fields = Files.readString(pidFile).strip().split(" ");
            long pid = Long.parseLong(fields[0]);
            String start = fields[1];
            return ProcessHandle.of(pid)
                    .filter(ServerProcess::isAlive)
                    .filter(process -> startOf(process).equals(start))
                    .or(this::findExternallyRestarted)
                    .map(ServerProcess::unwrapped);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw CommandException.failed(
                    pidFile + " cannot be read: stop " + name + " if it is running, and delete the file", e);
        }
    }

    /**
     * Returns whether a master runs on another machine that shares the directory. That is so if it was not started
     * since this machine booted, and yet its directory is locked.
     */
    boolean runsOnAnotherMachine() {
        try {
            if (Files.readString(pidFile).contains(Files.readString(BOOT_ID).strip())
                    || running().isPresent()) {
                return false;
            }
            try (FileChannel lock = FileChannel.open(dataDirectory.resolve("lock"), StandardOpenOption.WRITE)) {
                return lock.tryLock() == null;
            }
        } catch (IOException e) {
            return false; // It was never started, or this is not Linux.
        }
    }

    private Optional<ProcessHandle> findExternallyRestarted() {
        return ProcessHandle.allProcesses()
                .filter(process -> isOnDirectory(process, dataDirectory))
                .findFirst();
    }

    private static boolean isOnDirectory(ProcessHandle process, Path dataDirectory) {
        try {
            List<String> words = List.of(
                    Files.readString(PROC.resolve(process.pid() + "/cmdline")).split("\0"));
            int option = words.indexOf("--directory");
            return option >= 0
                    && option + 1 < words.size()
                    && words.get(option + 1).equals(dataDirectory.toString());
        } catch (IOException | RuntimeException e) {
            return false; // Not Linux, or the process just exited, or it belongs to another user.
        }
    }

    /**
     * Returns a stable marker of the start time. On Linux it uses ticks since boot, because the wall-clock start time
     * changes when the system clock is set.
     */
    private static String startOf(ProcessHandle process) {
        try {
            String stat = Files.readString(PROC.resolve(process.pid() + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return fields[START_TICKS_FIELD] + "@" + Files.readString(BOOT_ID).strip();
        } catch (IOException | RuntimeException e) { // Not Linux, or the process just exited.
            return process.info().startInstant().map(Instant::toString).orElse("unknown");
        }
    }

    /** Starts the process, detached from this terminal, and appends its output to its log. */
    void start(List<String> command, Map<String, String> environment) {
        List<String> line = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            line.add(SETSID.toString()); // A new session shields it from Ctrl-C and a closed terminal.
        }
        line.addAll(command);
        try {
            Files.createDirectories(pidFile.getParent());
            Files.createDirectories(log.getParent());
            ProcessBuilder builder = new ProcessBuilder(line);
            builder.environment().putAll(environment);
            Process process = builder.redirectErrorStream(true)
                    .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            writePidFile(process.toHandle());
        } catch (IOException e) {
            throw CommandException.failed("cannot start " + name + ": " + e.getMessage(), e);
        }
    }

    /** Rewrites the PID file to name the server instead of its sandbox wrapper, because users kill that PID. */
    void settle() {
        try {
            Optional<ProcessHandle> server = running();
            if (server.isPresent()) {
                writePidFile(server.get());
            }
        } catch (IOException e) {
            throw CommandException.failed("cannot write " + pidFile + ": " + e.getMessage(), e);
        }
    }

    /** Writes the PID file atomically, because other processes may be reading it. */
    private void writePidFile(ProcessHandle process) throws IOException {
        Path draft = pidFile.resolveSibling(
                pidFile.getFileName() + "." + ProcessHandle.current().pid());
        Files.writeString(draft, process.pid() + " " + startOf(process) + "\n");
        Files.move(draft, pidFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Sends SIGTERM, and SIGKILL after the timeout. Returns whether SIGKILL was needed. */
    static boolean stop(ProcessHandle process, Duration timeout) {
        ProcessHandle last = wrapperOf(process);
        process.destroy();
        if (hasEnded(last, timeout)) {
            return false;
        }
        kill(process);
        return true;
    }

    /**
     * Sends SIGTERM repeatedly, which makes a worker skip draining, and SIGKILL after the timeout. Returns whether
     * SIGKILL was needed.
     */
    static boolean stopAtOnce(ProcessHandle process, Duration timeout) {
        ProcessHandle last = wrapperOf(process);
        long deadline = System.nanoTime() + timeout.toNanos();
        do {
            process.destroy();
            if (hasEnded(last, SIGNAL_INTERVAL)) {
                return false;
            }
        } while (System.nanoTime() < deadline);
        kill(process);
        return true;
    }

    /** Sends SIGKILL and waits up to ten seconds for the process to exit. */
    static void kill(ProcessHandle process) {
        ProcessHandle last = wrapperOf(process);
        process.destroyForcibly();
        hasEnded(last, Duration.ofSeconds(10));
    }

    private static boolean hasEnded(ProcessHandle process, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (isAlive(process)) {
                if (System.nanoTime() > deadline) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Treats a zombie as dead. An exited process keeps its id until its parent reaps it, which init may do late. */
    private static boolean isAlive(ProcessHandle process) {
        if (!process.isAlive()) {
            return false;
        }
        try {
            String stat = Files.readString(PROC.resolve(process.pid() + "/stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
        } catch (IOException | RuntimeException e) {
            return process.isAlive(); // Not Linux, or the process just exited.
        }
    }

    /** Returns the last lines of the log, without stack frames. */
    List<String> logTail(int lines) {
        try {
            byte[] all = Files.readAllBytes(log);
            int from = Math.max(0, all.length - TAIL_BYTES);
            List<String> tail = new String(all, from, all.length - from, java.nio.charset.StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.strip().startsWith("at ") && !line.isBlank())
                    .toList();
            return tail.subList(Math.max(0, tail.size() - lines), tail.size());
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the server inside a bubblewrap wrapper. Bubblewrap does not forward signals to its child. */
    private static ProcessHandle unwrapped(ProcessHandle process) {
        return isWrapper(process) ? process.children().findFirst().orElse(process) : process;
    }

    /**
     * Returns the server's wrapper, if any. It exits just after its child, and until then looks like a running server.
     */
    private static ProcessHandle wrapperOf(ProcessHandle process) {
        return process.parent().filter(ServerProcess::isWrapper).orElse(process);
    }

    private static boolean isWrapper(ProcessHandle process) {
        return process.info()
                .command()
                .filter(command -> command.endsWith("/bwrap"))
                .isPresent();
    }
}
