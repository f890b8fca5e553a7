/**
 * Ids, log positions and limits that all packages of the core share.
 *
 * <p>The core is the deterministic state machine that the masters replicate. It turns each command into events and a
 * reply, and only events change its state. The same commands therefore give the same state on every replica.
 *
 * <p>No package of the core may use clocks, randomness, threads, I/O, logging, iteration in hash order, Ratis or
 * protobuf.
 */
@NullMarked
package dev.jangada.core;

import org.jspecify.annotations.NullMarked;
