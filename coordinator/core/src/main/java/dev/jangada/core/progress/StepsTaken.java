package dev.jangada.core.progress;

import dev.jangada.core.CounterSet;
import dev.jangada.core.StepId;

/**
 * A summary of the steps that a job has run. A job can have thousands of steps, so each is removed once its result is
 * no longer needed.
 *
 * <p>A step is counted unless it was rolled back.
 *
 * @param since one more than the number of steps that are not counted
 * @param last the number of the most recently started step
 * @param undone the number of rollbacks
 * @param counters the sums over the counted steps that are complete
 * @param skips the number of records that those steps skipped
 * @param work the tasks of those steps
 */
public record StepsTaken(int since, int last, int undone, CounterSet counters, int skips, FinishedWork work) {
    /** The summary of a job that is in its first step. */
    public static final StepsTaken NONE = new StepsTaken(1, 1, 0, CounterSet.EMPTY, 0, FinishedWork.NONE);

    /** Adds the counters, the skipped records and the tasks of a completed step. */
    public StepsTaken done(CounterSet stepCounters, int stepSkips, FinishedWork stepWork) {
        return new StepsTaken(since, last, undone, counters.plus(stepCounters), skips + stepSkips, work.plus(stepWork));
    }

    /** Returns the number of counted steps, including the current one. */
    public int counted() {
        return last - since + 1;
    }

    /** Records the start of the next step. */
    public StepsTaken begun(StepId step) {
        return new StepsTaken(since, step.number(), undone, counters, skips, work);
    }

    /** Records a rollback to a checkpoint. */
    public StepsTaken backTo(Checkpoint to) {
        return new StepsTaken(last + 1 - to.steps(), last, undone + 1, to.counters(), to.skips(), to.work());
    }

    /** Records the return to a step that was rolled back. The numbers of the steps since then stay used. */
    public StepsTaken forwardTo(StepsTaken then) {
        return new StepsTaken(last + 1 - then.counted(), last, undone, then.counters, then.skips, then.work);
    }

    /** Records a rollback to the job's beginning. */
    public StepsTaken undo() {
        return new StepsTaken(last + 1, last, undone + 1, CounterSet.EMPTY, 0, FinishedWork.NONE);
    }

    /** Records that a user discarded all but the first {@code steps} steps. This does not count as a rollback. */
    public StepsTaken keeping(int steps, CounterSet theirCounters, int theirSkips, FinishedWork theirWork) {
        return new StepsTaken(last + 1 - steps, last, undone, theirCounters, theirSkips, theirWork);
    }
}
