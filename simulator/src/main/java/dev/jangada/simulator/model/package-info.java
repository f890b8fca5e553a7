/** TODO describe this package. */
@NullMarked
package dev.jangada.simulator.model;

import org.jspecify.annotations.NullMarked;
