package dev.jangada.core.command;

/**
 * Describes something that happened in the cluster, for operators. No decision depends on it.
 *
 * @param subject {@code master/m1}, {@code worker/w1} or {@code job/job-7}; empty for the cluster as a whole
 * @param text a sentence, with the cause
 * @param isOver whether it ends the condition that the last event of this kind and subject began
 */
public record ClusterEvent(EventKind kind, String subject, String text, boolean isOver) {}
