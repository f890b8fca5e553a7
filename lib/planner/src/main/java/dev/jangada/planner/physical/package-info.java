/** TODO describe this package. */
@NullMarked
package dev.jangada.planner.physical;

import org.jspecify.annotations.NullMarked;
