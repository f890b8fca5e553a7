package dev.jangada.api.type;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Type} of a Java record, or of another class with fields. Get an instance from {@link Type#record}. Use a
 * record as a key to group or sort by several fields.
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
 * <p>A component has any class that {@link Type#of} supports, and may be null. The constructor of a record runs each
 * time that it is decoded, so it must not change a value that it has already accepted. The components of another class
 * are its fields, starting with those of its superclasses. They are restored without a constructor.
 *
 * <h2>Order</h2>
 *
 * <p>Records are compared component by component. Lists are compared element by element, and a prefix comes before
 * a longer list. A map is compared as the list of its entries in key order. Enum constants are in declaration
 * order. Null and an empty {@code Optional} come first.
 *
 * <h2>Encoding</h2>
 *
 * <p>The encodings of the components are concatenated. If more data follows a variable-length value, its 0x00
 * bytes are escaped as 0x00 0x01, and it ends with 0x00 0x00. A component that is not of a primitive class is
 * 0x01 and its value, or 0x00 if it is null or an empty {@code Optional}. A collection has 0x11 before each element,
 * and 0x10 for null. It ends with a smaller byte that says what kind of collection it is, which is 0x00 in a key.
 *
 * <h2>Text form</h2>
 *
 * <p>Each component is one tab-separated column, and nested records are flattened. Null or an empty {@code Optional}
 * leaves its columns empty. A list has columns for each element, and must be the last component. A record with a
 * map, or with a list in another position, has no text form.
 *
 * <p>Instances are thread-safe.
 *
 * @param <R> the record class
 */
public final class RecordType<R> implements Type<R> {
    private final Description.Structure description;
    private final RecordCodec codec;
    private final ColumnLayout columns;
    private final String name;

    private final RecordType<R> keyType;

    /** Creates the type. {@code keys} is null if the records have no other encoding as keys. */
    RecordType(Description.Structure description, FieldCodec codec, @Nullable FieldCodec keys) {
        this.description = description;
        this.codec = (RecordCodec) codec;
        this.columns = ColumnLayout.of(this.codec);
        this.name = this.codec.declaration();
        this.keyType = keys == null ? this : new RecordType<>(description, keys, null);
    }

    /**
     * Returns the record class.
     *
     * @return the class
     */
    @SuppressWarnings("unchecked") // The description is that of this class.
    public Class<R> recordClass() {
        return (Class<R>) description.type();
    }

    /**
     * Derives the schema of the records. Call this once, not for each record.
     *
     * @return a schema with one field for each component, in declaration order. A boxed number is optional there
     * @throws JobDefinitionException if a component has an interface, an abstract class or a class that contains itself
     */
    @Experimental
    public Schema.Struct schema() {
        return (Schema.Struct) Schemas.of(description);
    }

    /**
     * Reads one component of a record.
     *
     * @param value the record
     * @param index the position of the component in {@link #schema()}, starting at 0
     * @return the value that the accessor returns, boxed if necessary; it may be null. To read a nested record, use
     *     its own {@code RecordType}
     * @throws IndexOutOfBoundsException if there is no such component
     */
    @Experimental
    public @Nullable Object component(R value, int index) {
        return codec.component(value, index);
    }

    /**
     * Creates a record by calling its canonical constructor. Nested records and enum constants are passed as instances
     * of their own classes, which {@code recordClass().getRecordComponents()} provides.
     *
     * @param components one value for each component, in declaration order
     * @return the new record
     * @throws IllegalArgumentException if the number of values is wrong, or a value does not fit the class of
     *     its component
     */
    @Experimental
    public R construct(@Nullable Object... components) {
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

    Description.Structure description() {
        return description;
    }
}
