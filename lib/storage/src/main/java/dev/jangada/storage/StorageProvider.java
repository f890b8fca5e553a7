package dev.jangada.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Returns the files and directories that may hold this process's credentials. The sandbox hides them. */
    default List<Path> credentialFiles() {
        return List.of();
    }

    /**
     * Gives a sandboxed executor the files of settings that it needs, and that the sandbox may hide. Thread-safe.
     *
     * @param directory a directory that the executor can read and not change
     * @param environment the executor's environment, in which to name the copies
     */
    default void shareSettings(Path directory, Map<String, String> environment) throws IOException {}

    /**
     * Replaces the credentials in the environment of a sandboxed executor. May block on the network. Thread-safe.
     *
     * @param access the limits of the executor, or empty if it runs no user code
     * @return the action to run when the executor has exited
     * @throws StorageException if the storage does not issue the credentials
     */
    default Runnable grant(Optional<Storage.Access> access, Map<String, String> environment) throws StorageException {
        return () -> {};
    }

    /**
     * Returns how the code of a job could get this process's identity in the storage although it is in the sandbox, as
     * a sentence with the remedy and no final period. Such a job runs only for a trusted user. May block on the
     * network. A provider that does not override this exposes the identity to every job that uses it.
     *
     * @param locations the job's locations in this storage, which may be none
     */
    default Optional<String> exposure(List<String> locations) throws StorageException {
        return locations.stream()
                .findFirst()
                .map(location -> "The job uses " + location.replaceFirst("(?s):.*", ":")
                        + ", where its code would have the worker's identity: use a file system or S3");
    }

    /** Returns why {@link #grant} has given user code this process's own credentials, or an empty string. */
    default String sharedCredentials() {
        return "";
    }
}
