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
 * @param pattern a file, directory or glob, as accepted by {@link dev.jangada.storage.Storage#list(String, String)}
 * @param displayName the pattern as the user wrote it
 * @param version the version to read if the pattern is a {@link DataSetAddress}, or 0 for the latest
 */
public record InputPattern(String name, String pattern, String displayName, long version) {

    /** Creates an input that reads the latest version. */
    public InputPattern(String name, String pattern, String displayName) {
        this(name, pattern, displayName, 0);
    }

    /** Creates an unnamed input. */
    public InputPattern(String pattern, String displayName) {
        this("", pattern, displayName);
    }

    /** Returns the address of the named data set, or empty if the input consists of files. */
    public Optional<DataSetAddress> dataSet() {
        return DataSetAddress.parse(pattern);
    }

    /** Opens the named data set. The input must refer to one. */
    public Snapshot snapshot(Storage storage) throws StorageException {
        VersionLog log = dataSet().orElseThrow().open(storage);
        return version == 0 ? log.snapshot() : log.snapshot(version, PartCache.NONE);
    }
}
