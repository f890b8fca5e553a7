package dev.jangada.core.retry;

import dev.jangada.core.Limits;

/**
 * The number of workers that have died while they ran a task, since that task last committed.
 *
 * @param deaths that number
 */
public record DeathCount(int deaths) {
    /** The count of nearly every task. */
    public static final DeathCount NONE = new DeathCount(0);

    /** Returns whether the task was running at so many deaths of workers that it may be their cause. */
    public boolean isSuspect() {
        return deaths >= Limits.DEATHS_BEFORE_ISOLATION;
    }

    /** Returns whether the task runs only on a worker that has no other attempt. */
    public boolean isIsolated() {
        return isSuspect() && !killsWorkers();
    }

    /** Returns whether the task must not run again. Its last attempt only describes its input. */
    public boolean killsWorkers() {
        return deaths >= Limits.DEATHS_PER_TASK;
    }
}
