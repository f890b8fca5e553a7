/**
 * Builds the messages that the leader sends to workers from the replicated state. Tracking what each worker already
 * knows belongs in {@code master.leader}.
 */
@NullMarked
package dev.jangada.master.leader.message;

import org.jspecify.annotations.NullMarked;
