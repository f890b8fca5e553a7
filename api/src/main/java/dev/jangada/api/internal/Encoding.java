package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.function.Function;

/** Encodes and decodes single values, where they come from a named data set or go there. */
public final class Encoding {
    /** What stands for bytes that are not UTF-8. */
    private static final char REPLACEMENT = '\ufffd';

    private Encoding() {}

    /** The bytes of a value, which last. */
    public static <T> Utf8 encode(Type<T> type, T value) {
        ByteSink bytes = new ByteSink(32);
        type.encode(value, bytes);
        return Utf8.wrap(bytes.bytes(), 0, bytes.length());
    }

    /** Returns an encoded value as messages quote it. */
    public static String quote(Type<?> type, Utf8 encoded) {
        ByteSink text = new ByteSink(32);
        type.render(encoded.bytes(), encoded.offset(), encoded.length(), text);
        return PrintableText.quoted(text.bytes(), 0, text.length());
    }

    /**
     * Decodes values for one thread. Text may have been saved as any bytes, and texts that differ in what is not UTF-8 would become one
     * {@code String}: for those the function throws {@link JobDefinitionException}.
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
