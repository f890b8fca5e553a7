package dev.jangada.core.cause;

import dev.jangada.core.JobId;
import dev.jangada.core.Limits;

/**
 * Why a worker gets no tasks of one job, although nothing has failed there.
 *
 * @param location the directory or the storage that it cannot use; empty for the other kinds
 */
public record Unsuitability(JobId job, Kind kind, String location) {

    public Unsuitability {
        location = Limits.truncate(location, Limits.LOCATION_LENGTH);
    }

    /** The kinds of obstacle. */
    public enum Kind {
        /** It cannot use a shared directory of the job. */
        DIRECTORY_UNUSABLE,
        /** It cannot reach the job's storage. */
        STORAGE_UNREACHABLE,
        /** It sees other files at the job's paths than the client or the planner does. */
        PATHS_UNSHARED,
        /** Its network link is slow. */
        SLOW_LINK,
        /** It has no sandbox, and the job has the code of a user who is not trusted. */
        NO_SANDBOX,
        /** Its release does not know grants. */
        IGNORES_GRANTS
    }
}
