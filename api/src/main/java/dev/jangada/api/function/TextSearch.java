package dev.jangada.api.function;

import dev.jangada.api.internal.text.ByteSearch;
import dev.jangada.api.text.Utf8;

/**
 * A fast filter that keeps the texts that contain a given substring.
 *
 * <pre>{@code
 * job.read(Text.utf8()).filter(TextSearch.of("needle")).writeText();
 * }</pre>
 *
 * <p>If this is the first operator after {@code read(Text.utf8())}, the engine searches whole blocks of the input and
 * skips the other lines without splitting them. Instances are immutable and thread-safe.
 */
public final class TextSearch implements FilterFunction<Utf8> {
    /** The search for the substring. */
    private final ByteSearch search;

    private TextSearch(Utf8 substring) {
        this.search = new ByteSearch(substring.toByteArray());
    }

    /**
     * Creates a filter for a string.
     *
     * @param substring the string to find, encoded as UTF-8; every text contains the empty string
     * @return the filter
     * @throws IllegalArgumentException if the string contains an unpaired surrogate
     */
    public static TextSearch of(String substring) {
        return new TextSearch(Utf8.of(substring));
    }

    /**
     * Creates a filter for a byte sequence.
     *
     * @param substring the bytes to find, which are copied
     * @return the filter
     */
    public static TextSearch of(Utf8 substring) {
        return new TextSearch(substring);
    }

    /**
     * Tests whether a text contains the substring.
     *
     * @param text the text to search
     * @return true if it contains the substring
     */
    @Override
    public boolean test(Utf8 text) {
        return search.find(text.bytes(), text.offset(), text.offset() + text.length()) >= 0;
    }

    /** Called through {@code EngineAccess}. */
    ByteSearch search() {
        return search;
    }
}
