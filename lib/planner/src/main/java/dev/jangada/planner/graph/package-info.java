/** TODO describe this package. */
@NullMarked
package dev.jangada.planner.graph;

import org.jspecify.annotations.NullMarked;
