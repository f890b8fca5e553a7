/**
 * The mutable replicated state and the code that applies events to it.
 *
 * <p>{@link dev.jangada.core.state.ClusterState#apply} is the only way to change the state. All mutators are
 * package-private, which is why the state classes and their appliers share one package.
 * {@link dev.jangada.core.state.Invariants} lists the properties that hold between commands.
 *
 * <p>Deciding whether a command is allowed belongs in {@code decide}, and choosing commands belongs in {@code policy}.
 */
@NullMarked
package dev.jangada.core.state;

import org.jspecify.annotations.NullMarked;
