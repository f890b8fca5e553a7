/** JMH microbenchmarks of the inner loops of map and reduce tasks, on the same kinds of data as the end-to-end jobs. */
@NullMarked
package dev.jangada.benchmarks.kernels;

import org.jspecify.annotations.NullMarked;
