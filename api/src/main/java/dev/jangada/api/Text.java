package dev.jangada.api;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.spi.BuiltInFormats;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats for lines of UTF-8 text, and the splitting of a line into words. The formats are immutable and thread-safe.
 */
public final class Text {
    private Text() {}

    /**
     * Splits a text into words at whitespace: space, tab, CR, LF, FF and VT. Unlike {@link String#split}, it returns no
     * empty words.
     *
     * @param text the text
     * @return the words, in their order
     */
    public static List<String> words(String text) {
        // The separators are found in a copy with one byte for each char. Latin-1 has only one for a surrogate pair.
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (bytes.length < text.length()) {
            bytes = new byte[text.length()];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = (byte) Math.min(text.charAt(at), 0xff);
            }
        }
        List<String> words = new ArrayList<>(bytes.length / 4 + 1);
        for (Utf8 word : Utf8.wrap(bytes).words()) {
            words.add(text.substring(word.offset(), word.offset() + word.length()));
        }
        return words;
    }

    /**
     * Reads each line as a string, without its line break. A job fails if it shuffles or writes a part of a line that
     * is not UTF-8; see {@link Utf8#toString()}.
     *
     * @return the format
     */
    public static ReadFormat<String> lines() {
        return BuiltInFormats.get().lines(false);
    }

    /**
     * Reads like {@link #lines()}, and makes {@link TaskContext#lineNumber()} available. To count the lines, the input
     * is read one additional time when the job is planned.
     *
     * @return the format
     */
    public static ReadFormat<String> numberedLines() {
        return BuiltInFormats.get().lines(true);
    }

    /**
     * Reads each line as a view of its bytes, which is faster than {@link #lines()} and accepts any bytes. A line does
     * not include its LF, but it does include a CR before the LF. A view is valid only while its line is processed.
     *
     * @return the format
     */
    public static ReadFormat<Utf8> utf8() {
        return BuiltInFormats.get().utf8(false);
    }

    /**
     * Reads like {@link #utf8()}, with the line numbers of {@link #numberedLines()}.
     *
     * @return the format
     */
    public static ReadFormat<Utf8> numberedUtf8() {
        return BuiltInFormats.get().utf8(true);
    }

    /**
     * Writes the lines of {@link DataSet#writeText()} or {@link KeyedDataSet#writeText()}.
     *
     * @return the format
     */
    public static WriteFormat<Object> output() {
        return BuiltInFormats.get().textOutput();
    }

    /**
     * Writes each line to the named output that a function chooses for its record: the directory {@code OUTPUT/name}.
     * The job fails if a name is not a valid directory name, or if it produces more than 200,000 names.
     *
     * @param <T> the record type
     * @param name computes the name of the output for a record
     * @return the format
     */
    public static <T> WriteFormat<T> outputBy(MapFunction<? super T, String> name) {
        return BuiltInFormats.get().textOutputBy(name);
    }
}
