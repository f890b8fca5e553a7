/** What map and reduce tasks spend their time in, measured alone by JMH on the data of the whole jobs. */
@NullMarked
package dev.jangada.benchmarks.kernels;

import org.jspecify.annotations.NullMarked;
