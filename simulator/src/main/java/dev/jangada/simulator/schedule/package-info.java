/** TODO describe this package. */
@NullMarked
package dev.jangada.simulator.schedule;

import org.jspecify.annotations.NullMarked;
