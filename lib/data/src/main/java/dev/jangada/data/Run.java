package dev.jangada.data;

import dev.jangada.storage.PartSummary;
import java.util.List;

/**
 * Lists the tables that one writer has added to a data set.
 *
 * @param tag of the writer
 * @param parts by their partitions; at least one
 */
public record Run(String tag, List<PartSummary> parts) {
    /** Copies the list. */
    public Run {
        parts = List.copyOf(parts);
    }

    /** The objects of all parts. */
    public long records() {
        return parts.stream().mapToLong(PartSummary::records).sum();
    }

    /** The bytes of all parts. */
    public long bytes() {
        return parts.stream().mapToLong(PartSummary::bytes).sum();
    }
}
