package dev.jangada.tables.parquet;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of a batch that can satisfy the filters, and converts their values to a {@link RecordBatch}, one
 * column after the other. It leaves nested records and all bad rows to {@link FieldAssembler}, so it never has to
 * report a problem. Owned by one thread.
 */
final class BatchColumns {

    private static final byte PASSES = 1;
    private static final byte FAILS = 2;

    private final Field[] fields;

    /** Null unless the records consist of single values. */
    private final @Nullable RecordBatch records;

    /** The selected rows, in order. */
    private final int[] selected;

    private int count;

    BatchColumns(Scan scan, @Nullable FieldAssembler[] assemblers, int capacity) {
        this.selected = new int[capacity];
        this.fields = new Field[assemblers.length];
        boolean builds = fields.length > 0;
        for (int i = 0; i < fields.length; i++) {
            int index = i;
            Shape shape = scan.shape().fields().get(i).shape();
            List<ColumnFilter> filters = scan.options().filters().stream()
                    .filter(each -> each.field() == index)
                    .toList();
            FieldAssembler assembler = assemblers[i];
            // The reader of the table compares a column with its directory, so no row may be dropped before that.
            boolean isSingle = assembler != null
                    && shape.content() instanceof Shape.Scalar
                    && !scan.constants().containsKey(i);
            fields[i] = new Field(
                    assembler != null && isSingle ? assembler.cursors().get(0) : null, shape, filters);
            if (assembler == null) {
                Object constant = scan.constants().getOrDefault(i, Optional.empty());
                builds &= filters.stream().allMatch(filter -> filter.accepts(constant));
            } else {
                // Each row gets its own copy of an array, so a batch of them could be far larger than its pages.
                builds &= isSingle && !shape.content().typeName().equals("byte[]");
            }
        }
        this.records = builds ? scan.newBatch(selected) : null;
    }

    /** Returns the records of the selected rows, or null if every row has to be read value by value. */
    @Nullable
    RecordBatch records() {
        return records;
    }

    /** Forgets what is known about the dictionaries of the previous row group. */
    void startGroup() {
        Stream.of(fields).forEach(field -> field.answers = new byte[0]);
    }

    /** Processes the batch that the cursors have loaded, and returns the number of selected rows. */
    int select(int rows) {
        for (int row = 0; row < rows; row++) {
            selected[row] = row;
        }
        count = rows;
        for (Field field : fields) {
            if (field.cursor != null && !field.filters.isEmpty()) {
                field.filter(field.cursor);
            }
        }
        if (records != null) {
            records.start(count);
            for (int i = 0; i < fields.length; i++) {
                fields[i].convert(records, i);
            }
        }
        return count;
    }

    /** Returns the index in the batch of one of the selected rows. */
    int row(int selection) {
        return selected[selection];
    }

    /** The values of one component, by their row. */
    private final class Field {

        /** Null unless the values are single, and come only from the file. */
        private final @Nullable ColumnCursor cursor;

        private final boolean isOptional;
        private final List<ColumnFilter> filters;

        /** The result of the filters for each entry of the dictionary, or 0 if it is not known yet. */
        private byte[] answers = {};

        Field(@Nullable ColumnCursor cursor, Shape shape, List<ColumnFilter> filters) {
            this.cursor = cursor;
            this.isOptional = shape.isOptional();
            this.filters = filters;
        }

        /** Drops the rows whose value fails a filter. A bad value stays, so that it is reported. */
        void filter(ColumnCursor from) {
            boolean usesDictionary = from.dictionarySize() > 0;
            if (answers.length < from.dictionarySize()) {
                answers = new byte[from.dictionarySize()];
            }
            int kept = 0;
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                selected[kept] = row;
                if (!from.hasValue(row)) {
                    kept += isOptional ? 0 : 1;
                } else if (usesDictionary) {
                    if (answers[from.index(row)] == 0) {
                        answers[from.index(row)] = passes(from.value(row)) ? PASSES : FAILS;
                    }
                    kept += answers[from.index(row)] & PASSES;
                } else {
                    kept += passes(from.value(row)) ? 1 : 0;
                }
            }
            count = kept;
        }

        private boolean passes(Object value) {
            for (int i = 0; value != RowReader.INVALID && i < filters.size(); i++) {
                if (!filters.get(i).accepts(value)) {
                    return false;
                }
            }
            return true;
        }

        void convert(RecordBatch to, int column) {
            if (cursor == null) {
                return;
            }
            Class<?> type = to.vectors().type(column);
            Type stored = cursor.column().element().getType();
            boolean isWhole = stored == Type.INT32 || stored == Type.INT64;
            boolean hasSameBits = isWhole
                    ? type == long.class || type == int.class
                    : stored == Type.DOUBLE ? type == double.class : type == boolean.class && stored == Type.BOOLEAN;
            if (!hasSameBits || !cursor.column().isPlain()) {
                convertValues(cursor, to, column);
            } else if ((type == int.class && stored == Type.INT64)
                    || !cursor.copyWords(to.vectors().words(column))) {
                copyWords(cursor, to, column, type == int.class ? Integer.SIZE : 0);
            }
        }

        private void copyWords(ColumnCursor from, RecordBatch to, int column, int unusedBits) {
            long[] words = to.vectors().words(column);
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                long word = from.hasValue(row) ? from.word(row) : 0;
                words[row] = word;
                if (!from.hasValue(row) || word << unusedBits >> unusedBits != word) {
                    to.markBad(row);
                }
            }
        }

        private void convertValues(ColumnCursor from, RecordBatch to, int column) {
            ColumnVectors vectors = to.vectors();
            @Nullable Object[] objects = vectors.objects(column);
            boolean isPlain = objects.length > 0 && vectors.type(column) != Optional.class;
            if (count < selected.length) {
                Arrays.fill(objects, null); // Large values of earlier batches must not accumulate.
            }
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                Object value = from.hasValue(row) ? from.value(row) : isOptional ? null : RowReader.INVALID;
                if (value == RowReader.INVALID) {
                    to.markBad(row);
                } else if (isPlain) {
                    objects[row] = value;
                } else {
                    vectors.set(column, row, value);
                }
            }
        }
    }
}
