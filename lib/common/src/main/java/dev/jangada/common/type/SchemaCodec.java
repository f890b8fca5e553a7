package dev.jangada.common.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnParser;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys or values of a named data set between their encoding and text, using only their stored
 * {@link Schema}. The job's classes are not needed. Thread-safe.
 */
public final class SchemaCodec {
    /** The codec of keys or values that are a {@code String} or a {@link Utf8}. */
    public static final SchemaCodec TEXT = new SchemaCodec(Schema.Primitive.TEXT);

    /** The codec of {@code byte[]}. Values with this schema are the contents of files. */
    public static final SchemaCodec BYTES = new SchemaCodec(Schema.Primitive.BYTES);

    private final Schema schema;
    private final String text;
    private final FieldCodec codec;

    private SchemaCodec(Schema schema) {
        this.schema = schema;
        this.text = schema.toString();
        this.codec = EngineAccess.codecOf(schema, true, true);
    }

    /**
     * Returns the codec for a type. A key or value that is a {@code String} is stored with the schema {@code text}.
     *
     * @throws JobDefinitionException if the type is a custom type
     */
    public static SchemaCodec of(Type<?> type) {
        if (type instanceof SchemaType classless) {
            return new SchemaCodec(classless.schema());
        }
        Type<?> plain = NullableKeyType.plain(type);
        return plain == Type.STRING ? TEXT : new SchemaCodec(Schema.of(plain));
    }

    /**
     * Returns the codec for the text form of a schema, which {@link #toString} returns.
     *
     * @throws IllegalArgumentException if the text is not a valid schema
     */
    public static SchemaCodec parse(String text) {
        return new SchemaCodec(Schema.parse(text));
    }

    /**
     * Returns the codec of a component of a record, without its marker.
     *
     * @param isLast whether nothing follows it, so that it needs no terminator
     */
    public static FieldCodec componentCodec(Schema schema, boolean isLast) {
        return EngineAccess.codecOf(schema, false, isLast);
    }

    public Schema schema() {
        return schema;
    }

    /** Returns whether each of the two codecs can decode the encodings of the other. */
    public boolean matches(SchemaCodec other) {
        return equals(other) || (isRaw() && other.isRaw());
    }

    private boolean isRaw() {
        return schema == Schema.Primitive.TEXT || schema == Schema.Primitive.BYTES;
    }

    /**
     * Appends an encoded value as {@code writeText()} would write it.
     *
     * @param endsLine whether the value is the last on its line, in which case plain text may contain tabs
     * @return false if the text is ambiguous, so that a reader would split it into different lines or columns
     */
    public boolean render(Utf8 encoded, boolean endsLine, ByteSink out) {
        int start = out.length();
        ColumnWriter line = new ColumnWriter(out);
        codec.writeColumns(encoded.bytes(), encoded.offset(), encoded.offset() + encoded.length(), line);
        Utf8 rendered = Utf8.wrap(out.bytes(), start, out.length() - start);
        if (rendered.indexOf('\n') >= 0) {
            return false;
        }
        return (endsLine && isRaw()) || ColumnLayout.count(rendered) == line.columns();
    }

    /** Decodes a value. A record becomes an array of its components, and an enum constant its name. */
    public Object decode(Utf8 encoded) {
        return codec.decode(new FieldReader(encoded.bytes(), encoded.offset(), encoded.offset() + encoded.length()));
    }

    /** Returns an encoded value as text, with tabs between the components of a record. */
    public Utf8 render(Utf8 encoded) {
        if (isRaw()) {
            return encoded;
        }
        ByteSink out = new ByteSink(64);
        render(encoded, true, out);
        return Utf8.wrap(out.bytes(), 0, out.length());
    }

    /**
     * Parses a value from text and returns its encoding.
     *
     * @throws IllegalArgumentException if the text is not a value of this schema
     */
    public Utf8 encode(Utf8 rendered) {
        ByteSink out = new ByteSink(64);
        try {
            if (codec instanceof RecordCodec record) {
                ColumnLayout columns = ColumnLayout.of(record);
                columns.check(true);
                record.encode(record.read(columns.read(rendered)), out);
            } else {
                codec.encode(((ColumnParser) codec).parse(rendered), out);
            }
        } catch (JobDefinitionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("it " + e.getMessage(), e);
        }
        return Utf8.wrap(out.bytes(), 0, out.length());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SchemaCodec that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns the text form of the schema, which is stored in the metadata of a data set. */
    @Override
    public String toString() {
        return text;
    }
}
