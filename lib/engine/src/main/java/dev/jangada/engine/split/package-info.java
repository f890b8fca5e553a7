/**
 * Prepares a step for execution: divides its input into splits, samples key ranges for a total order, and estimates the
 * size of its shuffle. The entry point is {@link dev.jangada.engine.split.SplitPlanner}.
 */
@NullMarked
package dev.jangada.engine.split;

import org.jspecify.annotations.NullMarked;
