/**
 * End-to-end benchmarks that compare Jangada with other systems or builds on the same machine. The systems take turns
 * for several rounds, each command is timed from start to exit, and all outputs are compared.
 */
@NullMarked
package dev.jangada.benchmarks.suite;

import org.jspecify.annotations.NullMarked;
