package dev.jangada.data;

import dev.jangada.storage.JobIdentity;
import java.time.Instant;

/**
 * Records what a writer has set out to do, so that all its attempts and publishers agree.
 *
 * @param job the writer
 * @param time when it began
 * @param operation what it does
 * @param base the number of the version that was the latest then
 * @param isExclusive whether it fails if the content changes meanwhile
 * @param schemas of what it writes
 */
record WriteIntent(
        JobIdentity job, Instant time, Version.Operation operation, long base, boolean isExclusive, Schemas schemas) {}
