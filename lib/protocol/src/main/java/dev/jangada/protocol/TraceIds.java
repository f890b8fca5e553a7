package dev.jangada.protocol;

import dev.jangada.protocol.v1.JobDescription;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Derives the ids of a job's trace and spans (W3C Trace Context) from their names. So every process knows them without being
 * told, and a new leader goes on in the trace of the old one. Thread-safe.
 */
public final class TraceIds {
    /** The key of the trace id in lines of logs, as OpenTelemetry names it. */
    public static final String LOG_KEY = "trace_id";

    private TraceIds() {}

    /** The 32 hex digits of a job that was submitted in this incarnation of a cluster. */
    public static String trace(String incarnation, String job) {
        return UUID.nameUUIDFromBytes((incarnation + "/" + job).getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /** Those of the job that a worker is told of. */
    public static String trace(JobDescription job) {
        return trace(job.getClusterIncarnation(), job.hasStep() ? job.getStep().getFirstJob() : job.getJob());
    }

    /** The 16 hex digits of the span of a job or an attempt, by its id. */
    public static String span(String trace, String id) {
        return trace(trace, id).substring(16);
    }
}
