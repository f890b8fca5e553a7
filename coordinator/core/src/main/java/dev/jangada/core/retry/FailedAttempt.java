package dev.jangada.core.retry;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerRef;

/** A failed attempt with its error and log tail. A job keeps the last {@link Limits#RECENT_FAILURES} of them. */
public record FailedAttempt(AttemptId attempt, WorkerRef worker, RecordedFailure failure) {}
