/**
 * Fuzz tests for decoders. A normal build runs only the seeds. With {@code JAZZER_FUZZ=1}, each test searches for new
 * inputs for its {@code maxDuration}.
 */
@NullMarked
package dev.jangada.engine.fuzz;

import org.jspecify.annotations.NullMarked;
