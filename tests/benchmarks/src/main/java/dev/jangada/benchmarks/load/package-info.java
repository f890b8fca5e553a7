/**
 * A coordinator under the load of a large cluster: real masters, and workers that speak the real protocol and do no work.
 */
@NullMarked
package dev.jangada.benchmarks.load;

import org.jspecify.annotations.NullMarked;
