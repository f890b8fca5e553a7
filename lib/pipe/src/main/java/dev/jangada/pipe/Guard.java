package dev.jangada.pipe;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A shell that kills the processes of commands, which it watches one after another. For each, it reads the number of
 * the process group, waits for a list of other processes, and kills all of these. When its input ends, it also kills
 * every process whose environment has its mark. The input ends if this JVM is killed. Owned by the task's thread.
 */
final class Guard {
    private static final long TIMEOUT_SECONDS = 5;

    /**
     * All processes are stopped before the first is killed. Otherwise one could see its pipe close, and report that as
     * an error or take it for the end of its input. Later passes catch the processes that were started during an
     * earlier one. There are at least two, because a process has no readable environment while it is in {@code exec}.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            while read -r group; do
              read -r known
              for signal in STOP KILL; do kill "-$signal" $known "-$group"; done
            done
            for pass in 1 2 3 4 5; do
              files=$(grep -lsF "$0" /proc/[0-9]*/environ)
              [ -n "$files" ] || [ "$pass" = 1 ] || break
              for file in $files; do file=${file#/proc/}; kill -9 "${file%/environ}"; done
            done
            """;

    private final String mark;
    private final Process shell;
    private boolean hasEnded;

    private Guard(String mark, Process shell) {
        this.mark = mark;
        this.shell = shell;
    }

    static Guard start(Path directory) throws IOException {
        String mark = "jangada-" + UUID.randomUUID();
        ProcessBuilder builder = Shell.of(directory, SCRIPT, mark, Map.of("PATH", WorkingDirectory.systemPath()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        return new Guard(mark, Shell.start(builder));
    }

    String mark() {
        return mark;
    }

    Process shell() {
        return shell;
    }

    /** Returns whether it can watch another command. */
    boolean isAvailable() {
        return !hasEnded && shell.isAlive();
    }

    /** Begins to watch the process group of a command. */
    void watch(Process leader) throws IOException {
        send(leader.pid() + "\n");
    }

    /** Kills the watched process group, without waiting for that. Returns false if the guard itself was killed. */
    boolean killGroup() {
        try {
            send("\n");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void send(String text) throws IOException {
        shell.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    /** Kills the watched group, some other processes and all that have the mark, and waits until that is done. */
    void end(List<ProcessHandle> known) {
        hasEnded = true;
        try (OutputStream unused = shell.getOutputStream()) {
            send(known.stream().map(each -> each.pid() + " ").collect(Collectors.joining()));
        } catch (IOException e) {
            // The guard has been killed, so the worker's search for the processes of an executor must find the rest.
        }
        boolean wasInterrupted = Thread.interrupted(); // A cancelled attempt must wait for the guard too.
        try {
            shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            known.forEach(ProcessHandle::destroyForcibly);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
