/**
 * The leader's scheduling and failure detection policies. They compute commands to propose from the replicated state,
 * the leader's own observations and the current time.
 *
 * <p>Policies never change the replicated state. A wrong policy can waste work but cannot violate safety, because the
 * coordinator refuses invalid commands.
 */
@NullMarked
package dev.jangada.core.policy;

import org.jspecify.annotations.NullMarked;
