/** Jobs that exist only for benchmarks. They use the public API, as a user's job would. */
@NullMarked
package dev.jangada.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
