/**
 * Builds the response to {@code jangada jobs explain}: a job's history as text, and findings about failovers, lost
 * work, failures, checkpoints and speculation.
 */
@NullMarked
package dev.jangada.console.view.explain;

import org.jspecify.annotations.NullMarked;
