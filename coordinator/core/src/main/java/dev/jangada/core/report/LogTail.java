package dev.jangada.core.report;

import dev.jangada.core.AttemptId;

/**
 * The last output of an attempt that the leader has received.
 *
 * @param text at most 2,000 characters
 */
public record LogTail(AttemptId attempt, String text) {}
