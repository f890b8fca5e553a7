/**
 * Runs one attempt in the calling thread. An attempt loads the job's class, then plans, maps, reduces, publishes or
 * aborts, and returns an outcome. The same code runs in the worker's process and in child JVMs.
 *
 * <p>Invariants:
 * <ul>
 * <li>Every exception, except for an exhausted heap, becomes an outcome with a message.
 * <li>Everything that an attempt prints goes to its own log.
 * </ul>
 *
 * <p>The subpackages do not depend on this package. {@code plan} and {@code resume} run two kinds of tasks.
 * {@code input} and {@code report} serve all kinds.
 *
 * <p>Thread pools, child processes and the session do not belong here.
 */
@NullMarked
package dev.jangada.worker.task;

import org.jspecify.annotations.NullMarked;
