package dev.jangada.storage.external;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.routing.Storages;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Provides the tables of an {@link ExternalTable external} system. Its {@link #storage} serves only to read them. */
public interface ExternalProvider extends StorageProvider {

    /** Receives the rows of a query, as Parquet files of a few megabytes. */
    @FunctionalInterface
    interface Pieces {
        void accept(byte[] file) throws StorageException;
    }

    /**
     * Returns the provider of an external location.
     *
     * @throws StorageException if its plugin is not installed
     */
    static ExternalProvider of(String location) throws StorageException {
        if (Storages.providerOf(location).orElse(null) instanceof ExternalProvider provider) {
            return provider;
        }
        throw StorageException.permanent("Cannot use " + ExternalTable.nameOf(location) + ": add the jar jangada-"
                + (ExternalTable.isInDatabase(location) ? "jdbc" : "iceberg") + " to the class path of this program.");
    }

    /** Returns the target of a job. It asks no server yet. */
    ExternalTarget target(ExternalTarget.Request request) throws StorageException;

    /** Returns the directories in other storages that a reader of a table needs. */
    default List<String> directoriesOf(String location) throws StorageException {
        return List.of();
    }

    /** Copies the rows of a table {@linkplain ExternalTable#isInDatabase in a database}, as they are at one moment. */
    default void export(ExternalTable table, Function<String, Optional<String>> secrets, Pieces pieces)
            throws StorageException {
        throw new UnsupportedOperationException(table.name() + " is in no database");
    }

    /** The code of a job never gets the worker's identity in such a system. */
    @Override
    default Optional<String> exposure(List<String> locations) {
        return Optional.empty();
    }
}
