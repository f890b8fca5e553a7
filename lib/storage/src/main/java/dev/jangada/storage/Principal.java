package dev.jangada.storage;

import java.util.Optional;

/**
 * The user on whose behalf a job changes the storage. Immutable.
 *
 * @param name {@code USER@CA}, as the masters authenticated it; empty if nobody was authenticated
 * @param isOperator whether the user may change what belongs to others; never stored, so false in what was read from a file
 */
public record Principal(String name, boolean isOperator) {

    /**
     * A writer that no cluster authenticated: an embedded cluster, a cluster without certificates, or a program that uses the
     * storage directly. Only the permissions of the storage limit it, and what it creates has no owner.
     */
    public static final Principal NONE = new Principal("", false);

    /** Whether this user may change only what belongs to them. */
    public boolean isRestricted() {
        return !name.isEmpty() && !isOperator;
    }

    /**
     * Says why this user may not change something.
     *
     * @param owner the name of its owner; empty if it has none
     * @return the predicate of a sentence, such as "belongs to ana@blue, ..."; empty if the user may change it
     */
    public Optional<String> refusal(String owner) {
        if (!isRestricted() || name.equals(owner)) {
            return Optional.empty();
        }
        return Optional.of(
                owner.isEmpty()
                        ? "has no owner, because an earlier release or a job without certificates wrote it, so only an operator may change it"
                        : "belongs to " + owner + ", and only its owner or an operator may change it");
    }

    /**
     * Checks that this user may change something.
     *
     * @param subject how a sentence about it begins, such as "The output /data/out"
     * @param owner the name of its owner; empty if it has none
     * @throws StorageException a permanent one, if the user may not
     */
    public void checkMayChange(String subject, String owner) throws StorageException {
        Optional<String> refusal = refusal(owner);
        if (refusal.isPresent()) {
            throw StorageException.permanent(subject + " " + refusal.get() + "; you are " + name + ".");
        }
    }
}
