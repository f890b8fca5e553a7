/**
 * The sources that a map task can read: input files, named data sets, generated numbers and the results of earlier
 * steps. A source lists its input for the split planner and opens one split for a task.
 */
@NullMarked
package dev.jangada.engine.source;

import org.jspecify.annotations.NullMarked;
