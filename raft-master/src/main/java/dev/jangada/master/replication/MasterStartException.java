package dev.jangada.master.replication;

import org.jspecify.annotations.Nullable;

/** Thrown when a master cannot start. The message tells the operator what is wrong and how to fix it. */
public final class MasterStartException extends Exception {
    /** The advice for a master whose directory can no longer be used. */
    public static final String REPLACE =
            "replace this master: start it with --join on an empty directory, and run 'jangada masters replace'";

    /** The advice for a directory that a development version has written. */
    public static final String NEW_CLUSTER =
            "let its jobs finish with that version, and then create a new cluster in empty directories";

    private final Reason reason;

    public MasterStartException(Reason reason, String message) {
        this(reason, message, null);
    }

    public MasterStartException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the kind of failure. */
    public Reason reason() {
        return reason;
    }

    /** The reasons why a master cannot start. */
    public enum Reason {
        /** The configuration is inconsistent. */
        INVALID_CONFIGURATION,
        /** The directory is empty, and neither bootstrap nor join was requested. */
        NOT_INITIALIZED,
        /** Another process is using the directory. */
        DIRECTORY_IN_USE,
        /** The directory cannot be created, read or written, or its disk is full. */
        DIRECTORY_UNUSABLE,
        /** The directory belongs to another cluster. */
        WRONG_CLUSTER,
        /** The master was removed from its cluster. */
        REMOVED,
        /** The directory belongs to another master. */
        WRONG_MASTER,
        /** Another master knows this master with a different disk, so its original disk was lost. */
        DISK_LOST,
        /** The disk is an old copy: another master has seen a newer state of it. */
        DISK_OLD,
        /** The cluster went through a quorum recovery without this master. */
        LEFT_BEHIND,
        /** No master of the cluster to join responded. */
        NOBODY_ANSWERS,
        /** The identity file exists, but the log is missing. */
        STORAGE_MISSING,
        /** A log exists, but the identity file is missing. */
        IDENTITY_MISSING,
        /** The identity, the log or a snapshot is damaged. */
        STORAGE_DAMAGED,
        /** The directory was written by a newer version. */
        NEWER_FORMAT,
        /** The directory was written by a development version from before the first release. */
        OLDER_FORMAT,
        /** An address is in use by another process, or does not belong to this machine. */
        ADDRESS_UNAVAILABLE
    }
}
