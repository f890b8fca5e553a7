/** The programs of {@code tests/benchmarks/compare}. They use only the public API, and run from a jar of their own. */
@NullMarked
package dev.jangada.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
