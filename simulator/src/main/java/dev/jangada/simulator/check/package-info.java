/**
 * The names of the properties that a simulation checks and of the rare situations that it must reach. The code that
 * performs the checks is in the parent package.
 */
@NullMarked
package dev.jangada.simulator.check;

import org.jspecify.annotations.NullMarked;
