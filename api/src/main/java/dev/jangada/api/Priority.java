package dev.jangada.api;

/**
 * The priority of a job, from lowest to highest. It decides which job gets a free slot, and whose attempts are stopped
 * when no slot is free. It never changes a result.
 */
public enum Priority {
    /** The job uses only slots that no job of a higher priority needs, whichever user submitted that job. */
    LOW,
    /** The default. The job shares the slots equally with the jobs of other users. */
    NORMAL,
    /** The job goes before its user's normal jobs. It does not increase that user's share of the slots. */
    HIGH,
    /** The job takes slots from the jobs of all users. Only operators may set this priority. */
    URGENT
}
