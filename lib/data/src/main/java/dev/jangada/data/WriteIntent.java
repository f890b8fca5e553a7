package dev.jangada.data;

import dev.jangada.storage.JobIdentity;
import java.time.Instant;

/**
 * The operation that a writer has started. It is stored once, so all attempts and publishers of the writer agree on it.
 * The components are the fields of its file.
 *
 * @param job the writer
 * @param time when the writer started
 * @param operation the kind of change
 * @param base the number of the latest version when the writer started
 * @param isExclusive whether the write fails if another writer changes the content first
 * @param schemas the schemas of the objects to be written
 */
record WriteIntent(
        JobIdentity job, Instant time, Version.Operation operation, long base, boolean isExclusive, Schemas schemas) {

    /** Drops the principal. Maintenance aborts a dead writer under this identity, and no owner may restrict that. */
    WriteIntent {
        job = new JobIdentity(job.cluster(), job.incarnation(), job.job());
    }
}
