/**
 * The benchmark jobs as plain Java programs, with the records and functions of the real jobs but without the engine.
 *
 * <p>They use all cores, keep everything in memory, and have no checksums, counters or fault tolerance. Their times show
 * how much of a job's time is due to its own code and to the JVM. They use only the JDK's collections, so the engine can
 * be faster.
 */
@NullMarked
package dev.jangada.benchmarks.floor;

import org.jspecify.annotations.NullMarked;
