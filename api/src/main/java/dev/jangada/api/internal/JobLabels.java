package dev.jangada.api.internal;

/** The job labels that Jangada itself reads. They are hints, so a release that does not know one can ignore it. */
public final class JobLabels {
    /** With the value {@code true}, the job shares executors with the other such jobs of its user. */
    public static final String REUSE_EXECUTORS = "jangada/reuse-executors";

    /** With the value {@code true}, executors start Java Flight Recorder with the job's first task. */
    public static final String PROFILE = "jangada/profile";

    private JobLabels() {}
}
