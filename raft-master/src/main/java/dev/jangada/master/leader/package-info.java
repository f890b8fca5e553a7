/**
 * The work of the Raft leader. {@link dev.jangada.master.leader.LeaderTerm} turns client requests and worker reports
 * into batches of commands, runs the scheduling policies, and sends directives to workers.
 * {@link dev.jangada.master.leader.LeaderSession} is the thread that drives it.
 *
 * <p>All state in this package is discarded when the term ends, and losing it loses no work. Directives are computed
 * from the replicated state and are never stored. gRPC streams belong in {@code master.grpc}, and decisions in the
 * core.
 */
@NullMarked
package dev.jangada.master.leader;

import org.jspecify.annotations.NullMarked;
