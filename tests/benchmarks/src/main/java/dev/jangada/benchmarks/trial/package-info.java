/**
 * A trial of a large cluster of real processes, each on its own host of the test bed. The code that checks an output
 * uses nothing of the product.
 */
@NullMarked
package dev.jangada.benchmarks.trial;

import org.jspecify.annotations.NullMarked;
