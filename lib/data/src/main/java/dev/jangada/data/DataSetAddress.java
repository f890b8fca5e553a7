package dev.jangada.data;

import dev.jangada.common.DataSetNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.time.Clock;

/**
 * Identifies a named data set.
 *
 * @param warehouse the absolute location of the warehouse
 * @param name the data set's name
 */
public record DataSetAddress(String warehouse, String name) {
    /** Validates the name. */
    public DataSetAddress {
        DataSetNames.check(name);
    }

    /** Returns the data set's version log. Does not access the storage. */
    public VersionLog open(Storage storage) throws StorageException {
        return new VersionLog(new Warehouse(warehouse, storage, Clock.systemUTC()), name);
    }

    @Override
    public String toString() {
        return DataSetNames.PREFIX + name + " in " + warehouse;
    }
}
