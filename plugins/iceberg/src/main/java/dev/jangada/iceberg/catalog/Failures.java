package dev.jangada.iceberg.catalog;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.Causes;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.exceptions.NotAuthorizedException;
import org.apache.iceberg.exceptions.RESTException;

/** Turns the unchecked exceptions of Iceberg into those of a storage, which say whether a retry can help. */
public final class Failures {
    private Failures() {}

    /** A call into Iceberg. */
    @FunctionalInterface
    public interface Call<T> {
        T run() throws IOException;
    }

    /** Runs a call that concerns a table. */
    public static <T> T explaining(String table, Call<T> call) throws StorageException {
        try {
            return call.run();
        } catch (StorageException | JobDefinitionException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw of(table, e);
        }
    }

    private static StorageException of(String table, Exception thrown) {
        Throwable root = Causes.root(thrown);
        String message = "Cannot use " + table + ": " + thrown.getMessage()
                + (String.valueOf(thrown.getMessage()).contains(String.valueOf(root.getMessage())) ? "" : ": " + root);
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof StorageException storage) {
                return storage.retryable()
                        ? StorageException.temporary(message, thrown)
                        : StorageException.permanent(message, thrown);
            }
        }
        return switch (thrown) {
            case NotAuthorizedException _, ForbiddenException _ ->
                StorageException.permanent(message + ". Check the token in the settings of its catalog.", thrown);
            case RESTException _, CommitFailedException _, CommitStateUnknownException _, AlreadyExistsException _ ->
                StorageException.temporary(message, thrown);
            default -> StorageException.permanent(message, thrown);
        };
    }
}
