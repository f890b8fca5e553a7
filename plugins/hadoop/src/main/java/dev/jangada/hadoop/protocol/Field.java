package dev.jangada.hadoop.protocol;

/** The fields of a {@link Message}. The description of a job is stored, so the names must not change. */
public enum Field {
    /** Hadoop's id of a job, such as {@code job_1700000000000123_0001}. */
    HADOOP_ID,
    /** Jangada's id of a job, such as {@code job-7}. */
    JOB_ID,
    /** The name of a job. */
    NAME,
    /** The offset of each split in {@code job.split}, a space, and the version of its files. */
    SPLIT,
    /** The number of reduce tasks. */
    REDUCES,
    /** The total length of the splits. */
    INPUT_BYTES,
    /** A hash of the state of the files from which a job's input derives; 0 if its driver has no token. */
    INPUT_VERSION,
    /** A later job that has succeeded with the same output as a token's job; empty if there is none. */
    LATER_WRITER,
    /** Whether a map task that runs again may be assumed to give the same output. */
    DETERMINISTIC,
    /** Whether the job has a committer of its own, which must be set up, committed and aborted. */
    OWN_COMMITTER,
    /** The names of the job's mapper, combiner and reducer. */
    OPERATOR,
    /** The JVM options of map tasks. */
    MAP_OPTION,
    /** The JVM options of reduce tasks. */
    REDUCE_OPTION,
    /** The environment variables of map tasks, as pairs. */
    MAP_VARIABLE,
    /** The environment variables of reduce tasks, as pairs. */
    REDUCE_VARIABLE,
    /** The job's jar on the driver's host. */
    JAR,
    /** The files to ship, as pairs of a name and a path on the driver's host. */
    FILE,
    /** The input paths. */
    INPUT,
    /** The path of a directory of the input, from the root of its file system, with a slash at each end. */
    DIRECTORY,
    /** The entries of a directory, as pairs of a name and a length. The name of a directory ends with a slash. */
    ENTRY,
    /** The names of the files in a directory that the job's splits have. */
    FILE_NAME,
    /** The pattern for the names of the files in a directory that belong to the input; empty for none. */
    GLOB,
    /** The text of the manifest in a directory. */
    MANIFEST,
    /** The name of one input file for each extension. Only the first directory of an input has this field. */
    SAMPLE,
    /** The directories whose entries the gateway needs, in the form of {@link #DIRECTORY}. */
    PROBE,
    /** Pairs of a {@link #PROBE} that exists, and the name of an entry or an empty string. A probe may be repeated. */
    FOUND,
    /** Further paths that the tasks read. */
    SIDE_INPUT,
    /** The output of a job whose own committer writes it. */
    DIRECT_OUTPUT,
    /** The output of a job, or the output directory of an attempt. */
    OUTPUT,
    /** The maximum number of failed attempts of a task. */
    MAX_ATTEMPTS,
    /** Whether slow tasks get speculative attempts. */
    SPECULATES,
    /** How long an attempt may make no progress, in milliseconds. */
    TIMEOUT_MILLIS,
    /** The token of a driver, and the key of one of its jobs. */
    TOKEN,
    /** The number of earlier jobs that have the same token and key. */
    RETRY,
    /** A description of a job that is the same in each run of its driver. */
    FINGERPRINT,
    /** Whether the job of a token has the fingerprint of the request. */
    IS_SAME,
    /** The priority of a job: the name of Hadoop's {@code JobPriority}, or an integer. */
    PRIORITY,
    /** The number of slots of the cluster. */
    SLOTS,
    /** The names of the workers. */
    WORKER,
    /** The state of a job, as the name of Hadoop's {@code JobStatus.State}. */
    STATE,
    /** The progress of an attempt, or of the map and the reduce stage, from 0 to 1. */
    PROGRESS,
    /** When a job was submitted and, if it has, when it ended, in milliseconds since 1970. */
    TIME,
    /** The number of attempts of a job that have failed. */
    FAILED_ATTEMPTS,
    /** The counters, as pairs. */
    COUNTER,
    /** A message for the user. */
    MESSAGE,
    /** A stack trace, or the end of a log. */
    TRACE,
    /** The index of a task. */
    INDEX,
    /** The number of an attempt. */
    ATTEMPT,
    /** The directory for an attempt's temporary files. */
    WORK_DIRECTORY,
    /** The segments to merge, with four values for each: the map index, the file, the offset and the length. */
    SEGMENT,
    /** The run file that a map task has written. */
    RUN_FILE,
    /** The entries of the job's class path on a worker. */
    CLASS_PATH,
    /** Whether the job's classes precede Hadoop's. */
    JOB_CLASSES_FIRST,
    /** Whether the job's classes must be on the JVM's class path, beside Hadoop's. Such a JVM is not reused. */
    FLAT_CLASS_PATH,
    /** The CPU time that a task JVM has used since its last answer, in milliseconds. */
    CPU_MILLIS,
    /** The time that a task JVM has spent in garbage collection since its last answer, in milliseconds. */
    GC_MILLIS,
    /** The description of the split of a map task that has failed. */
    SPLIT_NAME,
    /** Whether a task JVM can run another attempt. */
    REUSABLE,
    /** The index of the map task whose output was missing or corrupt. */
    LOST_MAP,
    /** Whether another attempt would fail in the same way. */
    PERMANENT
}
