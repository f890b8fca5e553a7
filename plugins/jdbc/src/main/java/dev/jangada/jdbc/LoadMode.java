package dev.jangada.jdbc;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.ExternalTable;
import dev.jangada.storage.external.ExternalTarget;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a load does to the rows that a table has. Immutable.
 *
 * @param replaces whether it first deletes the rows that match
 * @param matching the values that those rows have, as PostgreSQL reads them, by their columns; none for all rows
 * @param keys the columns by which it updates existing rows; none unless it is an upsert
 */
record LoadMode(boolean replaces, NavigableMap<String, String> matching, List<String> keys) {

    private static final String CHOICES = "give --append, or --overwrite to replace all rows, or add &upsert=COLUMN,..."
            + " or &replace.COLUMN=VALUE to its location";

    /**
     * Interprets a request.
     *
     * @throws JobDefinitionException unless it has exactly one mode, and that fits the table
     */
    static LoadMode of(ExternalTarget.Request request, PinnedTable table) {
        ExternalTable location = request.table();
        location.checkOptions(
                Database.OPTIONS + "|append|upsert|replace\\..+", "secret, sslmode, append, upsert and replace.COLUMN");
        NavigableMap<String, String> matching = new TreeMap<>();
        location.options().forEach((option, value) -> {
            if (option.startsWith(ExternalTable.REPLACE)) {
                PinnedTable.Column column = table.column(option.substring(ExternalTable.REPLACE.length()));
                matching.put(column.name(), spelled(column, value));
            }
        });
        List<String> keys = Stream.ofNullable(location.options().get(ExternalTable.UPSERT))
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(name -> table.column(name.strip()).name())
                .toList();
        // With a condition, --overwrite says nothing more.
        boolean replaces = request.overwrites() || !matching.isEmpty();
        long modes = Stream.of(replaces, location.appends(), !keys.isEmpty())
                .filter(isSet -> isSet)
                .count();
        if (modes != 1 || request.replaced().isPresent()) {
            throw new JobDefinitionException("the job must say in one way what happens to the rows of "
                    + location.name() + (request.replaced().isPresent() ? ", and replacing partitions is none: " : ": ")
                    + CHOICES);
        }
        return new LoadMode(replaces, matching, keys);
    }

    private static String spelled(PinnedTable.Column column, String value) {
        try {
            if (!(column.type().shape() instanceof Shape.Scalar shape)) {
                throw new IllegalArgumentException("is for an array");
            }
            return CopyRows.text(
                    column.type(), TextValues.parser(shape, Optional.empty()).apply(Utf8.of(value)));
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException(
                    "the value of " + ExternalTable.REPLACE + column.name() + " " + e.getMessage() + ": "
                            + PrintableText.quoted(value),
                    e);
        }
    }
}
