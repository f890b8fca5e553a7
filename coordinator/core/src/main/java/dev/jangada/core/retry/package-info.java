/**
 * The failures that the core remembers, because they decide where and how a task runs again.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.retry;

import org.jspecify.annotations.NullMarked;
