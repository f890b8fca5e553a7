package dev.jangada.storage;

import java.util.Optional;

/**
 * The user on whose behalf a job changes the storage. Immutable.
 *
 * @param name {@code USER@CA}, as authenticated by the masters; empty if the user was not authenticated
 * @param isOperator whether the user may change other users' data; not stored, so it is false in a principal read from
 *     a file
 */
public record Principal(String name, boolean isOperator) {

    /**
     * An unauthenticated writer: an embedded cluster, a cluster without certificates, or a program that uses the
     * storage directly. Only the storage's own permissions restrict it, and its outputs have no owner.
     */
    public static final Principal NONE = new Principal("", false);

    /** Returns whether this user may change only their own data. */
    public boolean isRestricted() {
        return !name.isEmpty() && !isOperator;
    }

    /**
     * Returns why this user may not change an output or data set.
     *
     * @param owner the name of its owner; empty if it has none
     * @return a verb phrase such as "belongs to ana@blue, ..."; empty if the change is allowed
     */
    public Optional<String> refusal(String owner) {
        if (!isRestricted() || name.equals(owner)) {
            return Optional.empty();
        }
        return Optional.of(
                owner.isEmpty()
                        ? "has no owner, because a job without certificates wrote it, so only an operator may change it"
                        : "belongs to " + owner + ", and only its owner or an operator may change it");
    }

    /**
     * Checks that this user may change an output or data set.
     *
     * @param subject the start of the error message, such as "The output /data/out"
     * @param owner the name of its owner; empty if it has none
     * @throws StorageException a permanent failure, if the change is not allowed
     */
    public void checkMayChange(String subject, String owner) throws StorageException {
        Optional<String> refusal = refusal(owner);
        if (refusal.isPresent()) {
            throw StorageException.permanent(subject + " " + refusal.get() + "; you are " + name + ".");
        }
    }
}
