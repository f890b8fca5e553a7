package dev.jangada.worker;

import dev.jangada.worker.executor.process.Sandbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The settings of a worker's executor.
 *
 * @param kind whether attempts run in child JVMs or in the worker's process
 * @param memoryBytes the maximum heap of each child JVM, or the heap that in-process attempts may use
 * @param options additional JVM options for child JVMs
 * @param spares the number of child JVMs to start in advance
 * @param environment the names of additional environment variables to pass to child JVMs
 * @param sandbox the sandbox in which child JVMs run
 */
public record ExecutorSettings(
        ExecutorKind kind,
        long memoryBytes,
        List<String> options,
        int spares,
        Set<String> environment,
        Sandbox sandbox) {

    private static final long MIN_MEMORY = 64L << 20;
    private static final long DEFAULT_MEMORY_PER_SLOT = 384L << 20;
    private static final int MAX_SPARES = 100;

    /** Copies the collections. */
    public ExecutorSettings {
        options = List.copyOf(options);
        environment = Set.copyOf(environment);
    }

    /** Returns the default settings for one child JVM per job, sized for {@code slots} attempts, with one spare. */
    public static ExecutorSettings childJvms(int slots) {
        return new ExecutorSettings(
                ExecutorKind.CHILD_JVM, DEFAULT_MEMORY_PER_SLOT * slots, List.of(), 1, Set.of(), Sandbox.NONE);
    }

    /** Returns settings for running attempts in this process, with its whole heap. */
    public static ExecutorSettings ownProcess() {
        return new ExecutorSettings(
                ExecutorKind.IN_PROCESS, Runtime.getRuntime().maxMemory(), List.of(), 0, Set.of(), Sandbox.NONE);
    }

    /** Returns one message per invalid setting. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (memoryBytes < MIN_MEMORY) {
            problems.add("A worker needs at least " + (MIN_MEMORY >> 20) + " MiB of memory, not " + (memoryBytes >> 20)
                    + " MiB.");
        }
        if (spares < 0 || spares > MAX_SPARES) {
            problems.add("A worker has 0 to " + MAX_SPARES + " spare executors, not " + spares + ".");
        }
        return problems;
    }
}
