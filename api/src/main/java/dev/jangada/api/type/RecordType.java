package dev.jangada.api.type;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Set;

/**
 * The {@link Type} of a Java record. Get an instance from {@link Type#record}. Use a record as a key to group or
 * sort by several fields.
 *
 * <pre>{@code
 * record Page(String host, String path) {}
 *
 * RecordType<Page> type = Type.record(Page.class);
 * Page page = type.construct("example.org", "/about");
 * Object path = type.component(page, 1);
 * }</pre>
 *
 * <h2>Components</h2>
 *
 * <p>A component is a {@link Schema.Primitive primitive}, an enum, another record, or a {@code List}, {@code Map}
 * or {@code Optional} of these. No component may be null, and a record cannot contain itself. The record's
 * constructor runs each time a record is decoded, so it must not change a value that it has already accepted.
 *
 * <h2>Order</h2>
 *
 * <p>Records are compared component by component. Lists are compared element by element, and a prefix comes before
 * a longer list. A map is compared as the list of its entries in key order. Enum constants are in declaration
 * order. An empty {@code Optional} comes first.
 *
 * <h2>Encoding</h2>
 *
 * <p>The encodings of the components are concatenated. If more data follows a variable-length value, its 0x00
 * bytes are escaped as 0x00 0x01, and it ends with 0x00 0x00. A list has 0x01 before each element and 0x00 at its
 * end. An {@code Optional} is 0x01 and its value, or 0x00.
 *
 * <h2>Text form</h2>
 *
 * <p>Each component is one tab-separated column, and nested records are flattened. An empty {@code Optional}
 * leaves its columns empty. A list has columns for each element, and must be the last component. A record with a
 * map, or with a list in another position, has no text form.
 *
 * <p>Instances are thread-safe.
 *
 * @param <R> the record class
 */
public final class RecordType<R extends Record> implements Type<R> {
    /** One instance per class, so that all tasks share the code that {@link RecordCodec} generates. */
    private static final ClassValue<RecordType<?>> INSTANCES = new ClassValue<>() {
        @Override
        protected RecordType<?> computeValue(Class<?> record) {
            return new RecordType<>(record.asSubclass(Record.class), false);
        }
    };

    private final Class<R> record;
    private final RecordCodec codec;
    private final ColumnLayout columns;
    private final String name;

    private final RecordType<R> keyType;

    private RecordType(Class<R> record, boolean isKey) {
        this.record = record;
        this.codec = TypeDerivation.recordCodec(record, isKey);
        this.columns = ColumnLayout.of(codec);
        this.name = codec.declaration();
        this.keyType = isKey
                        || !TypeDerivation.schemaOf(record)
                                .contains(Set.of(
                                        Schema.Primitive.DECIMAL, Schema.Primitive.DOUBLE, Schema.Primitive.FLOAT))
                ? this
                : new RecordType<>(record, true);
    }

    @SuppressWarnings("unchecked") // The cache holds the type of each class.
    static <R extends Record> RecordType<R> of(Class<R> record) {
        return (RecordType<R>) INSTANCES.get(record);
    }

    /**
     * Returns the record class.
     *
     * @return the class
     */
    public Class<R> recordClass() {
        return record;
    }

    /**
     * Derives the schema of the records. Call this once, not for each record.
     *
     * @return a schema with one field for each component, in declaration order
     */
    @Experimental
    public Schema.Struct schema() {
        return (Schema.Struct) TypeDerivation.schemaOf(record);
    }

    /**
     * Reads one component of a record.
     *
     * @param value the record
     * @param index the position of the component in {@link #schema()}, starting at 0
     * @return the value that the accessor returns, boxed if necessary. To read a nested record, use its own
     *     {@code RecordType}
     * @throws IndexOutOfBoundsException if there is no such component
     * @throws IllegalArgumentException if the component is null
     */
    @Experimental
    public Object component(R value, int index) {
        return codec.component(value, index);
    }

    /**
     * Creates a record by calling its canonical constructor. Nested records and enum constants are passed as instances
     * of their own classes, which {@code recordClass().getRecordComponents()} provides.
     *
     * @param components one value for each component, in declaration order
     * @return the new record
     * @throws IllegalArgumentException if the number of values is wrong, or a value is null or not an instance of its
     *     component's class
     */
    @Experimental
    public R construct(Object... components) {
        return cast(codec.constructChecked(components));
    }

    /**
     * Parses a record from a tab-separated line, as {@link dev.jangada.api.Tsv Tsv}
     * does.
     *
     * @param line the line without its LF; a CR at its end is ignored
     * @return the record, which stays valid after the line has expired
     * @throws JobDefinitionException if the line is malformed, or the record class has no text form
     */
    public R parse(Utf8 line) {
        columns.check(true);
        int end = line.length() - 1;
        return cast(codec.read(columns.read(end >= 0 && line.byteAt(end) == '\r' ? line.slice(0, end) : line)));
    }

    /**
     * Parses a record from a tab-separated line, like {@link #parse(Utf8)}.
     *
     * @param line the line without its LF
     * @return the record
     * @throws JobDefinitionException if the line is malformed, or the record class has no text form
     */
    public R parse(String line) {
        return parse(Utf8.of(line));
    }

    @SuppressWarnings("unchecked") // The codec creates instances of the record class.
    private R cast(Object value) {
        return (R) value;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Type<R> asKey() {
        return keyType;
    }

    @Override
    public void encode(R value, ByteSink out) {
        codec.encode(value, out);
    }

    @Override
    public Decoder<R> decoder() {
        return (bytes, offset, length) -> cast(codec.decode(new FieldReader(bytes, offset, offset + length)));
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        codec.writeColumns(bytes, offset, offset + length, new ColumnWriter(out));
    }

    /** Called through {@code EngineAccess}. */
    RecordCodec codec() {
        return codec;
    }

    /** Called through {@code EngineAccess}. */
    ColumnLayout columns() {
        return columns;
    }

    /** Called through {@code EngineAccess}. */
    static FieldCodec codecOf(Schema schema, boolean isKey) {
        return TypeDerivation.codecOf(schema, isKey);
    }

    /** Called through {@code EngineAccess}. */
    static FieldCodec codecOf(Class<?> values, boolean isKey) {
        return TypeDerivation.codecOf(values, isKey);
    }
}
