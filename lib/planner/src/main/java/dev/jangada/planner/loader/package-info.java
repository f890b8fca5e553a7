/** TODO describe this package. */
@NullMarked
package dev.jangada.planner.loader;

import org.jspecify.annotations.NullMarked;
