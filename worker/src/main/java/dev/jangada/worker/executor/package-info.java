/**
 * The {@link dev.jangada.worker.executor.Executor} interface, and the executor that runs attempts in threads of the
 * current JVM. The subpackage {@code process} runs them in one child JVM per job instead, so that user code that
 * crashes, exits or runs out of memory affects only its own job.
 *
 * <p>Invariants:
 * <ul>
 * <li>Every started attempt is reported as finished exactly once.
 * <li>An executor belongs to one epoch of the worker.
 * </ul>
 */
@NullMarked
package dev.jangada.worker.executor;

import org.jspecify.annotations.NullMarked;
