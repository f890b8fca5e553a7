/**
 * Immutable values that the cluster state and its events contain, and the functions that hash and measure them.
 *
 * <p>These values are stored in snapshots and are part of the state hash. They do not refer to the mutable classes in
 * {@code state}.
 */
@NullMarked
package dev.jangada.core.value;

import org.jspecify.annotations.NullMarked;
