package dev.jangada.iceberg.catalog;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.ExternalTable;
import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * The parts of {@code iceberg://CATALOG/NAMESPACE/TABLE[@SNAPSHOT]}. A namespace may have several levels.
 *
 * @param levels the namespace, and then the table
 * @param snapshot the id of a snapshot, or the name of a tag or a branch; empty for the current one
 */
public record TableName(String catalog, List<String> levels, String snapshot) {
    /** A level is also the name of a directory, and a grant compares it as text. */
    private static final String LEVEL = "[\\p{L}\\p{N}_][\\p{L}\\p{N}_.$-]{0,254}";

    private static final Pattern FORM =
            Pattern.compile("iceberg://(" + LEVEL + ")/((?:" + LEVEL + "/){1,16}" + LEVEL + ")(?:@([^/]+))?");

    /** Parses a location, and ignores its options. */
    public static TableName parse(String location) throws StorageException {
        Matcher parts = FORM.matcher(ExternalTable.nameOf(location));
        if (!parts.matches()) {
            throw StorageException.permanent(PrintableText.quoted(location) + " names no table: write"
                    + " iceberg://CATALOG/NAMESPACE/TABLE, with names of letters, digits and underscores.");
        }
        return new TableName(
                parts.group(1), List.of(parts.group(2).split("/", -1)), Objects.requireNonNullElse(parts.group(3), ""));
    }

    public TableIdentifier identifier() {
        return TableIdentifier.of(levels.toArray(String[]::new));
    }

    /** Returns the location without the snapshot. */
    @Override
    public String toString() {
        return "iceberg://" + catalog + "/" + String.join("/", levels);
    }
}
