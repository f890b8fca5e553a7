package dev.jangada.chaos.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sends the signals that Java has no API for, using the {@code kill} command of the shell. A process that has exited is
 * skipped. Methods throw {@link UncheckedIOException} if a running process cannot be signalled.
 */
public final class Signals {
    private Signals() {}

    /** Pauses processes with SIGSTOP. */
    public static void stop(Collection<ProcessHandle> processes) {
        send("STOP", processes);
    }

    /** Resumes processes with SIGCONT. */
    public static void resume(Collection<ProcessHandle> processes) {
        send("CONT", processes);
    }

    /** Makes JVMs print a thread dump, with SIGQUIT. */
    public static void printStacks(Collection<ProcessHandle> processes) {
        send("QUIT", processes);
    }

    private static void send(String signal, Collection<ProcessHandle> processes) {
        List<ProcessHandle> running =
                processes.stream().filter(ProcessHandle::isAlive).toList();
        String pids =
                running.stream().map(process -> String.valueOf(process.pid())).collect(Collectors.joining(" "));
        try {
            if (!running.isEmpty()) {
                SystemCommands.run("sh", "-c", "kill -" + signal + " " + pids);
            }
        } catch (IOException e) {
            // The command also fails if a process has just exited. It has then signalled the others.
            if (running.stream().allMatch(ProcessHandle::isAlive)) {
                throw new UncheckedIOException("cannot send SIG" + signal + " to " + pids, e);
            }
        }
    }
}
