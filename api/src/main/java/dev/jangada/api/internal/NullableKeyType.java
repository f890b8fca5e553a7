package dev.jangada.api.internal;

import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The type of keys that are single values or null. Null has bytes that no value has, and every value keeps its
 * encoding. These keys are therefore partitioned and sorted like those of the plain type. Thread-safe.
 */
public final class NullableKeyType implements Type<Object> {
    /** This byte does not occur in UTF-8. A null key of text therefore sorts last, and any other sorts first. */
    private static final byte[] NO_TEXT = {(byte) 0xff};

    /** These classes leave the smallest word unused, so their keys keep a fixed length. */
    private static final Set<Class<?>> WITH_FREE_WORD = Set.of(Integer.class, LocalDate.class, Double.class);

    private final Type<Object> plain;
    private final byte[] missing;
    private final NullableKeyType keyType;

    private NullableKeyType(Type<Object> plain, byte[] missing) {
        this.plain = plain;
        this.missing = missing;
        this.keyType = plain.asKey() == plain ? this : new NullableKeyType(plain.asKey(), missing);
    }

    /** Returns the type that also has null. If no bytes are free for that, returns the given type. */
    public static Type<Object> of(Type<Object> plain) {
        return EngineAccess.describe(plain)
                .filter(NullableKeyType::isOneColumn)
                .flatMap(NullableKeyType::unusedBytes)
                .<Type<Object>>map(missing -> new NullableKeyType(plain, missing))
                .orElse(plain);
    }

    private static boolean isOneColumn(Description values) {
        return values instanceof Description.Converted converted
                ? isOneColumn(converted.column().description())
                : values instanceof Description.Scalar;
    }

    private static Optional<byte[]> unusedBytes(Description values) {
        if (values instanceof Description.Converted converted) {
            return unusedBytes(converted.stored().description());
        } else if (values.type() == String.class) {
            return Optional.of(NO_TEXT);
        } else if (WITH_FREE_WORD.contains(values.boxed())) {
            return Optional.of(new byte[Long.BYTES]);
        }
        boolean mayBeEmpty = values instanceof Description.Scalar
                ? values.type() == byte[].class || values.type() == Utf8.class
                : values.parts().isEmpty();
        return mayBeEmpty ? Optional.empty() : Optional.of(new byte[0]);
    }

    /** Returns a type without null. Any other type is returned as it is. */
    @SuppressWarnings("unchecked") // Both types have the same values.
    public static <T> Type<T> plain(Type<T> type) {
        return type instanceof NullableKeyType nullable ? (Type<T>) nullable.plain : type;
    }

    /** Returns whether null has eight bytes. */
    public boolean hasNullWord() {
        return missing.length == Long.BYTES;
    }

    @Override
    public String name() {
        return plain.name();
    }

    @Override
    public Type<Object> asKey() {
        return keyType;
    }

    @Override
    public void encode(@Nullable Object value, ByteSink out) {
        if (value == null) {
            out.write(missing, 0, missing.length);
        } else {
            plain.encode(value, out);
        }
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        plain.encodeLong(value, out);
    }

    @Override
    @SuppressWarnings("NullAway") // This is the only type whose values include null.
    public Decoder<Object> decoder() {
        Decoder<Object> decoder = plain.decoder();
        return (bytes, offset, length) -> isNull(bytes, offset, length) ? null : decoder.decode(bytes, offset, length);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        if (!isNull(bytes, offset, length)) {
            plain.render(bytes, offset, length, out);
        }
    }

    private boolean isNull(byte[] bytes, int offset, int length) {
        return length == missing.length
                && (length == 0 || bytes[offset] == missing[0])
                && Arrays.equals(bytes, offset, offset + length, missing, 0, length);
    }
}
