/**
 * What a user asks for: the specification of a job, and the changes that a resume makes to it.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.spec;

import org.jspecify.annotations.NullMarked;
