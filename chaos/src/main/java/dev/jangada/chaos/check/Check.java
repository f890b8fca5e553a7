package dev.jangada.chaos.check;

/** The properties that every chaos run checks. Reports identify them by the letters A to J. */
public enum Check {
    /** An acknowledged job is never lost and has exactly one outcome. */
    JOBS_KEPT('A', "every acknowledged job is kept and has exactly one outcome"),
    /** An output has no missing, duplicate or wrong records. */
    OUTPUT_CORRECT('B', "each output equals that of a sequential run, record for record"),
    /** A repeated submission returns the same job. */
    ONE_JOB_PER_TOKEN('C', "each token creates at most one job"),
    /** A job's final status never changes. */
    RESULTS_ARE_FINAL('D', "the status of a finished job never changes"),
    /** All masters have the same state at the same log index. */
    REPLICAS_AGREE('E', "masters at the same log index have the same state hash"),
    /** The cluster recovers soon after a fault is healed. */
    RECOVERS_IN_TIME('F', "after a fault, the cluster becomes healthy and finishes a new job in time"),
    /** Finished jobs leave no files, processes or occupied slots. */
    NOTHING_LEAKS('G', "no process, file or slot is leaked"),
    /** Neither a fault nor another job causes a job to fail. */
    OTHERS_UNHARMED('H', "a job's outcome depends only on its own code"),
    /** A fault costs work only on the workers that it touched. */
    COST_IS_EXPLAINED(
            'I', "only a worker that a fault touched is lost, and a pause of up to 10 s repeats no finished task"),
    /** Jobs make progress during a fault. */
    JOBS_PROGRESS('J', "jobs make progress while a majority of the masters and one worker are usable");

    private final char letter;
    private final String description;

    Check(char letter, String description) {
        this.letter = letter;
        this.description = description;
    }

    /** Returns the letter, from A to J. */
    public char letter() {
        return letter;
    }

    /** Returns the property as it appears in reports. */
    public String description() {
        return description;
    }

    @Override
    public String toString() {
        return letter + " (" + description + ")";
    }
}
