package dev.jangada.core.command;

/**
 * An entry of the cluster's event journal. It is shown to operators and affects no decision.
 *
 * @param subject {@code master/m1}, {@code worker/w1} or {@code job/job-7}; empty for the whole cluster
 * @param text a message that includes the cause
 * @param isResolved whether this event ends the condition that the previous event of the same kind and subject reported
 */
public record ClusterEvent(EventKind kind, String subject, String text, boolean isResolved) {}
