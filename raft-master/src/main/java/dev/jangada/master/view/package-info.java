/**
 * Builds the API messages that describe jobs, workers and the last failover, from the replicated state and the leader's
 * soft state. Clients need these to wait for a job or to drain a worker. All other views are in the module
 * {@code console}.
 *
 * <p>The code runs under the state lock, so it must be fast and must not leak references to the state.
 */
@NullMarked
package dev.jangada.master.view;

import org.jspecify.annotations.NullMarked;
