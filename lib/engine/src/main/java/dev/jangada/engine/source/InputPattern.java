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
 * @param name the name under which the definition reads the input, or an empty string
 * @param pattern a file, directory or glob, as accepted by {@link Storage#list(String, String)}, or the directory of
 *     the data set
 * @param displayName the pattern as the user wrote it
 * @param dataSet the named data set, or empty if the input consists of files
 * @param version the version of the data set to read, or 0 for the latest
 */
public record InputPattern(
        String name, String pattern, String displayName, Optional<DataSetAddress> dataSet, long version) {

    /** Creates an input of files. */
    public InputPattern(String name, String pattern, String displayName) {
        this(name, pattern, displayName, Optional.empty(), 0);
    }

    /** Creates an unnamed input of files. */
    public InputPattern(String pattern, String displayName) {
        this("", pattern, displayName);
    }

    /** Returns a copy that reads another version of the data set. */
    public InputPattern atVersion(long other) {
        return new InputPattern(name, pattern, displayName, dataSet, other);
    }

    /** Opens the named data set. The input must refer to one. */
    public Snapshot snapshot(Storage storage) throws StorageException {
        VersionLog log = dataSet().orElseThrow().open(storage);
        return version == 0 ? log.snapshot() : log.snapshot(version, PartCache.NONE);
    }
}
