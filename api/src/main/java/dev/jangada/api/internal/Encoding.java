package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Encodes, decodes and quotes single values, such as the keys and values of a named data set. */
public final class Encoding {
    /** The character that the JDK substitutes for invalid UTF-8. */
    private static final char REPLACEMENT = '\ufffd';

    private Encoding() {}

    /** Returns the encoding of a value in a new buffer. */
    public static <T> Utf8 encode(Type<T> type, T value) {
        ByteSink bytes = new ByteSink(32);
        type.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /**
     * Returns whether equal values of a description can look different: decimals by their trailing zeros, and sets and
     * maps by their order. The encoding of a key loses that form. This does not look at the parts of the description.
     */
    public static boolean hasKeyForms(Description values) {
        return values instanceof Description.Mapping
                || values.type() == BigDecimal.class
                || (values instanceof Description.Converted converted && converted.canonical() != null)
                || (values instanceof Description.Sequence
                        && !values.type().isArray()
                        && !List.class.isAssignableFrom(values.type()));
    }

    /**
     * Returns whether the keys of a type are known to have no {@linkplain #hasKeyForms forms}. They then lose nothing
     * but the sign of a zero and the class of a list.
     */
    public static boolean lacksKeyForms(Type<?> type) {
        return EngineAccess.describe(type)
                .filter(values -> !values.contains(part -> hasKeyForms(part) || part instanceof Description.Any))
                .isPresent();
    }

    /** Refuses a value whose encoding as a key drops the trailing zeros of a decimal, or the order of a set or map. */
    public static <T> void requireKeyForm(Type<T> type, T value, String reason) {
        if (!text(type, value).equals(text(type.asKey(), value))) {
            throw new JobDefinitionException(PrintableText.quoted(
                            value instanceof Object[] fields ? Arrays.deepToString(fields) : value.toString())
                    + " would lose its trailing zeros or the order of its elements, because " + reason
                    + ", or call stripTrailingZeros()");
        }
    }

    private static <T> String text(Type<T> type, T value) {
        Utf8 encoded = encode(type, value);
        ByteSink text = new ByteSink(32);
        type.render(encoded.bytes(), 0, encoded.length(), text);
        return new String(text.bytes(), 0, text.length(), StandardCharsets.ISO_8859_1).replace("-0.0", "0.0");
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
