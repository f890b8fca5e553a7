package dev.jangada.pipe;

import dev.jangada.api.Command;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The operating system processes of one command. Owned by the task's thread.
 *
 * <p>A <i>supervisor</i> shell runs the command and reports on the standard error how it ended. It stays alive until
 * the output has ended, because the JDK closes the pipes of a process that exits, and would cut off the output of its
 * children.
 *
 * <p>A {@link Guard} kills the processes, even if this JVM is killed.
 */
final class ProcessTree {
    private static final String MARK_VARIABLE = "JANGADA_COMMAND";

    /** All input consists of whole lines, so {@code read} succeeds exactly if the command has left some unread. */
    private static final String SUPERVISOR = """
            {
              "$@" REDIRECTIONS
              printf '\\n%s %s\\n' "$0" $? >&2
              if read -r jangada_line; then printf '\\n%s unread\\n' "$0"; else printf '\\n%s read\\n' "$0"; fi >&2
            } | command -p cat
            """;

    private final Guard guard;
    private final Process supervisor;
    private final MemoryWatch memory;

    private ProcessTree(Guard guard, Process supervisor, MemoryWatch memory) {
        this.guard = guard;
        this.supervisor = supervisor;
        this.memory = memory;
    }

    /** Returns the word that starts the supervisor's reports. */
    String mark() {
        return guard.mark();
    }

    Process supervisor() {
        return supervisor;
    }

    MemoryWatch memory() {
        return memory;
    }

    /** Adds the mark by which the guard finds a process to an environment, and returns it. */
    Map<String, String> marked(Map<String, String> environment) {
        environment.put(MARK_VARIABLE, mark());
        return environment;
    }

    /** From now on, only {@link #kill} or the end of this JVM ends the processes. */
    void outliveJob() {
        StartedProcesses.exempt(guard.shell());
        StartedProcesses.exempt(supervisor);
    }

    /** Starts a command in its working directory. The guard is ended if that fails. */
    static ProcessTree start(
            Command command, DataChannels channels, WorkingDirectory directory, Guard guard, String host)
            throws IOException {
        try {
            Map<String, String> environment = directory.environment(command, host);
            List<String> words = ExitCodes.checkedWords(command);
            String searchPath = environment.getOrDefault("PATH", "");
            words.set(
                    0, directory.requireProgram(words.get(0), searchPath, host).toString());
            environment.put(MARK_VARIABLE, guard.mark());
            String script = SUPERVISOR.replace("REDIRECTIONS", channels.redirections());
            ProcessBuilder supervising = Shell.of(directory.path(), script, guard.mark(), environment);
            supervising.command().addAll(words);
            Process supervisor = Shell.start(supervising);
            guard.watch(supervisor);
            return new ProcessTree(guard, supervisor, new MemoryWatch(supervisor, ContainerMemory.OWN));
        } catch (IOException | RuntimeException e) {
            guard.end(List.of());
            throw e;
        }
    }

    /**
     * Kills what remains in the process group of a command that has exited, and keeps the guard for another command.
     * Returns whether that was possible.
     */
    boolean killGroup() {
        return guard.killGroup();
    }

    /** Kills all processes that remain, and waits until that is done. */
    void kill() {
        // Without /proc and setsid, this is the only way to find them.
        guard.end(
                supervisor.isAlive()
                        ? Stream.concat(Stream.of(supervisor.toHandle()), supervisor.descendants())
                                .toList()
                        : List.of());
    }
}
