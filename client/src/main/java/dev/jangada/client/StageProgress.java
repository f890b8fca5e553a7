package dev.jangada.client;

/**
 * The progress of one stage of a job. Immutable.
 *
 * @param stage the stage
 * @param tasks the number of tasks; 0 until the job is planned
 * @param blocked tasks that are waiting for an earlier stage
 * @param ready tasks that are waiting for a free slot
 * @param running tasks that have a running attempt
 * @param committed tasks that have finished successfully
 * @param atRisk those of the committed tasks whose output exists only on a lost worker. They run again unless that
 *     worker returns
 * @param failed tasks that have failed permanently
 * @param progress the progress from 0 to 1, with the progress of running attempts and without the tasks at risk
 */
public record StageProgress(
        Stage stage,
        int tasks,
        int blocked,
        int ready,
        int running,
        int committed,
        int atRisk,
        int failed,
        double progress) {}
