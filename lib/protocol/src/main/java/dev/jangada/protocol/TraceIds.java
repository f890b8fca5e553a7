package dev.jangada.protocol;

import dev.jangada.protocol.v1.JobDescription;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Derives W3C Trace Context ids from job and attempt ids. Every process can compute them independently, so a new leader
 * continues the trace of the previous one. Thread-safe.
 */
public final class TraceIds {
    /** The key of the trace id in log lines, as named by OpenTelemetry. */
    public static final String LOG_KEY = "trace_id";

    private TraceIds() {}

    /** Returns the trace id (32 hex digits) of a job that was submitted in this incarnation of a cluster. */
    public static String trace(String incarnation, String job) {
        return UUID.nameUUIDFromBytes((incarnation + "/" + job).getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /** Returns the trace id for a job description that a worker received. */
    public static String trace(JobDescription job) {
        return trace(job.getClusterIncarnation(), job.hasStep() ? job.getStep().getFirstJob() : job.getJob());
    }

    /** Returns the span id (16 hex digits) of the job or attempt with this id. */
    public static String span(String trace, String id) {
        return trace(trace, id).substring(16);
    }
}
