package dev.jangada.api.type;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.List;

/**
 * Java records as keys or values, ordered by their components in turn: the way to group or sort by several things.
 *
 * <p>Components are {@code String}, {@link Utf8}, {@code byte[]}, {@code long}, {@code int}, {@code double}, {@code boolean},
 * {@link java.time.Instant}, enums, other records, and {@code List}, {@code Map} and {@code Optional} of any of these; none may
 * be null, and no record may contain itself. A List is ordered by its elements in turn, a shorter one before all that begin
 * with it; a Map as the List of its entries in the order of their keys; an enum by its constants; an empty Optional comes
 * first.
 *
 * <p>Text that another component follows is encoded with 0x00 as 0x00 0x01 and ends with 0x00 0x00, so that a shorter text
 * comes before all that begin with it; numbers are encoded as {@link Type#LONG} and {@link Type#DOUBLE}, {@code boolean} as one
 * byte. A List has 0x01 before each element and 0x00 at its end, an Optional 0x01 before its value, or 0x00.
 *
 * <p>Text shows components with tabs between them: those of a record in a record, too, nothing for an empty Optional, and a
 * List, if it is the last of all, as a column for each element. There is no text for a Map, and none for a List elsewhere.
 *
 * @param <R> the record
 */
public final class RecordType<R extends Record> implements Type<R> {
    /** One for each class, so that what is learnt of it while records pass is there for all tasks. */
    private static final ClassValue<RecordType<?>> KNOWN = new ClassValue<>() {
        @Override
        protected RecordType<?> computeValue(Class<?> record) {
            return known(record.asSubclass(Record.class));
        }
    };

    private final Class<R> record;
    private final RecordCodec coding;
    private final ColumnLayout columns;
    private final String name;

    private RecordType(Class<R> record, RecordCodec coding) {
        this.record = record;
        this.coding = coding;
        this.columns = ColumnLayout.of(coding);
        this.name = coding.declaration();
    }

    @SuppressWarnings("unchecked") // the type of a class makes its records
    static <R extends Record> RecordType<R> of(Class<R> record) {
        return (RecordType<R>) KNOWN.get(record);
    }

    private static <R extends Record> RecordType<R> known(Class<R> record) {
        return new RecordType<>(record, RecordCodec.of(record, true, List.of()));
    }

    /** The class of the records. */
    public Class<R> recordClass() {
        return record;
    }

    /** The coding makes records of the class that the type was made for. */
    @SuppressWarnings("unchecked")
    private R typed(Object record) {
        return (R) record;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void encode(R value, ByteSink out) {
        coding.encode(value, out);
    }

    @Override
    public Decoder<R> decoder() {
        return (bytes, offset, length) -> typed(coding.decode(new FieldReader(bytes, offset, offset + length)));
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        renderColumns(bytes, offset, length, out);
    }

    /**
     * Appends what text shows, as {@link #render} does, and counts the columns, so that tabs in the data can be found.
     *
     * @return 0 if {@link #parse} would make something else of them: an Optional or a List with nothing but an empty text in it
     *     looks as if it were empty itself
     */
    public int renderColumns(byte[] bytes, int offset, int length, ByteSink out) {
        ColumnWriter line = new ColumnWriter(out);
        coding.writeColumns(bytes, offset, offset + length, line);
        return line.columns();
    }

    /**
     * Checks that lines of text can show these records.
     *
     * @param endsLine whether nothing follows them in a line
     * @throws JobDefinitionException that names the component which prevents it, and says what to do
     */
    public void checkText(boolean endsLine) {
        columns.check(endsLine);
    }

    /**
     * The record that a line shows, as {@link JobBuilder#readTsv} reads it. It lasts longer than the line.
     *
     * @param line without its LF; a CR at its end is left out
     * @throws JobDefinitionException when the line does not fit, with a sentence that names the column
     */
    public R parse(Utf8 line) {
        checkText(true);
        int end = line.length() - 1;
        return typed(coding.read(columns.read(end >= 0 && line.byteAt(end) == '\r' ? line.slice(0, end) : line)));
    }
}
