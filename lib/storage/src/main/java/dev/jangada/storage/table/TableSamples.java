package dev.jangada.storage.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Carries a file without rows from an attempt to the publisher, for the {@link ColumnCheck}. The publisher cannot read
 * the real files, which in S3 are still open uploads.
 */
public final class TableSamples {
    private TableSamples() {}

    private static String name(PartSummary part, String table) {
        return "sample-" + part.name() + "-" + part.attempt() + "-" + UUID.nameUUIDFromBytes(table.getBytes(UTF_8));
    }

    /** Stores the samples that an attempt has made, by the names of their tables. It does so before it reports. */
    public static void store(OutputArea area, PartSummary part, Map<String, byte[]> samples) throws StorageException {
        for (Map.Entry<String, byte[]> sample : samples.entrySet()) {
            area.createWriteOnce(name(part, sample.getKey()), sample.getValue());
        }
    }

    /** Returns the sample of a table that a committed attempt has stored. */
    public static byte[] read(OutputArea area, List<PartSummary> parts, String table) throws StorageException {
        for (PartSummary part : parts) {
            Optional<byte[]> sample = area.readWriteOnce(name(part, table));
            if (sample.isPresent()) {
                return sample.get();
            }
        }
        throw StorageException.permanent("The job's record of its columns is lost; run the job again.");
    }
}
