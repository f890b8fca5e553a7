package dev.jangada.security;

import java.util.Locale;

/** Names what the holder of a certificate is; {@link Access} says what each may do. */
public enum Role {
    /** A person or program that looks. */
    VIEW,
    /** One that also runs jobs. */
    SUBMIT,
    /** One that also changes the cluster, and all jobs. */
    OPERATE,
    /** A worker process. */
    WORKER,
    /** A master process. */
    MASTER,
    /** The executors of one job, by a pass of their worker. */
    JOB;

    /** As it is written in certificates and sentences. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
