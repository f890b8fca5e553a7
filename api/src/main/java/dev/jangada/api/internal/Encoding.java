package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;

/** Encodes, decodes and quotes single values, such as the keys and values of a named data set. */
public final class Encoding {
    /** The character that the JDK substitutes for invalid UTF-8. */
    private static final char REPLACEMENT = '\ufffd';

    /** The encoding of -0.0, which a key also changes. */
    private static final long NEGATIVE_ZERO = Long.MAX_VALUE;

    private Encoding() {}

    /** Returns the encoding of a value in a new buffer. */
    public static <T> Utf8 encode(Type<T> type, T value) {
        ByteSink bytes = new ByteSink(32);
        type.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /**
     * Returns whether a type is known to have no decimals. As keys, its values then lose nothing but the sign of a
     * zero.
     */
    public static boolean lacksDecimals(Type<?> type) {
        try {
            return !Schema.of(type).contains(Set.of(Schema.Primitive.DECIMAL));
        } catch (JobDefinitionException hasNoSchema) {
            return false;
        }
    }

    /** Refuses a value whose encoding as a key drops the trailing zeros of a decimal. */
    public static <T> void requireKeyForm(Type<T> type, T value, String reason) {
        Utf8 exact = encode(type, value);
        Utf8 key = encode(type.asKey(), value);
        for (int i = 0; i < Math.min(exact.length(), key.length()); i++) {
            if (KeyBytes.word(exact.bytes(), i, exact.length() - i) == NEGATIVE_ZERO
                    && key.byteAt(i) != exact.byteAt(i)) {
                i += Long.BYTES - 1;
            } else if (Byte.compareUnsigned(exact.byteAt(i), key.byteAt(i)) > 0) {
                throw new JobDefinitionException(PrintableText.quoted(
                                value instanceof Object[] fields ? Arrays.deepToString(fields) : value.toString())
                        + " would lose its trailing zeros, because " + reason + ", or call stripTrailingZeros()");
            }
        }
    }

    /** Renders and quotes an encoded value for an error message. */
    public static String quote(Type<?> type, Utf8 encoded) {
        ByteSink text = new ByteSink(32);
        type.render(encoded.bytes(), encoded.offset(), encoded.length(), text);
        return PrintableText.quoted(text.bytes(), 0, text.length());
    }

    /**
     * Returns a decoder for use by one thread. Stored text can contain any bytes, and different invalid sequences would
     * decode to the same {@code String}. The decoder therefore throws {@link JobDefinitionException} if a string is not
     * valid UTF-8.
     */
    public static <T> Function<Utf8, T> decoder(Type<T> type) {
        Type.Decoder<T> decoder = type.decoder();
        return bytes -> {
            T value = decoder.decode(bytes.bytes(), bytes.offset(), bytes.length());
            if (value instanceof String text
                    && text.indexOf(REPLACEMENT) >= 0
                    && !Utf8.of(text).equals(bytes)) {
                throw new JobDefinitionException(PrintableText.quoted(text)
                        + " is not UTF-8, so it can't be a String: load it as Utf8 or byte[]");
            }
            return value;
        };
    }
}
