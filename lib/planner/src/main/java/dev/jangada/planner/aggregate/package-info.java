/**
 * Computes several aggregates of a group in one pass. Every partial result is exact, so the result does not depend on
 * how the records are divided among tasks.
 */
@NullMarked
package dev.jangada.planner.aggregate;

import org.jspecify.annotations.NullMarked;
