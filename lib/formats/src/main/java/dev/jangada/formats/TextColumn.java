package dev.jangada.formats;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Renders a key, a value or a record as text. It rejects text that a reader would split into different lines or
 * columns, because the format has no escapes.
 *
 * @param type renders the encoded values
 * @param isChecked whether the text is part of a line and could contain an LF
 * @param columns the number of columns in the text, or {@link #ANY}; a record type counts its own
 * @param isLast whether the text ends the line
 * @param keepsCr whether the reader of the line keeps a CR at its end, as a command and {@code Text.utf8()} do
 * @param lineBreakRemedy what a user can do about a line break in the text
 * @param codec counts the columns that it renders, if the type has one
 */
record TextColumn(
        Type<Object> type,
        boolean isChecked,
        int columns,
        boolean isLast,
        boolean keepsCr,
        String lineBreakRemedy,
        @Nullable FieldCodec codec) {

    private static final int ANY = -1;

    private TextColumn(Type<Object> type, boolean isChecked, int columns, boolean isLast) {
        this(
                type,
                isChecked,
                columns,
                isLast,
                (Object) type == Type.TEXT,
                "replace it, or end the job with write(FixedLength.output())",
                EngineAccess.codecOf(type));
    }

    /** Returns a column that is written without checks. */
    static TextColumn raw(Type<Object> type) {
        return new TextColumn(type, false, ANY, false);
    }

    /** Returns a column that ends a line. It may contain tabs unless it is a record, whose components are columns. */
    static TextColumn last(Type<Object> type) {
        return new TextColumn(type, mayContainText(type), ANY, true);
    }

    /** Returns a column that a tab follows. Text must not contain a tab, but a user-defined type may have columns. */
    static TextColumn first(Type<Object> type) {
        Object known = NullableKeyType.plain(type);
        boolean isOneColumn = known == Type.TEXT
                || known == Type.STRING
                || known == Type.BYTES
                || (known != type && mayContainText(known));
        return new TextColumn(type, mayContainText(known), isOneColumn ? 1 : ANY, false);
    }

    TextColumn forCommand(String remedy) {
        return new TextColumn(type, isChecked, columns, isLast, true, remedy, codec);
    }

    private static boolean mayContainText(Object type) {
        return type != Type.LONG && type != Type.DOUBLE && type != Type.DOUBLE.asKey();
    }

    void render(byte[] encoded, int offset, int length, ByteSink out) throws FormatException {
        int start = out.length();
        int expected = columns;
        if ((Object) type == Type.TEXT) { // The JIT does not inline type.render once it has seen many types.
            out.write(encoded, offset, length);
        } else if (isChecked && codec != null) {
            int written = EngineAccess.renderColumns(codec, encoded, offset, length, out);
            if ((Object) type instanceof RecordType<?>) {
                expected = written;
            } else {
                expected = written == 1 && isLast ? ANY : written;
            }
        } else {
            type.render(encoded, offset, length, out);
        }
        if (isChecked && Newlines.find(out.bytes(), start, out.length()) >= 0) {
            throw new FormatException(
                    "the job writes lines, but " + quote(start, out) + " has a line break: " + lineBreakRemedy);
        }
        if (isChecked && isLast && !keepsCr && out.length() > start && out.bytes()[out.length() - 1] == '\r') {
            throw new FormatException("the job writes lines, but " + quote(start, out)
                    + " ends with a CR, which a reader would drop: call strip() on text that comes from CRLF lines");
        }
        if (expected == 0) {
            throw new FormatException("the job writes tab-separated columns, but a column of " + quote(start, out)
                    + " is an empty text in an Optional or a one-element List, which would be read back as an empty"
                    + " Optional or List: remove the empty text");
        }
        if (expected != ANY && 1 + ByteScan.count(out.bytes(), start, out.length(), (byte) '\t') != expected) {
            throw new FormatException("the job writes tab-separated columns, but a column of " + quote(start, out)
                    + " has a tab: replace it, or use a record for a key of several columns");
        }
    }

    private static String quote(int start, ByteSink out) {
        return PrintableText.quoted(out.bytes(), start, out.length());
    }
}
