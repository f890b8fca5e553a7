/**
 * The worker's side of executor JVMs: starting, pooling and sandboxing them, and deciding which attempt caused a crash.
 * {@link dev.jangada.worker.executor.process.ChildExecutor} is the entry point.
 *
 * <p>Invariant: a JVM that has run user code never runs another job.
 */
@NullMarked
package dev.jangada.worker.executor.process;

import org.jspecify.annotations.NullMarked;
