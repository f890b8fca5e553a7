package dev.jangada.master.leader;

import dev.jangada.master.replication.FatalErrorHandler;
import java.util.function.LongSupplier;

/**
 * The dependencies of a leader other than the replicated core.
 *
 * @param self this master's id
 * @param clusterId the cluster's id
 * @param incarnation the id for a cluster incarnation that starts under this leader; random for each process
 * @param settings timeouts and limits
 * @param clock monotonic time in milliseconds
 * @param logClock the log time in milliseconds, which the entries of this leader carry
 * @param jobs is notified of job changes
 * @param fatal ends the process after an unrecoverable bug
 * @param warehouse the location in which every user may create data sets; may be empty
 */
public record LeaderContext(
        String self,
        String clusterId,
        String incarnation,
        LeaderSettings settings,
        LongSupplier clock,
        LongSupplier logClock,
        JobObserver jobs,
        FatalErrorHandler fatal,
        String warehouse) {

    /** Creates the context of a cluster without a warehouse. */
    public LeaderContext(
            String self,
            String clusterId,
            String incarnation,
            LeaderSettings settings,
            LongSupplier clock,
            LongSupplier logClock,
            JobObserver jobs,
            FatalErrorHandler fatal) {
        this(self, clusterId, incarnation, settings, clock, logClock, jobs, fatal, "");
    }
}
