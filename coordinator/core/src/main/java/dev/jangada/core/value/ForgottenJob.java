package dev.jangada.core.value;

import dev.jangada.core.JobId;
import dev.jangada.core.command.JobSpec;

/**
 * The token of a job that was removed from the state. It is kept so that the token cannot be reused for a different
 * job.
 *
 * @param specHash the {@link JobSpec#hash} of the job
 */
public record ForgottenJob(String token, JobId job, long specHash) {}
