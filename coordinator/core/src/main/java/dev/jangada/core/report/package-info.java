/**
 * What workers report about themselves, their attempts and their outputs. The core validates or truncates each report
 * before it stores it.
 *
 * <p>These values are immutable. They are stored in the log or in snapshots, so changing one needs a new log format.
 */
@NullMarked
package dev.jangada.core.report;

import org.jspecify.annotations.NullMarked;
