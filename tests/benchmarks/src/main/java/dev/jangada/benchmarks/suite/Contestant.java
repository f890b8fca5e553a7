package dev.jangada.benchmarks.suite;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A system that runs benchmark workloads, such as Jangada or Spark. */
interface Contestant extends AutoCloseable {
    /** Returns the name to show in result tables. */
    String name();

    /** Starts any services that the workload needs. This time is not measured. */
    default void open(Workload workload) throws Exception {}

    /** Returns the command that runs the workload once, or empty if this system does not support it. */
    Optional<List<String>> command(Workload workload, Path input, Path output);

    /** Stops what {@link #open} has started. */
    @Override
    default void close() throws Exception {}

    /** Returns whether a run may speed up the next one, so that the first run must not be measured. */
    default boolean needsWarmUp() {
        return true;
    }
}
