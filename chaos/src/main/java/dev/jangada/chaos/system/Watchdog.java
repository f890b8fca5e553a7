package dev.jangada.chaos.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A shell that runs a cleanup script when it is closed or when this JVM ends, even by SIGKILL. The shell waits for the
 * end of its standard input, and this JVM holds the only other end of that pipe. Thread-safe.
 *
 * <p>A node cannot watch such a pipe itself, because it may be paused with SIGSTOP. The parent death signal of Linux
 * does not work either: it is sent when the thread that started the node ends.
 */
public final class Watchdog implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * Kills the processes whose environment has the entry $1, and their descendants, which may have another
     * environment. A process is stopped before its children are listed, so that it cannot start more of them.
     */
    private static final String KILL_MARKED = """
            end() {
                kill -STOP "$1"
                for child in $(grep -l "^PPid:[[:space:]]*$1\\$" /proc/[0-9]*/status | cut -d/ -f3); do end "$child"; done
                kill -KILL "$1"
            }
            for pid in $(grep -lzxF "$1" /proc/[0-9]*/environ | cut -d/ -f3); do end "$pid"; done
            """;

    private final Process shell;

    /** Starts a watchdog for a script of {@code sh}. The output of the script is discarded. */
    public Watchdog(String script, List<String> arguments) {
        List<String> command = new ArrayList<>();
        if (SystemCommands.missing("setsid").isEmpty()) {
            command.add("setsid"); // A signal to this JVM's process group must not end the watchdog.
        }
        command.addAll(List.of("sh", "-c", "read -r _\n" + script, "chaos-watchdog"));
        command.addAll(arguments);
        try {
            this.shell = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the shell that cleans up after this process", e);
        }
    }

    /**
     * Starts a watchdog that kills every process whose environment variable has the given value, with all of its
     * descendants. It has an effect only on Linux.
     */
    public static Watchdog killing(String variable, String value) {
        return new Watchdog(KILL_MARKED, List.of(variable + "=" + value));
    }

    /** Runs the script and waits up to a minute for it. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the pipe to the watchdog " + shell.pid(), e);
        }
        boolean unused = CommandResult.awaitEnd(shell, TIMEOUT);
    }
}
