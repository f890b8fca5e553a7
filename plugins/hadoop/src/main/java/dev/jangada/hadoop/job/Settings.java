package dev.jangada.hadoop.job;

/** The settings that this plugin adds to Hadoop's. {@code docs/guides/hadoop.md} describes those that users set. */
public final class Settings {
    /** The cluster, in the form of {@code --masters}. */
    public static final String MASTERS = "jangada.masters";
    /** Identifies a run of the driver. A second run with the same token attaches to the jobs of the first. */
    public static final String TOKEN = "jangada.token";
    /** Whether a failed job of the token runs again. */
    public static final String RETRY_FAILED = "jangada.retry-failed";
    /** Whether a job of the token counts as successful even if its inputs have changed since. */
    public static final String ACCEPT_STALE = "jangada.accept-stale";
    /** Whether map tasks always give the same output, so that a lost one restarts no reduce task. */
    public static final String DETERMINISTIC = "jangada.job.deterministic";
    /** Whether a JVM may run several attempts, one after the other. */
    public static final String REUSE_JVM = "jangada.job.reuse-jvm";
    /** The settings that look like secrets, but may be stored on the masters. */
    public static final String PUBLIC = "jangada.job.public";
    /** The settings that are not sent, because the site files of the workers have them. */
    public static final String OMIT = "jangada.job.omit";
    /** The paths that tasks open themselves, and that the sandbox must therefore show. */
    public static final String SIDE_INPUTS = "jangada.job.side-inputs";

    /** Whether the input is refused if it has the files of a table, of an unfinished copy or of a damaged output. */
    public static final String CHECK_INPUT = "jangada.input.check";

    /** Whether Jangada publishes the output in place of {@code FileOutputCommitter}. */
    public static final String ATOMIC = "jangada.output.atomic";
    /** Whether the output keeps its manifest. */
    public static final String MANIFEST = "jangada.output.manifest";

    /** The {@link KeyEncoding} that the driver has chosen. */
    public static final String KEY_ENCODING = "jangada.internal.key-encoding";
    /** Whether the job's classes are on the class path of the task's JVM, which therefore cannot be reused. */
    public static final String FLAT_CLASS_PATH = "jangada.internal.flat-class-path";
    /** The jars for which the cache has Hadoop's wildcard entry {@link #LIBRARY_WILDCARD}. */
    public static final String LIBRARIES = "jangada.internal.libraries";
    /** The path of the cache entry that stands for {@link #LIBRARIES}. */
    public static final String LIBRARY_WILDCARD = "jangada.internal.library-wildcard";
    /** The qualified output directory, if Jangada publishes it. */
    public static final String OUTPUT = "jangada.internal.output";
    /** The directory in which an attempt writes its output. */
    public static final String ATTEMPT_DIRECTORY = "jangada.internal.attempt-directory";

    private Settings() {}
}
