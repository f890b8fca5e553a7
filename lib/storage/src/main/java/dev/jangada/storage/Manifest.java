package dev.jangada.storage;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The committed list of the parts that make up a job's output.
 *
 * @param owner the job that wrote the parts
 * @param definition the name of the job's definition
 * @param parts the committed parts, in order
 * @param tables the CSV and JSON tables among them, sorted by name
 */
public record Manifest(JobIdentity owner, String definition, List<PartSummary> parts, List<Table> tables) {

    /**
     * The types of a table whose files do not show them.
     *
     * @param name the named output, or an empty string
     * @param types the entries of a {@link dev.jangada.common.type.RecordedTypes}
     */
    public record Table(String name, List<String> types) {}

    /** Describes an output without recorded types. */
    public Manifest(JobIdentity owner, String definition, List<PartSummary> parts) {
        this(owner, definition, parts, List.of());
    }

    /** Copies the lists and rejects duplicate names. */
    public Manifest {
        tables = List.copyOf(tables);
        parts = List.copyOf(parts);
        Set<String> names = new HashSet<>();
        for (PartSummary part : parts) {
            if (!names.add(part.name())) {
                throw new IllegalArgumentException("the manifest of " + owner + " names " + part.name() + " twice");
            }
        }
    }

    /** Returns the number of records in all parts. */
    public long records() {
        return parts.stream().mapToLong(PartSummary::records).sum();
    }

    /** Returns the size of all parts in bytes. */
    public long bytes() {
        return parts.stream().mapToLong(PartSummary::bytes).sum();
    }
}
