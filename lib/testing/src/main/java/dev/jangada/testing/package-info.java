/**
 * Runs programs in the unit tests of their authors: {@link dev.jangada.testing.LocalRun}.
 *
 * <p>It gives the graph of a definition ({@link dev.jangada.planner.graph.Node}) its meaning on plain collections, and is what the engine
 * is tested against. So it knows nothing but {@code dev.jangada.api}: no code that sorts, merges or groups is shared. It is made for
 * inputs that fit a test; nothing here spills, streams or starts a thread.
 */
@NullMarked
package dev.jangada.testing;

import org.jspecify.annotations.NullMarked;
