package dev.jangada.core.value;

import dev.jangada.core.CounterSet;
import dev.jangada.core.state.Job;

/**
 * Sums up the steps that a job has taken. The steps themselves are dropped when nobody needs their results: a job may take
 * thousands.
 *
 * @param since one more than the number of steps that don't count, since they were undone or wrote checkpoints
 * @param last the number of the latest step that has begun
 * @param undone how often the job went back
 * @param counters the sums over the steps that count and are done
 * @param skips how many records those have left out
 * @param attempts those of the later steps that have ended, undone ones too
 */
public record StepsTaken(int since, int last, int undone, CounterSet counters, int skips, JobCounts attempts) {
    /** Those of a job that is in its first step. */
    public static final StepsTaken NONE = new StepsTaken(1, 1, 0, CounterSet.EMPTY, 0, JobCounts.NONE);

    public StepsTaken done(Job step) {
        return new StepsTaken(since, last, undone, counters.plus(step.stepCounters()), skips + step.skips(), attempts);
    }

    /** A later step has ended, whichever way. */
    public StepsTaken ended(Job step) {
        return new StepsTaken(since, last, undone, counters, skips, attempts.plus(step.counts()));
    }

    /** How many steps count, the latest one included unless it writes a checkpoint. */
    public int counted() {
        return last - since + 1;
    }

    public StepsTaken begun(Step step) {
        return new StepsTaken(
                step.writesCheckpoint() ? since + 1 : since, step.number(), undone, counters, skips, attempts);
    }

    public StepsTaken backTo(Checkpoint to) {
        return new StepsTaken(last + 1 - to.steps(), last, undone + 1, to.counters(), to.skips(), attempts);
    }

    public StepsTaken undo() {
        return new StepsTaken(last + 1, last, undone + 1, CounterSet.EMPTY, 0, attempts);
    }
}
