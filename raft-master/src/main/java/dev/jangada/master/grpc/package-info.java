/**
 * The gRPC server on a master's API port, and the parts that all services share: authorization, quotas, the leader
 * check, and the mapping of errors to statuses. The services are in {@code master.grpc.service}.
 */
@NullMarked
package dev.jangada.master.grpc;

import org.jspecify.annotations.NullMarked;
