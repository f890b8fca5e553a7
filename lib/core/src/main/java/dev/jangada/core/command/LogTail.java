package dev.jangada.core.command;

import dev.jangada.core.AttemptId;

/**
 * Holds the last output that an attempt printed, as far as it was reported to the leader.
 *
 * @param text at most 2,000 characters
 */
public record LogTail(AttemptId attempt, String text) {}
