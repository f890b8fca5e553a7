package dev.jangada.engine.user;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;

/** Formats encoded keys for messages. */
public final class KeyText {

    private KeyText() {}

    /** Returns a key as quoted text. A long key is truncated. */
    public static String of(Type<Object> type, byte[] bytes, int offset, int length) {
        ByteSink sink = new ByteSink(64);
        try {
            type.render(bytes, offset, length, sink);
        } catch (RuntimeException e) {
            return "(cannot be displayed: " + e + ")";
        }
        return PrintableText.quoted(sink.bytes(), 0, sink.length());
    }
}
