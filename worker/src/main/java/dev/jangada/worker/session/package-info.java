/**
 * The worker's side of the session with the leader.
 *
 * <p>{@link dev.jangada.worker.session.WorkerCore} makes the decisions. It has no clock, threads or I/O, so the
 * simulator can run it. {@link dev.jangada.worker.session.Session} is the thread that owns the core, connects to the
 * leader, and performs the core's instructions.
 *
 * <p>Invariants:
 * <ul>
 * <li>Messages from a term lower than the highest one seen are ignored.
 * <li>An outcome is sent again after each Welcome until the leader acknowledges it.
 * <li>Losing the leader stops no attempt. Being fenced stops all attempts and deletes their files.
 * </ul>
 */
@NullMarked
package dev.jangada.worker.session;

import org.jspecify.annotations.NullMarked;
