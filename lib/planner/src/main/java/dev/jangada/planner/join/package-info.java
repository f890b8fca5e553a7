/** Expresses joins as groupings, and provides the operators of each join strategy. */
@NullMarked
package dev.jangada.planner.join;

import org.jspecify.annotations.NullMarked;
