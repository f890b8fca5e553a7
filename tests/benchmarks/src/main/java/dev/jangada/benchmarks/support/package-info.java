/** TODO describe this package. */
@NullMarked
package dev.jangada.benchmarks.support;

import org.jspecify.annotations.NullMarked;
