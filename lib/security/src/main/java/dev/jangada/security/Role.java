package dev.jangada.security;

import java.util.Locale;

/** The role of an identity. {@link Access} lists the calls that each role may make. */
public enum Role {
    /** A user with read-only access. */
    VIEW,
    /** A user who may also run jobs. */
    SUBMIT,
    /** A user who may also change the cluster and manage all jobs. */
    OPERATE,
    /** A worker process. */
    WORKER,
    /** A master process. */
    MASTER,
    /** The executors of one job, using a job certificate from their worker. */
    JOB;

    /** Returns the role's name as it appears in certificates and messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
