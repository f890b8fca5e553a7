/**
 * The plan of a step: its splits, its reduce tasks, the measured size of its shuffle, and the step that follows.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.plan;

import org.jspecify.annotations.NullMarked;
