package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;

/**
 * The token of a job that was removed from the state. It is kept so that the token cannot be reused for a different
 * job.
 *
 * @param specHash the {@link SpecHash} of the job's spec
 */
public record ForgottenJob(String token, JobId job, long specHash) {}
