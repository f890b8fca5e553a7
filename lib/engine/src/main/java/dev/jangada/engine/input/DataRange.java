package dev.jangada.engine.input;

import dev.jangada.data.DataSetAddress;
import dev.jangada.data.HashPartition;
import dev.jangada.data.PartCache;
import dev.jangada.data.Snapshot;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;

/**
 * A partition of one version of a named data set, as part of a split.
 *
 * @param bytes the estimated size of the partition
 */
public record DataRange(DataSetAddress address, long version, HashPartition partition, long bytes) {
    /** Opens the version of the data set. */
    public Snapshot open(Storage storage, PartCache cache) throws StorageException {
        return address.open(storage).snapshot(version, cache);
    }
}
