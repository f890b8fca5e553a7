package dev.jangada.storage;

import dev.jangada.storage.routing.Storages;
import java.util.Set;

/**
 * Brings a storage for the schemes of paths. {@link Storages} finds providers with {@link java.util.ServiceLoader}, among the jars
 * that this module comes with, and never in those of a job.
 */
public interface StorageProvider {

    /** The schemes that it serves, in small letters and without a colon. */
    Set<String> schemes();

    /** Whether it is asked for what has a scheme that no provider names, too. */
    default boolean servesOtherSchemes() {
        return false;
    }

    /**
     * The storage, which is one and the same each time. Sets it up with the first call.
     *
     * @throws StorageException if it can't be used as this process is set up
     */
    Storage storage() throws StorageException;

    /**
     * Whether the storage is set up by this variable of the environment. Tasks run in processes of their own, which then get the
     * worker's.
     */
    default boolean isSetting(String variable) {
        return false;
    }
}
