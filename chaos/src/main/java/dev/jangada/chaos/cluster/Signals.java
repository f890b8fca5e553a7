package dev.jangada.chaos.cluster;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Sends the signals that Java has no API for, using the POSIX {@code kill} command. */
public final class Signals {
    private static final int TIMEOUT_SECONDS = 10;

    private Signals() {}

    /** Pauses a process with SIGSTOP. */
    public static void stop(long pid) {
        send("STOP", pid);
    }

    /** Resumes a process with SIGCONT. */
    public static void resume(long pid) {
        send("CONT", pid);
    }

    /** Makes a JVM print a thread dump, with SIGQUIT. */
    public static void printStacks(long pid) {
        send("QUIT", pid);
    }

    private static void send(String signal, long pid) {
        try {
            Process kill = new ProcessBuilder("kill", "-" + signal, String.valueOf(pid))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!kill.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new IllegalStateException("process " + pid + " cannot be sent SIG" + signal
                        + ": it has exited or belongs to another user");
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot run the command 'kill' to send SIG" + signal, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while sending SIG" + signal + " to " + pid, e);
        }
    }
}
