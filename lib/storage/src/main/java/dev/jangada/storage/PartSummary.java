package dev.jangada.storage;

import dev.jangada.storage.fs.LocalPaths;
import java.util.Comparator;

/**
 * Describes a durable part, as an attempt reports it.
 *
 * @param name the part's final name; below the name of an output and a slash, if the job names its outputs
 * @param attempt the attempt that wrote it
 * @param records how many records it holds
 * @param bytes its length
 * @param crc32c the CRC32C of its bytes, or of the list of its files if it has several
 */
public record PartSummary(String name, int attempt, long records, long bytes, int crc32c) {

    /** The order of a manifest: those of one output within the output stand together, and these by the bytes of their names. */
    public static final Comparator<PartSummary> BY_OUTPUT =
            Comparator.comparing(file -> PartNames.output(file.name()), LocalPaths.BY_BYTES);

    /** Rejects names that are not those of parts, and negative counts. */
    public PartSummary {
        PartNames.checkFile(name);
        if (attempt < 0 || records < 0 || bytes < 0) {
            throw new IllegalArgumentException("a count of " + name + " is negative: attempt " + attempt + ", records "
                    + records + ", bytes " + bytes);
        }
    }
}
