/**
 * What the cluster remembers beyond its jobs and workers: terms, incarnations, dates, revocations and used tokens.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.cluster;

import org.jspecify.annotations.NullMarked;
