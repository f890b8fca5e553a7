/**
 * Finds how far the operators of a map task can work on the columns of a table instead of its records.
 *
 * <p>A plan changes neither a result nor a failure. It only leaves out or moves calls of pure functions, and the
 * creation of plain records. Whatever it does not understand gets records.
 */
@NullMarked
package dev.jangada.planner.column;

import org.jspecify.annotations.NullMarked;
