/** The benchmark command line, and the benchmarks for latency, scheduling, failures, security and the console. */
@NullMarked
package dev.jangada.benchmarks;

import org.jspecify.annotations.NullMarked;
