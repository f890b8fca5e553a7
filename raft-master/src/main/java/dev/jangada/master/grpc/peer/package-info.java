/**
 * This master's gRPC clients for the other masters: status queries, reachability tracking and handshakes. Raft
 * replication does not use this package.
 */
@NullMarked
package dev.jangada.master.grpc.peer;

import org.jspecify.annotations.NullMarked;
