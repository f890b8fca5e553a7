package dev.jangada.data;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive versions of a data set that have been superseded, in one file. The components are the fields of that
 * file.
 *
 * @param time when the versions were packed, by the writer's clock
 * @param versions the versions, oldest first; at least one. Those of its range that had expired are missing
 * @param obsoleteRuns the tags of their runs that no later version lists
 */
record Pack(Instant time, List<Version> versions, List<String> obsoleteRuns) {
    /** A pack covers this many numbers, starting at a multiple of it. The value is part of the format. */
    static final int SIZE = 32;

    private static final JsonFile<Pack> FILE =
            new JsonFile<>(Pack.class, JsonFile.Style.CHECKSUMMED, VersionFile.REMEDY);

    Pack {
        versions = List.copyOf(versions);
        obsoleteRuns = List.copyOf(obsoleteRuns);
    }

    /** Returns the first number of the range that a version belongs to. */
    static long startOf(long number) {
        return number - number % SIZE;
    }

    static Pack decode(byte[] bytes, String file) throws StorageException {
        return FILE.decode(bytes, file);
    }

    byte[] encode() {
        return FILE.encode(this);
    }

    long start() {
        return startOf(versions.getFirst().number());
    }

    Optional<Version> version(long number) {
        return versions.stream().filter(version -> version.number() == number).findFirst();
    }
}
