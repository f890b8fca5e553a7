package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.type.LateColumns;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.Shape.Field;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a reader of one range has to read.
 *
 * @param range the bytes
 * @param shape the record class
 * @param constants the values that come from the file's directory, by the index of the field
 * @param options the user's options
 */
public record Scan(InputRange range, Shape.Struct shape, Map<Integer, Object> constants, Options options) {

    /**
     * The options that apply to all formats.
     *
     * @param filters the conditions that a row must satisfy
     * @param zone converts between local times and instants
     * @param allowsMissingColumns whether a file may lack the column of an {@code Optional}
     * @param spellings decides which similar names match
     */
    public record Options(
            List<ColumnFilter> filters, Optional<ZoneId> zone, boolean allowsMissingColumns, Spellings spellings) {

        public static final Options DEFAULT = new Options(List.of(), Optional.empty(), false, new Spellings(""));

        public Options withFilters(List<ColumnFilter> others) {
            return new Options(others, zone, allowsMissingColumns, spellings);
        }
    }

    /** Returns whether a field is needed only after its row has satisfied the filters. */
    public boolean isLate(int field) {
        return !options.filters().isEmpty()
                && !constants.containsKey(field)
                && options.filters().stream().noneMatch(filter -> filter.field() == field);
    }

    /**
     * Returns a batch whose columns hold the values of directories, and are missing otherwise. The result is null
     * unless the records consist of single values.
     *
     * @param rows the array in which the reader lists the rows of each batch
     */
    public @Nullable RecordBatch newBatch(int[] rows, LateColumns late) {
        if (!(shape.constructor() instanceof Shape.Constructor known) || !ColumnVectors.supports(known.record())) {
            return null;
        }
        RecordBatch batch = new RecordBatch(known.record(), rows, late);
        for (int column = 0; column < shape.fields().size(); column++) {
            Object constant = constants.getOrDefault(column, Optional.empty());
            Object value = constant instanceof Optional<?> maybe ? maybe.orElse(null) : constant;
            for (int row = 0; row < rows.length; row++) {
                batch.vectors().set(column, row, value);
            }
        }
        return batch;
    }

    /** Returns the exception for a file that cannot be read. {@code problem} continues the sentence "file NAME ...". */
    public FormatException failure(String problem) {
        return new FormatException("file " + range.fileName() + " " + problem);
    }

    /**
     * Finds the column of each field of a record.
     *
     * @param path the name of the enclosing column; empty at the top level
     * @return the index of each field's column, or {@link ColumnNames#MISSING} if it is not to be read from the file
     * @throws FormatException if a column is missing or ambiguous
     */
    public int[] match(Shape.Struct struct, List<String> columns, String path) throws FormatException {
        int[] found = new int[struct.fields().size()];
        Arrays.fill(found, ColumnNames.MISSING);
        ColumnNames fields = ColumnNames.of(struct.fields());
        ColumnNames stored = new ColumnNames(columns);
        for (int i = 0; i < found.length; i++) {
            Field field = struct.fields().get(i);
            List<Integer> matches = options.spellings().columns(path, field, fields, stored);
            options.spellings().check(this, path, field, fields, stored);
            String name = PrintableText.quoted(ColumnNames.child(path, field.column()));
            if (matches.size() > 1) {
                throw failure("has several columns that match " + name + " ("
                        + ColumnNames.list(matches.stream().map(columns::get).toList())
                        + "): name one exactly with @Column, or rename the others");
            } else if (matches.size() == 1) {
                found[i] = matches.get(0);
            } else if (!(path.isEmpty() && constants.containsKey(i))
                    && (!field.shape().isOptional() || !options.allowsMissingColumns())) {
                throw failure("has no column " + name + "; its columns are " + ColumnNames.list(columns)
                        + ": rename the component, or name its column with @Column. If only some files have the column,"
                        + (field.shape().isOptional() ? "" : " make it an Optional and")
                        + " call allowMissingColumns()");
            }
        }
        if (path.isEmpty()
                && constants.isEmpty()
                && found.length > 0
                && Arrays.stream(found).allMatch(column -> column == ColumnNames.MISSING)) {
            throw failure("has none of the columns of " + struct.typeName() + "; its columns are "
                    + ColumnNames.list(columns) + ": check the input path and the options of the format");
        }
        Set<Integer> taken = new HashSet<>();
        for (int column : found) {
            if (column != ColumnNames.MISSING && !taken.add(column)) {
                throw failure("has one column, " + PrintableText.quoted(columns.get(column))
                        + ", for two components of " + struct.typeName() + ": remove one of them");
            }
        }
        return found;
    }

    /** Returns the exception for a column whose type in the file cannot be converted. */
    public FormatException mismatch(String column, String stored, Shape wanted) {
        boolean isTimes = Set.of("Instant LocalDateTime", "Instant LocalDate", "LocalDateTime Instant")
                .contains(stored + " " + wanted.typeName());
        return failure(
                "has the type " + stored + " in column " + PrintableText.quoted(column) + ", which cannot be read as "
                        + wanted.typeName() + ": change the component's type" + (isTimes ? ", or call zone(...)" : "")
                        + "; jangada schema FILE prints a record that fits");
    }
}
