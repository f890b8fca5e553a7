/**
 * Measures real masters under the load of a large cluster. The workers are simulated: they speak the real protocol but
 * execute nothing.
 */
@NullMarked
package dev.jangada.benchmarks.load;

import org.jspecify.annotations.NullMarked;
