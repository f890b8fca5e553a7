/** TODO describe this package. */
@NullMarked
package dev.jangada.planner.transform;

import org.jspecify.annotations.NullMarked;
