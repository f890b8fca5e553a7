package dev.jangada.core.value;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;

/** A failure with its log tail; a job keeps the last {@link Limits#RECENT_FAILURES}. */
public record FailedAttempt(AttemptId attempt, WorkerRef worker, Failure failure) {}
