package dev.jangada.core;

/** The bounds of the replicated state. Part of the core's meaning: changing one needs a new log format. */
public final class Limits {
    /** Jobs that have not ended. */
    public static final int LIVE_JOBS = 1_000;
    /** Map and reduce tasks of a job. */
    public static final int TASKS_PER_JOB = 1_000_000;
    /** Reduce tasks of a job. */
    public static final int REDUCES_PER_JOB = 100_000;
    /** Failures or losses of one task that a job may allow at most. */
    public static final int BUDGET_PER_TASK = 1_000;
    /** Workers tell progress with each heartbeat: a shorter attempt timeout would end healthy attempts. */
    public static final long MIN_ATTEMPT_TIMEOUT_MILLIS = 1_000;
    /** The longest time that a job may name: a year. */
    public static final long JOB_TIME_MILLIS = 365L * 24 * 3_600_000;
    /** Bytes of all splits of a job. */
    public static final long SPLIT_BYTES_PER_JOB = 256L << 20;
    /**
     * Bytes of what all jobs, live and ended, were submitted with, were planned into, and failed with. Masters need some
     * four times as much heap. Since format 3.
     */
    public static final long STATE_BYTES = 64L << 20;
    /** Steps of a job. Those that write checkpoints are not counted: there is at most one after each of the others. */
    public static final int STEPS_PER_JOB = 10_000;
    /** Bytes that say where a step begins. */
    public static final int STEP_FROM_BYTES = 64 << 10;
    /** Parts of all results that a step may read: workers are told of each. */
    public static final int PARTS_PER_STEP = 100_000;
    /** Bytes that a plan gives to every task. */
    public static final int SHARED_BYTES = 4 << 20;
    /** Workers in the state, including those that have left and are not forgotten yet. */
    public static final int WORKERS = 10_000;
    /** Live attempts that a worker may hold for each of its slots. */
    public static final int ATTEMPTS_PER_SLOT = 64;
    /** Slots of a worker. */
    public static final int SLOTS = 10_000;
    /** Tokens of dropped jobs; the oldest is forgotten first. */
    public static final int FORGOTTEN_JOBS = 100_000;
    /** Terms that are remembered. */
    public static final int TERMS = 100;
    /** The first and the last entries of a job's history that are kept. */
    public static final int HISTORY_HEAD = 200;
    /** See {@link #HISTORY_HEAD}. */
    public static final int HISTORY_TAIL = 800;
    /** Attempts of a task that are remembered. */
    public static final int ATTEMPTS_REMEMBERED = 16;
    /** Failures with log tail that a job remembers. */
    public static final int RECENT_FAILURES = 20;
    /** Processes that a worker id remembers to have been replaced. */
    public static final int SUPERSEDED = 16;
    /** Different counters of a job. */
    public static final int COUNTERS_PER_JOB = 1_000;
    /** Counters of one attempt. */
    public static final int COUNTERS_PER_ATTEMPT = 200;
    /** Pairs of workers of a job of which one could not reach the other; the oldest is forgotten first. */
    public static final int FETCH_FAILURES_PER_JOB = 1_000;
    /** Records of a job that are left out at most, whatever its options say. */
    public static final int SKIPS_PER_JOB = 10_000;
    /** Characters that say where a record is. */
    public static final int LOCATION_LENGTH = 300;
    /** Characters of a reason or a cause. */
    public static final int REASON_LENGTH = 500;
    /** Characters of a failure's message. */
    public static final int MESSAGE_LENGTH = 2_000;
    /** Characters of what a lost attempt printed last. */
    public static final int LOST_LOG_LENGTH = 2_000;
    /** Characters of a failure's log tail. */
    public static final int LOG_TAIL_LENGTH = 8_000;

    /** Characters of a hot key. */
    public static final int KEY_LENGTH = 100;

    /** How long events and slot times are kept: five weeks, so that a whole month can be looked at. */
    public static final long JOURNAL_RETENTION_MILLIS = 35L * 24 * 3_600_000;

    /** Events of one kind in the journal: a flood of one kind does not push out the others. */
    public static final int EVENTS_PER_KIND = 1_000;

    /** Rows of slot time; the oldest hour is dropped first. */
    public static final int USAGE_ROWS = 10_000;

    /** Rows of one hour that name jobs and labels; as many again name only submitters, and a last one nobody. */
    public static final int USAGE_ROWS_PER_HOUR = 100;

    /** Live jobs of one submitter. Since format 7. */
    public static final int LIVE_JOBS_PER_SUBMITTER = LIVE_JOBS / 2;
    /** What those hold of {@link #STATE_BYTES}. Since format 7. */
    public static final long STATE_BYTES_PER_SUBMITTER = STATE_BYTES / 2;
    /** Subjects with revoked certificates; none is ever dropped. */
    public static final int REVOKED_SUBJECTS = 10_000;
    /** Characters of such a subject. */
    public static final int SUBJECT_LENGTH = 120;

    private Limits() {}

    /** The beginning of {@code text}, at most {@code length} characters, never half a code point. */
    public static String truncate(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
        return text.substring(0, end);
    }

    /** The end of {@code text}, at most {@code length} characters, never half a code point. */
    public static String truncateStart(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int start = text.length() - length;
        return text.substring(Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
    }
}
