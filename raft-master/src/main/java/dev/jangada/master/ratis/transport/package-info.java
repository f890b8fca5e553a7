/**
 * The Raft port: TLS, connection limits, and gRPC interceptors that restrict callers and work around safety problems in
 * Ratis.
 */
@NullMarked
package dev.jangada.master.ratis.transport;

import org.jspecify.annotations.NullMarked;
