package dev.jangada.common.type;

import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;

/**
 * The type of values that have a {@link Schema} but no Java class. A record is an array of its components, and an enum
 * constant is its name. Thread-safe.
 */
public final class SchemaType implements Type<Object> {
    private final Schema schema;
    private final FieldCodec codec;
    private final SchemaType keyType;

    public SchemaType(Schema schema) {
        this(schema, !schema.toString().contains("decimal"));
    }

    private SchemaType(Schema schema, boolean isKey) {
        this.schema = schema;
        this.codec = EngineAccess.codecOf(schema, isKey, true);
        this.keyType = isKey ? this : new SchemaType(schema, true);
    }

    @Override
    public SchemaType asKey() {
        return keyType;
    }

    public Schema schema() {
        return schema;
    }

    @Override
    public String name() {
        return schema.toString();
    }

    @Override
    public void encode(Object value, ByteSink out) {
        codec.encode(value, out);
    }

    @Override
    public Decoder<Object> decoder() {
        return (bytes, offset, length) -> codec.decode(new FieldReader(bytes, offset, offset + length));
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        codec.writeColumns(bytes, offset, offset + length, new ColumnWriter(out));
    }
}
