package dev.jangada.worker;

import dev.jangada.worker.executor.process.Sandbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Holds the settings of a worker's executor.
 *
 * @param kind in child JVMs, or in the worker's own process
 * @param memoryBytes heap for attempts: of each child JVM, or of what this process may use for them
 * @param options further options for child JVMs
 * @param spares how many child JVMs are started before there is a job for them
 * @param environment names of variables that child JVMs get beside the usual ones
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

    /** A child JVM per job, for so many attempts at once, and a spare one. */
    public static ExecutorSettings childJvms(int slots) {
        return new ExecutorSettings(
                ExecutorKind.CHILD_JVM, DEFAULT_MEMORY_PER_SLOT * slots, List.of(), 1, Set.of(), Sandbox.NONE);
    }

    /** This process, with all the heap that it may have. */
    public static ExecutorSettings ownProcess() {
        return new ExecutorSettings(
                ExecutorKind.IN_PROCESS, Runtime.getRuntime().maxMemory(), List.of(), 0, Set.of(), Sandbox.NONE);
    }

    /** What is wrong, a sentence each; empty if nothing. */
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
