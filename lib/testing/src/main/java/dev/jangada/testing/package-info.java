/**
 * Unit testing for jobs. See {@link dev.jangada.testing.LocalRun}.
 *
 * <p>This package interprets a job graph on in-memory collections. It is also the reference against which the engine is
 * tested, so it shares no code for sorting, merging or grouping with the engine. It is meant for small inputs: it does
 * not spill, stream or start threads.
 */
@NullMarked
package dev.jangada.testing;

import org.jspecify.annotations.NullMarked;
