/**
 * How far a job has come: its finished steps, its checkpoints, its totals, and whether it is suspended.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.progress;

import org.jspecify.annotations.NullMarked;
