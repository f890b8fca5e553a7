package dev.jangada.pipe;

import dev.jangada.api.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operating system processes of one command. Owned by the task's thread.
 *
 * <p>A <i>supervisor</i> shell runs the command and reports on the standard error how it ended. It stays alive until
 * the output has ended, because the JDK closes the pipes of a process that exits, and would cut off the output of its
 * children.
 *
 * <p>A <i>guard</i> shell waits for a list of processes, or for the end of its standard input. It then kills these, the
 * command's process group and every process whose environment has the command's mark. The input ends if this JVM is
 * killed.
 */
final class ProcessTree {
    private static final String SHELL = "/bin/sh";
    private static final String MARK_VARIABLE = "JANGADA_COMMAND";
    private static final long GUARD_TIMEOUT_SECONDS = 5;

    /** All input consists of whole lines, so {@code read} succeeds exactly if the command has left some unread. */
    private static final String SUPERVISOR = """
            {
              "$@" REDIRECTIONS
              printf '\\n%s %s\\n' "$0" $? >&2
              if read -r jangada_line; then printf '\\n%s unread\\n' "$0"; else printf '\\n%s read\\n' "$0"; fi >&2
            } | command -p cat
            """;

    /**
     * All processes are stopped before the first is killed. Otherwise one could see its pipe close, and report that as
     * an error or take it for the end of its input. Later passes catch the processes that were started during an
     * earlier one. There are at least two, because a process has no readable environment while it is in {@code exec}.
     */
    private static final String GUARD = """
            trap '' HUP INT TERM
            read -r group
            read -r known
            [ -z "$group" ] || for signal in STOP KILL; do kill "-$signal" $known "-$group"; done
            for pass in 1 2 3 4 5; do
              files=$(grep -lsF "$0" /proc/[0-9]*/environ)
              [ -n "$files" ] || [ "$pass" = 1 ] || break
              for file in $files; do file=${file#/proc/}; kill -9 "${file%/environ}"; done
            done
            """;

    /** The word that starts the supervisor's reports. */
    private final String mark;

    private final Process guard;
    private final Process supervisor;
    private final MemoryWatch memory;

    ProcessTree(String mark, Process guard, Process supervisor, MemoryWatch memory) {
        this.mark = mark;
        this.guard = guard;
        this.supervisor = supervisor;
        this.memory = memory;
    }

    String mark() {
        return mark;
    }

    Process supervisor() {
        return supervisor;
    }

    MemoryWatch memory() {
        return memory;
    }

    /** Adds the mark by which the guard finds a process to an environment, and returns it. */
    Map<String, String> marked(Map<String, String> environment) {
        environment.put(MARK_VARIABLE, mark);
        return environment;
    }

    /** From now on, only {@link #kill} or the end of this JVM ends the processes. */
    void outliveJob() {
        StartedProcesses.exempt(guard);
        StartedProcesses.exempt(supervisor);
    }

    /** Starts a command in its working directory. */
    static ProcessTree start(Command command, DataChannels channels, WorkingDirectory directory, String host)
            throws IOException {
        Map<String, String> environment = directory.environment(command, host);
        List<String> words = ExitCodes.checkedWords(command);
        String searchPath = environment.getOrDefault("PATH", "");
        words.set(0, directory.requireProgram(words.get(0), searchPath, host).toString());
        String mark = "jangada-" + UUID.randomUUID();
        environment.put(MARK_VARIABLE, mark);

        ProcessBuilder guarding = shell(directory, GUARD, mark, Map.of("PATH", WorkingDirectory.systemPath()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        String script = SUPERVISOR.replace("REDIRECTIONS", channels.redirections());
        ProcessBuilder supervising = shell(directory, script, mark, environment);
        supervising.command().addAll(words);
        ShippedFiles.EXECUTION.readLock().lock();
        try {
            return start(mark, guarding, supervising);
        } finally {
            ShippedFiles.EXECUTION.readLock().unlock();
        }
    }

    private static ProcessTree start(String mark, ProcessBuilder guarding, ProcessBuilder supervising)
            throws IOException {
        Process guard = guarding.start();
        try {
            Process supervisor = supervising.start();
            guard.getOutputStream().write((supervisor.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
            guard.getOutputStream().flush();
            return new ProcessTree(mark, guard, supervisor, new MemoryWatch(supervisor, ContainerMemory.OWN));
        } catch (IOException | RuntimeException e) {
            guard.getOutputStream().close();
            throw e;
        }
    }

    /**
     * Where {@code setsid} exists, the shell gets its own process group, which Ctrl-C on the terminal does not reach.
     */
    private static ProcessBuilder shell(
            WorkingDirectory directory, String script, String mark, Map<String, String> environment) {
        List<String> words = new ArrayList<>();
        directory.find("setsid", "/usr/bin:/bin").ifPresent(setsid -> words.add(setsid.toString()));
        words.addAll(List.of(SHELL, "-c", script, mark));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.path().toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    /** Kills all processes that remain, and waits until that is done. */
    void kill() throws InterruptedException {
        // Without /proc and setsid, this is the only way to find them.
        List<ProcessHandle> known = supervisor.isAlive()
                ? Stream.concat(Stream.of(supervisor.toHandle()), supervisor.descendants())
                        .toList()
                : List.of();
        try (OutputStream out = guard.getOutputStream()) {
            String ids = known.stream().map(each -> each.pid() + " ").collect(Collectors.joining());
            out.write(ids.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // The guard has been killed, so the worker's search for the processes of an executor must find the rest.
        }
        boolean wasInterrupted = Thread.interrupted(); // A cancelled attempt must wait for the guard too.
        try {
            guard.waitFor(GUARD_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } finally {
            known.forEach(ProcessHandle::destroyForcibly);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
