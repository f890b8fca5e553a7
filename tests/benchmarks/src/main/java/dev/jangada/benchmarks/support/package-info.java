/** Shared benchmark infrastructure: a local cluster, input generators and summary statistics. */
@NullMarked
package dev.jangada.benchmarks.support;

import org.jspecify.annotations.NullMarked;
