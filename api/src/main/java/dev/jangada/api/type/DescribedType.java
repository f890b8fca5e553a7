package dev.jangada.api.type;

import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import org.jspecify.annotations.Nullable;

/** The type of an array, a collection, a converted class or an abstract class. Thread-safe. */
final class DescribedType implements Type<Object> {
    private final Description description;
    private final FieldCodec codec;
    private final DescribedType keyType;

    /** Creates the type. {@code keys} is null if the values have no other encoding as keys. */
    DescribedType(Description description, FieldCodec codec, @Nullable FieldCodec keys) {
        this.description = description;
        this.codec = codec;
        this.keyType = keys == null ? this : new DescribedType(description, keys, null);
    }

    Description description() {
        return description;
    }

    @Override
    public String name() {
        return description instanceof Description.Any ? description.type().getSimpleName() : codec.typeName();
    }

    @Override
    public Type<Object> asKey() {
        return keyType;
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

    FieldCodec codec() {
        return codec;
    }
}
