/**
 * Compiles a job definition into the steps that workers run.
 *
 * <p>{@link dev.jangada.planner.JobGraph#of} calls the definition's {@code define} method, records the operators as a
 * graph, and validates it. {@link dev.jangada.planner.JobGraph#step} then compiles one
 * {@link dev.jangada.planner.PhysicalStep} at a time. See {@code docs/internals/planner.md}.
 *
 * <p>The planner performs no I/O on job data and starts no threads. Record types are erased to {@code Object}, because
 * the typed API has already checked them.
 */
@NullMarked
package dev.jangada.planner;

import org.jspecify.annotations.NullMarked;
