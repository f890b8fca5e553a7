package dev.jangada.tables.parquet;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.common.type.LateColumns;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of a batch that can satisfy the filters, and converts their values to a {@link RecordBatch}, one
 * column after the other. It leaves nested records and all bad rows to {@link FieldAssembler}, so it never has to
 * report a problem. Owned by one thread.
 *
 * <p>A column is converted late, when an operator asks for it, unless one of its values could make a row bad. A bad
 * row is thus found whether or not the job needs it. The exceptions are what the format forbids: a corrupt page, a
 * wrong count of nulls, and a string that is not UTF-8.
 */
final class BatchColumns implements LateColumns {

    private static final byte PASSES = 1;
    private static final byte FAILS = 2;

    private final Field[] fields;

    /** Null unless the records consist of single values. */
    private final @Nullable RecordBatch records;

    /** The selected rows, in order. */
    private final int[] selected;

    private int count;

    /** The number of rows of the batch that are not deleted. */
    private int live;

    /** The dictionary of a column that comes from a directory, or that the file lacks. Each file has its own. */
    private final Dictionary constant = new Dictionary() {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public boolean appendCodes(int[] rows, int size, int[] codes) {
            return true;
        }
    };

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
                    && !assembler.cursors().isEmpty()
                    && shape.content() instanceof Shape.Scalar
                    && !scan.constants().containsKey(i);
            fields[i] = new Field(
                    assembler != null && isSingle ? assembler.cursors().get(0) : null, shape, filters);
            if (assembler == null) {
                Object value = scan.constants().getOrDefault(i, Optional.empty());
                builds &= filters.stream().allMatch(filter -> filter.accepts(value));
            } else {
                // Each row gets its own copy of an array, so a batch of them could be far larger than its pages.
                builds &= isSingle && !shape.content().typeName().equals("byte[]");
            }
        }
        this.records = builds ? scan.newBatch(selected, this) : null;
        for (int i = 0; records != null && i < fields.length; i++) {
            fields[i].prepare(records.vectors().type(i));
        }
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

    /**
     * Processes the batch that the cursors have loaded, and returns the number of selected rows.
     *
     * @param isDeleted tests a row of the batch; null if the file has no deleted rows
     * @param isStrict whether to look for what the format forbids, too
     */
    int select(int rows, @Nullable IntPredicate isDeleted, boolean isStrict) throws IOException {
        count = 0;
        for (int row = 0; row < rows; row++) {
            selected[count] = row;
            count += isDeleted != null && isDeleted.test(row) ? 0 : 1;
        }
        live = count;
        for (Field field : fields) {
            if (field.cursor != null && !field.filters.isEmpty()) {
                field.filter(field.cursor);
            }
        }
        if (records != null) {
            records.start(count);
            for (int i = 0; i < fields.length; i++) {
                fields[i].check(records, i, isStrict);
            }
        }
        return count;
    }

    @Override
    public int convert(int column, int[] rows, int size) {
        ColumnCursor cursor = fields[column].cursor;
        if (cursor == null || records == null || !fields[column].isLate) {
            return 0;
        }
        try {
            cursor.decode();
            fields[column].convert(cursor, records, column, rows, size);
        } catch (IOException | RuntimeException corrupt) {
            markBad(records, rows, size);
        }
        return size;
    }

    @Override
    public byte @Nullable [] locate(int column, int[] rows, int size) {
        ColumnCursor cursor = fields[column].cursor;
        if (cursor == null || records == null || !fields[column].isLate) {
            return null;
        }
        try {
            cursor.decode();
            byte[] text = cursor.text();
            if (text != null) {
                fields[column].locate(cursor, text, records, records.vectors().spans(column), rows, size);
            }
            return text;
        } catch (IOException | RuntimeException corrupt) {
            markBad(records, rows, size);
            return null;
        }
    }

    /** Leaves rows to {@link FieldAssembler}, which meets the same failure and reports it. */
    private static void markBad(RecordBatch batch, int[] rows, int size) {
        for (int i = 0; i < size; i++) {
            batch.markBad(rows[i]);
        }
    }

    @Override
    public @Nullable Dictionary dictionary(int column) {
        ColumnCursor cursor = fields[column].cursor;
        try {
            if (cursor != null) {
                cursor.decode();
                return cursor.codes();
            }
        } catch (IOException | RuntimeException corrupt) {
            return null; // The conversion meets the same failure.
        }
        return constant;
    }

    /** Returns how many rows of the batch have failed a filter. */
    int filtered() {
        return live - count;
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

        /** Whether the words of the page are those of the vector, once they are known to fit an {@code int}. */
        private boolean hasSameBits;

        private boolean isNarrowed;
        private boolean isLate;

        Field(@Nullable ColumnCursor cursor, Shape shape, List<ColumnFilter> filters) {
            this.cursor = cursor;
            this.isOptional = shape.isOptional();
            this.filters = filters;
        }

        /** Drops the rows whose value fails a filter. A bad value stays, so that it is reported. */
        void filter(ColumnCursor from) throws IOException {
            from.decode();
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

        void prepare(Class<?> type) {
            if (cursor != null) {
                Type stored = cursor.column().element().getType();
                boolean isWhole = stored == Type.INT32 || stored == Type.INT64;
                hasSameBits = cursor.column().isPlain()
                        && ((isWhole && (type == long.class || type == int.class))
                                || (stored == Type.DOUBLE && type == double.class)
                                || (stored == Type.BOOLEAN && type == boolean.class));
                isNarrowed = type == int.class && stored == Type.INT64;
                isLate = hasSameBits ? !isNarrowed : cursor.convertsAll();
            }
        }

        /** Marks the selected rows that this column makes bad. That may need their conversion. */
        void check(RecordBatch to, int column, boolean isStrict) throws IOException {
            if (cursor != null && !isLate) {
                cursor.decode();
                convert(cursor, to, column, selected, count);
            } else if (cursor != null && (isStrict || (!isOptional && cursor.mayHaveNulls()))) {
                cursor.decode();
                byte[] text = cursor.text();
                if (text != null && isStrict) {
                    locate(cursor, text, to, to.vectors().spans(column), selected, count);
                }
                for (int i = 0; !isOptional && i < count; i++) {
                    if (!cursor.hasValue(selected[i])) {
                        to.markBad(selected[i]);
                    }
                }
            }
        }

        void convert(ColumnCursor from, RecordBatch to, int column, int[] rows, int size) {
            if (!hasSameBits) {
                convertValues(from, to, column, rows, size);
            } else if (isNarrowed
                    || size < selected.length / 4
                    || !from.copyWords(to.vectors().words(column))) {
                copyWords(from, to, to.vectors().words(column), rows, size);
            }
        }

        private void copyWords(ColumnCursor from, RecordBatch to, long[] words, int[] rows, int size) {
            for (int i = 0; i < size; i++) {
                int row = rows[i];
                long word = from.hasValue(row) ? from.word(row) : 0;
                words[row] = word;
                if (!from.hasValue(row) || (isNarrowed && (int) word != word)) {
                    to.markBad(row);
                }
            }
        }

        private void convertValues(ColumnCursor from, RecordBatch to, int column, int[] rows, int size) {
            ColumnVectors vectors = to.vectors();
            @Nullable Object[] objects = vectors.objects(column);
            boolean isPlain = objects.length > 0 && vectors.type(column) != Optional.class;
            if (size < selected.length) {
                Arrays.fill(objects, null); // Large values of earlier batches must not accumulate.
            }
            for (int i = 0; i < size; i++) {
                int row = rows[i];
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

        void locate(ColumnCursor from, byte[] text, RecordBatch to, long[] spans, int[] rows, int size) {
            for (int i = 0; i < size; i++) {
                int row = rows[i];
                long span = from.hasValue(row) ? from.word(row) : ColumnVectors.NO_TEXT;
                spans[row] = span;
                boolean isGood = span == ColumnVectors.NO_TEXT
                        ? isOptional
                        : ByteScan.isAscii(text, (int) (span >>> Integer.SIZE), (int) span)
                                || from.value(row) != RowReader.INVALID;
                if (!isGood) {
                    to.markBad(row);
                }
            }
        }
    }
}
