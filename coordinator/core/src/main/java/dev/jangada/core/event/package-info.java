/**
 * The events that decisions produce. An {@link dev.jangada.core.event.Event} changes the cluster state and is not
 * stored. A {@link dev.jangada.core.event.JobHistoryEvent} is stored with its job and shown to users.
 *
 * <p>All types are immutable. The code that applies events is in {@code state}.
 */
@NullMarked
package dev.jangada.core.event;

import org.jspecify.annotations.NullMarked;
