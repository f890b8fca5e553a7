/** TODO describe this package. */
@NullMarked
package dev.jangada.simulator.event;

import org.jspecify.annotations.NullMarked;
