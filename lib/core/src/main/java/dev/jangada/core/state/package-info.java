/**
 * The replicated state and the facts that change it. {@link dev.jangada.core.state.ClusterState#apply} is the
 * only way in; everything else here reads. Each noun has its states, its table of transitions and its class.
 *
 * <p>Invariants: {@link dev.jangada.core.state.Invariants}. What does not belong here: deciding whether a
 * command may be done (package {@code decide}) and choosing what should be done (package {@code policy}).
 */
@NullMarked
package dev.jangada.core.state;

import org.jspecify.annotations.NullMarked;
