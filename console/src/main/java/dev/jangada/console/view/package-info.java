/**
 * Builds the API messages that describe steps, attempts, events and usage, from the replicated state and the leader's
 * soft state.
 *
 * <p>The code here and in the subpackages is pure and reads no clock. It runs under the state lock, so it must be fast
 * and must not leak references to the state.
 */
@NullMarked
package dev.jangada.console.view;

import org.jspecify.annotations.NullMarked;
