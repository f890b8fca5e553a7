/** TODO describe this package. */
@NullMarked
package dev.jangada.planner;

import org.jspecify.annotations.NullMarked;
