package dev.jangada.master.leader;

import dev.jangada.master.replication.FatalErrorHandler;
import java.util.function.LongSupplier;

/**
 * Provides a leader with its collaborators besides the replicated core.
 *
 * @param self this master's id
 * @param clusterId id of the cluster
 * @param incarnation what to call a life of the cluster that begins with this leader; random for each process
 * @param settings times and bounds
 * @param clock monotonic, in ms
 * @param wallClock ms since the Unix epoch, as in the stamps of the log
 * @param jobs is told which jobs changed
 * @param fatal is told of a bug that makes it impossible to go on; ends the process
 */
public record LeaderContext(
        String self,
        String clusterId,
        String incarnation,
        LeaderSettings settings,
        LongSupplier clock,
        LongSupplier wallClock,
        JobObserver jobs,
        FatalErrorHandler fatal) {
    /** The machine's monotonic clock. */
    public static long monotonicMillis() {
        return System.nanoTime() / 1_000_000;
    }
}
