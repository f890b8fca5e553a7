/**
 * The data path: runs the tasks of a step, from input bytes to output bytes. See {@code docs/internals/engine.md}.
 *
 * <p>{@link dev.jangada.engine.split.SplitPlanner} divides the input, {@link dev.jangada.engine.MapRunner} runs a map
 * task, and {@link dev.jangada.engine.ReduceRunner} runs a reduce task. Each call runs in the caller's thread and
 * leaves behind only the files named in its result. The engine has no networking and starts no threads. The worker
 * supplies segments, cancellation and progress reporting.
 *
 * <p>Invariant: the bytes that a task writes depend only on the step, the task and its input. They do not depend on
 * memory budgets, the number of spills, or the order in which segments arrive.
 */
@NullMarked
package dev.jangada.engine;

import org.jspecify.annotations.NullMarked;
