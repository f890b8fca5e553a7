package dev.jangada.storage;

import java.util.Set;

/**
 * Provides the storage for one or more URI schemes. Providers are found with {@link java.util.ServiceLoader} on
 * Jangada's own class path, never in a job's jars.
 */
public interface StorageProvider {

    /** Returns the supported schemes, in lowercase and without a colon. */
    Set<String> schemes();

    /** Returns whether this provider also handles schemes that no provider lists. */
    default boolean servesOtherSchemes() {
        return false;
    }

    /**
     * Returns the storage. Every call must return the same instance, which the first call may create.
     *
     * @throws StorageException if the storage is not configured correctly in this process
     */
    Storage storage() throws StorageException;

    /**
     * Returns whether an environment variable configures this storage. A worker passes such variables to its executor
     * processes.
     */
    default boolean isSetting(String variable) {
        return false;
    }
}
