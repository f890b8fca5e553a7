/** TODO describe this package. */
@NullMarked
package dev.jangada.simulator.check;

import org.jspecify.annotations.NullMarked;
