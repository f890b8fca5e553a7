package dev.jangada.chaos.check;

/** Checks one property that must hold in every run. */
public enum Check {
    /** A job that was acknowledged is never forgotten, and ends one way. */
    JOBS_KEPT('A', "every acknowledged job is there and comes to one end"),
    /** Nothing is missing, doubled or wrong in an output. */
    OUTPUT_CORRECT('B', "an output equals what a single process makes, record for record"),
    /** A repeated submit is the same job. */
    ONE_JOB_PER_TOKEN('C', "at most one job for each token"),
    /** What a client was told at the end of a job stays so. */
    RESULTS_ARE_FINAL('D', "the result of a job that has ended never changes"),
    /** All masters have the same state at the same place in the log. */
    REPLICAS_AGREE('E', "masters at the same log index have the same state hash"),
    /** Faults end, and work goes on soon after. */
    RECOVERS_IN_TIME('F', "the cluster is whole, and a new job done, within a bound after a fault"),
    /** Nothing is left of jobs that have ended. */
    NOTHING_LEAKS('G', "no process, file or slot is left behind"),
    /** A fault of the system, or of one job, fails no other job. */
    OTHERS_UNHARMED('H', "a job ends as its own code deserves, whatever else goes on"),
    /** A fault costs no more than what it has hit. */
    COST_IS_EXPLAINED('I', "no worker is fenced, and no finished task runs again, unless a fault touched that worker"),
    /** Jobs do not wait for a fault to end. */
    JOBS_PROGRESS('J', "jobs make progress while a majority of the masters and one worker are usable");

    private final char letter;
    private final String description;

    Check(char letter, String description) {
        this.letter = letter;
        this.description = description;
    }

    /** A to J. */
    public char letter() {
        return letter;
    }

    /** What has to hold. */
    public String description() {
        return description;
    }

    @Override
    public String toString() {
        return letter + " (" + description + ")";
    }
}
