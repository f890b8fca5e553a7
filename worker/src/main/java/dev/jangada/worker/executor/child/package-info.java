/**
 * The code that runs inside an executor JVM. {@link dev.jangada.worker.executor.child.ExecutorMain} is its main class.
 * The worker also uses this package to decode a child's events and to kill its descendants.
 *
 * <p>Invariant: a child outlives its worker by at most a few seconds.
 */
@NullMarked
package dev.jangada.worker.executor.child;

import org.jspecify.annotations.NullMarked;
