package dev.jangada.data;

import dev.jangada.storage.PartSummary;
import java.util.List;

/**
 * The tables that one writer added to a data set.
 *
 * @param tag the writer's tag
 * @param parts the tables in partition order; at least one
 */
public record Run(String tag, List<PartSummary> parts) {
    /** Copies the list. */
    public Run {
        parts = List.copyOf(parts);
    }

    /** Returns the number of objects in all parts. */
    public long records() {
        return parts.stream().mapToLong(PartSummary::records).sum();
    }

    /** Returns the size of all parts in bytes. */
    public long bytes() {
        return parts.stream().mapToLong(PartSummary::bytes).sum();
    }
}
