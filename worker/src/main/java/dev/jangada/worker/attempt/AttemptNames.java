package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import java.util.Locale;
import java.util.regex.Pattern;

/** Validates attempt references, and formats them for messages and file names. */
public final class AttemptNames {
    private static final Pattern JOB_ID = Pattern.compile("[a-z][a-z0-9-]{0,63}");

    private AttemptNames() {}

    /** Returns the form for messages and logs, such as {@code job-1/map/12/0}. */
    public static String text(AttemptRef attempt) {
        return attempt.getJob() + "/" + stage(attempt.getStage()) + "/" + attempt.getIndex() + "/"
                + attempt.getNumber();
    }

    /**
     * Returns a file name for use in the job's directory, such as {@code map-12-0}.
     *
     * @throws IllegalArgumentException if the reference is invalid
     */
    public static String fileName(AttemptRef attempt) {
        check(attempt);
        return stage(attempt.getStage()) + "-" + attempt.getIndex() + "-" + attempt.getNumber();
    }

    /**
     * Checks that an attempt reference from the network is safe to use in paths.
     *
     * @throws IllegalArgumentException if it is not
     */
    public static AttemptRef check(AttemptRef attempt) {
        checkJob(attempt.getJob());
        if (attempt.getStage() == TaskStage.TASK_STAGE_UNSPECIFIED || attempt.getStage() == TaskStage.UNRECOGNIZED) {
            throw new IllegalArgumentException("the attempt of " + attempt.getJob() + " names no known stage");
        }
        if (attempt.getIndex() < 0 || attempt.getNumber() < 0) {
            throw new IllegalArgumentException("the attempt of " + attempt.getJob() + " has a negative number");
        }
        return attempt;
    }

    /**
     * Checks that a job id from the network is safe to use in paths.
     *
     * @throws IllegalArgumentException if it is not
     */
    public static String checkJob(String job) {
        if (!JOB_ID.matcher(job).matches()) {
            throw new IllegalArgumentException("'" + job + "' is not a job id: expected an id like job-17");
        }
        return job;
    }

    /** Builds an attempt reference. */
    public static AttemptRef ref(String job, TaskStage stage, int index, int number) {
        return AttemptRef.newBuilder()
                .setJob(job)
                .setStage(stage)
                .setIndex(index)
                .setNumber(number)
                .build();
    }

    private static String stage(TaskStage stage) {
        return stage.name().toLowerCase(Locale.ROOT);
    }
}
