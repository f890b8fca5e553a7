/** TODO describe this package. */
@NullMarked
package dev.jangada.planner.shuffle;

import org.jspecify.annotations.NullMarked;
