package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.List;

/** Splits well-formed records into fields. Only the fields that a job uses are decoded. Owned by one thread. */
final class FieldSplitter {

    private final CsvDialect dialect;
    private final boolean isUtf8;
    private final boolean isPadded;
    private final ByteSink unquoted = new ByteSink(256);

    /** Receives the fields of a record. */
    interface Fields {

        /** Returns whether the field with an index is needed. */
        default boolean wants(int index) {
            return true;
        }

        /** Receives a field as UTF-8, which is valid only during the call. */
        void accept(int index, Utf8 text, boolean isQuoted);
    }

    FieldSplitter(CsvDialect dialect) {
        this.dialect = dialect;
        this.isUtf8 = dialect.charset().equals(UTF_8);
        this.isPadded = dialect.has(CsvDialect.Trait.PADDED);
    }

    /** Returns the fields of a record in a new list. */
    List<String> texts(Utf8 record) {
        List<String> texts = new ArrayList<>();
        split(record, (index, text, isQuoted) -> texts.add(text.toString(UTF_8)));
        return texts;
    }

    /** Passes the fields of a record to {@code fields}, and returns their number. */
    int split(Utf8 record, Fields fields) {
        byte[] bytes = record.bytes();
        int end = record.offset() + record.length();
        int count = 0;
        for (int start = record.offset(); start <= end; count++) {
            while (isPadded && start < end && bytes[start] == ' ') {
                start++;
            }
            boolean isQuoted = start < end && bytes[start] == '"' && dialect.quoting() != CsvDialect.Quoting.NONE;
            int stop = isQuoted
                    ? unquote(bytes, start + 1, end)
                    : ByteScan.find(bytes, start, end, (byte) dialect.separator());
            if (fields.wants(count)) {
                Utf8 text = isQuoted
                        ? Utf8.wrap(unquoted.bytes(), 0, unquoted.length())
                        : Utf8.wrap(bytes, start, endOfText(bytes, start, stop) - start);
                fields.accept(count, isUtf8 ? text : transcoded(text), isQuoted);
            }
            start = 1 + (isPadded ? ByteScan.find(bytes, stop, end, (byte) dialect.separator()) : stop);
        }
        return count;
    }

    private int endOfText(byte[] bytes, int start, int stop) {
        int end = stop;
        while (isPadded && end > start && bytes[end - 1] == ' ') {
            end--;
        }
        return end;
    }

    /** Copies the text of a quoted field to {@link #unquoted}, and returns the index after its closing quote. */
    private int unquote(byte[] bytes, int start, int end) {
        unquoted.clear();
        byte escape = (byte) (dialect.hasBackslashEscapes() ? '\\' : '"');
        for (int from = start; ; ) {
            int at = ByteScan.find(bytes, from, end, (byte) '"', escape, escape);
            unquoted.write(bytes, from, at - from);
            if (bytes[at] == '"' && (at + 1 == end || bytes[at + 1] != '"')) {
                return at + 1;
            }
            // A backslash stays in the text unless it precedes a quote or another backslash.
            int dropped = bytes[at + 1] == '"' || bytes[at + 1] == '\\' ? 1 : 0;
            unquoted.write(bytes, at + dropped, 2 - dropped);
            from = at + 2;
        }
    }

    /** Keeps a field with a byte that the encoding does not define as it is, so that it is refused as invalid text. */
    private Utf8 transcoded(Utf8 field) {
        String text = field.toString(dialect.charset());
        return text.indexOf('\ufffd') < 0 ? Utf8.of(text) : field;
    }
}
