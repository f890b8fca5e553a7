/**
 * The master process: the coordinator core, replicated with Raft and served over gRPC. A master never runs user code or
 * reads user data.
 */
@NullMarked
package dev.jangada.master;

import org.jspecify.annotations.NullMarked;
