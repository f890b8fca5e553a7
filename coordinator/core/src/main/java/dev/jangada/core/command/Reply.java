package dev.jangada.core.command;

import dev.jangada.core.JobId;
import dev.jangada.core.WorkerRef;

/** The core's response to a command. */
public sealed interface Reply {
    /** The command was executed, now or earlier. */
    record Accepted() implements Reply {}

    /** The job was created, by this submission or by an earlier one with the same token. */
    record JobAccepted(JobId job) implements Reply {}

    /** The worker is registered with the given epoch. */
    record WorkerAccepted(WorkerRef worker) implements Reply {}

    /**
     * The command was refused and changed nothing. The message is meant for users and includes a remedy if there is
     * one.
     */
    record Refused(Refusal code, String message) implements Reply {}
}
