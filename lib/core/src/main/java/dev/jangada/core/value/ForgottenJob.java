package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;

/**
 * Keeps the token of a job that was dropped, so that it is never used for another one.
 *
 * @param specHash {@link SpecHash} of its spec
 */
public record ForgottenJob(String token, JobId job, long specHash) {}
