package dev.jangada.core.cluster;

import dev.jangada.core.JobId;
import dev.jangada.core.spec.JobSpec;

/**
 * The token of a job that was removed from the state. It is kept so that the token cannot be reused for a different
 * job.
 *
 * @param specHash the {@link JobSpec#hash} of the job
 */
public record ForgottenJob(String token, JobId job, long specHash) {}
