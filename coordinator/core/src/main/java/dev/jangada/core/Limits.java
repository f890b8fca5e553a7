package dev.jangada.core;

/** The size limits of the replicated state. They affect decisions, so changing one requires a new log format. */
public final class Limits {
    /** The maximum number of unfinished jobs. */
    public static final int LIVE_JOBS = 1_000;
    /** The maximum number of map and reduce tasks in a step. */
    public static final int TASKS_PER_JOB = 1_000_000;
    /** The maximum number of reduce tasks in a step. */
    public static final int REDUCES_PER_JOB = 100_000;
    /** The maximum number of hot partitions that one attempt reports. */
    public static final int HOT_PARTITIONS_PER_ATTEMPT = 16;
    /** The largest allowed failure budget or loss budget. */
    public static final int BUDGET_PER_TASK = 1_000;
    /**
     * The shortest attempt timeout. Workers report progress with each heartbeat, so a shorter one would fail healthy
     * attempts.
     */
    public static final long MIN_ATTEMPT_TIMEOUT_MILLIS = 1_000;
    /** The longest timeout, deadline or checkpoint interval: one year. */
    public static final long JOB_TIME_MILLIS = 365L * 24 * 3_600_000;
    /** The memory quota of a new cluster, until its leader has sized it for the heaps of the masters. */
    public static final long FIRST_QUOTA_BYTES = 64L << 20;
    /** The smallest memory quota. */
    public static final long MIN_QUOTA_BYTES = 32L << 20;
    /** The largest memory quota. A snapshot is smaller than the state, and must fit in a protobuf message. */
    public static final long MAX_QUOTA_BYTES = 2L << 30;
    /** The maximum number of steps in a job. Checkpoint steps do not count; at most one follows each regular step. */
    public static final int STEPS_PER_JOB = 10_000;
    /** The maximum size of the position at which a step starts. */
    public static final int STEP_FROM_BYTES = 96 << 10;
    /** The maximum number of result parts that a step may read. Workers receive the location of each. */
    public static final int PARTS_PER_STEP = 100_000;
    /** The maximum size of the data that a plan sends to every task. */
    public static final int SHARED_BYTES = 4 << 20;
    /** The maximum number of workers, including departed ones that are not yet forgotten. */
    public static final int WORKERS = 10_000;
    /** The maximum number of outputs that a restarted worker offers. Further ones count as lost. */
    public static final int OFFERED_OUTPUTS = 50_000;

    /** The maximum number of live attempts per slot of a worker. */
    public static final int ATTEMPTS_PER_SLOT = 128;
    /** The maximum number of slots of a worker. */
    public static final int SLOTS = 10_000;
    /** The maximum number of different needs that a plan may name. */
    public static final int NEEDS_PER_PLAN = 64;
    /** The number of tokens that are kept after their jobs were removed. The oldest is dropped first. */
    public static final int FORGOTTEN_JOBS = 1_000;

    /** The number of history entries that a summarized job keeps. */
    public static final int HISTORY_OF_SUMMARIZED_JOB = 20;

    /** The number of failures with log tails that a summarized job keeps, besides the cause of its end. */
    public static final int FAILURES_OF_SUMMARIZED_JOB = 2;

    /** The limit for the step summaries of a summarized job. A quarter of it is for their totals. */
    public static final long SUMMARY_BYTES_PER_SUMMARIZED_JOB = 128 << 10;
    /** The number of recent terms that are kept. */
    public static final int TERMS = 100;
    /** The number of entries that are kept from the start of a job's history. */
    public static final int HISTORY_HEAD = 200;
    /** The number of entries that are kept from the end of a job's history. */
    public static final int HISTORY_TAIL = 800;
    /** A step stops waiting for its result to be stored once the upload of one part has failed this often. */
    public static final int UPLOAD_FAILURES = 10;

    /** A task that was running at this many deaths of workers gets a worker of its own. */
    public static final int DEATHS_BEFORE_ISOLATION = 3;
    /** A task that was running at this many deaths of workers fails its job. It was alone for the last two. */
    public static final int DEATHS_PER_TASK = 5;

    /** The number of attempts that are kept per task. */
    public static final int ATTEMPTS_REMEMBERED = 16;
    /** The number of failures with log tails that are kept per job. */
    public static final int RECENT_FAILURES = 20;
    /** The number of replaced incarnations that are kept per worker id. */
    public static final int SUPERSEDED = 16;
    /** The maximum number of distinct counters in a job. */
    public static final int COUNTERS_PER_JOB = 1_000;
    /** The maximum number of counters in one attempt. */
    public static final int COUNTERS_PER_ATTEMPT = 200;
    /** The number of reader and holder pairs with failed fetches that are kept per job. The oldest is dropped first. */
    public static final int FETCH_FAILURES_PER_JOB = 1_000;
    /**
     * The maximum number of CHECK tasks of a job, and thus of requests to resume it after a failure or with changes.
     */
    public static final int CHECKS_PER_JOB = 1_000;
    /** The maximum size of a CHECK task's description of the inputs. */
    public static final int CHECKED_INPUTS_BYTES = 1 << 20;
    /** The maximum number of records that a job skips, regardless of its options. */
    public static final int SKIPS_PER_JOB = 10_000;
    /** The maximum length of a record's location, in characters. */
    public static final int LOCATION_LENGTH = 300;
    /** The maximum length of a reason or cause, in characters. */
    public static final int REASON_LENGTH = 500;
    /** The maximum length of a failure's message, in characters. */
    public static final int MESSAGE_LENGTH = 2_000;
    /** The maximum length of a lost attempt's log tail, in characters. */
    public static final int LOST_LOG_LENGTH = 2_000;
    /** The maximum length of a failed attempt's log tail, in characters. */
    public static final int LOG_TAIL_LENGTH = 8_000;
    /** The maximum size of a failed attempt's encoded exception. */
    public static final int EXCEPTION_BYTES = 64 << 10;

    /** The maximum length of a hot key, in characters. */
    public static final int KEY_LENGTH = 100;

    /** How long journal events and slot usage are kept. Five weeks cover any whole month. */
    public static final long JOURNAL_RETENTION_MILLIS = 35L * 24 * 3_600_000;

    /** The maximum number of journal events of one kind. A flood of one kind therefore cannot evict the others. */
    public static final int EVENTS_PER_KIND = 1_000;

    /** The maximum number of masters that one journal event lists. */
    public static final int MASTERS_PER_EVENT = 16;

    /** The maximum number of slot usage rows. The oldest hour is dropped first. */
    public static final int USAGE_ROWS = 10_000;

    /**
     * The maximum number of rows per hour with job names and labels. The same number of further rows name only the
     * submitter, and one last row collects the rest.
     */
    public static final int USAGE_ROWS_PER_HOUR = 100;

    /** The maximum number of live jobs of one submitter. */
    public static final int LIVE_JOBS_PER_SUBMITTER = LIVE_JOBS / 2;
    /** One submitter must leave half of the memory quota to the others, or this much if that is less. */
    public static final long QUOTA_BYTES_LEFT_TO_OTHERS = 256L << 20;
    /** The maximum number of subjects with revoked certificates. They are never dropped. */
    public static final int REVOKED_SUBJECTS = 10_000;
    /** The maximum number of grants. All of them fit into one response. */
    public static final int GRANTS = 5_000;
    /** The maximum number of grants of one user, or of everyone. They are sent with each step of the user's jobs. */
    public static final int GRANTS_PER_USER = 200;
    /** The maximum length of the path in a grant. */
    public static final int GRANT_LOCATION_LENGTH = 500;
    /** The maximum length of a certificate subject, in characters. */
    public static final int SUBJECT_LENGTH = 120;

    /** The maximum size of the step summaries of one job. */
    public static final long SUMMARY_BYTES_PER_JOB = 4L << 20;

    /**
     * The maximum size of the step summaries of all jobs. They lose detail instead of counting against the memory
     * quota. Otherwise the summaries of finished steps could cause a new job to be refused.
     */
    public static final long SUMMARY_BYTES = 32L << 20;

    /** The maximum size of the planner's description of one step. A larger one is dropped. */
    public static final int STEP_NODE_BYTES = 4 << 10;

    /** The maximum size of the planner's description of the upcoming steps. A larger one is dropped. */
    public static final int UPCOMING_STEPS_BYTES = 16 << 10;

    /** The maximum number of sources of a step whose records are counted separately. */
    public static final int BRANCHES_PER_OUTLINE = 32;

    private Limits() {}

    /** Returns at most the first {@code length} characters of {@code text}, without splitting a surrogate pair. */
    public static String truncate(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
        return text.substring(0, end);
    }

    /** Returns at most the last {@code length} characters of {@code text}, without splitting a surrogate pair. */
    public static String truncateStart(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int start = text.length() - length;
        return text.substring(Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
    }
}
