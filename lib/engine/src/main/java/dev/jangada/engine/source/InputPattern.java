package dev.jangada.engine.source;

import dev.jangada.data.DataSetAddress;
import dev.jangada.data.PartCache;
import dev.jangada.data.Snapshot;
import dev.jangada.data.VersionLog;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.Optional;

/**
 * One input of a job.
 *
 * @param name the name by which the job's definition reads it; empty if it has none
 * @param pattern a file, directory or glob, as {@link dev.jangada.storage.Storage#list(String, String)} takes it
 * @param displayName the same as the user wrote it
 * @param version the id of the one that is read, if the pattern is the {@link DataSetAddress} of a named data set; 0 for the latest
 */
public record InputPattern(String name, String pattern, String displayName, long version) {

    /** One that is read as it is now. */
    public InputPattern(String name, String pattern, String displayName) {
        this(name, pattern, displayName, 0);
    }

    /** One without a name. */
    public InputPattern(String pattern, String displayName) {
        this("", pattern, displayName);
    }

    /** The named data set that it is; empty if it is files. */
    public Optional<DataSetAddress> dataSet() {
        return DataSetAddress.parse(pattern);
    }

    /** Opens the named data set that it is. */
    public Snapshot snapshot(Storage storage) throws StorageException {
        VersionLog log = dataSet().orElseThrow().open(storage);
        return version == 0 ? log.snapshot() : log.snapshot(version, PartCache.NONE);
    }
}
