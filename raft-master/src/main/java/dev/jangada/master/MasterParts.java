package dev.jangada.master;

import com.codahale.metrics.Timer;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.grpc.service.WorkerQueries;
import java.util.function.LongSupplier;

/**
 * The parts of a master that a {@link MasterExtension} may use. All are thread-safe, and the master closes them.
 *
 * @param configuration the master's configuration, with the actual ports
 * @param guard checks requests, and gives access to the replicated core and the leader's session
 * @param callers checks the role of a caller
 * @param peers calls the other masters
 * @param workers sends queries to workers
 * @param lastLogIndex returns the index of the last entry in this master's log
 * @param commitTimes measures the time from proposing a log entry to applying it
 */
public record MasterParts(
        MasterConfiguration configuration,
        RequestGuard guard,
        Authorization callers,
        PeerCalls peers,
        WorkerQueries workers,
        LongSupplier lastLogIndex,
        Timer commitTimes) {}
