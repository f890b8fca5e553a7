package dev.jangada.engine.sink;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.engine.input.Newlines;
import dev.jangada.engine.task.OutputException;

/**
 * Renders keys, values or records into the output, and refuses those that whoever reads its lines would take for other lines or
 * columns.
 *
 * @param type how they are rendered
 * @param isLine whether they are part of a line, where an LF would begin another one
 * @param columns how many columns each has, or {@link #ANY}; those of a record are counted while it is rendered
 * @param isLast whether the line ends behind them
 */
record TextColumn(Type<Object> type, boolean isLine, int columns, boolean isLast) {

    private static final int ANY = -1;

    /** What is written as it is. */
    static TextColumn raw(Type<Object> type) {
        return new TextColumn(type, false, ANY, false);
    }

    /** What ends a line. The components of a record are columns. */
    static TextColumn last(Type<Object> type) {
        return new TextColumn(type, hasText(type), ANY, true);
    }

    /** What a tab follows. A type of the user's own may have columns, too. */
    static TextColumn first(Type<Object> type) {
        Object known = type;
        boolean isOneColumn = known == Type.TEXT || known == Type.STRING || known == Type.BYTES;
        return new TextColumn(type, hasText(type), isOneColumn ? 1 : ANY, false);
    }

    private static boolean hasText(Object type) {
        return type != Type.LONG && type != Type.DOUBLE;
    }

    void render(byte[] encoded, int offset, int length, ByteSink out) throws OutputException {
        int start = out.length();
        int wanted = columns;
        if ((Object) type == Type.TEXT) { // a JVM that has warmed up with many types would not inline the call below
            out.write(encoded, offset, length);
        } else if (isLine && (Object) type instanceof RecordType<?> record) {
            wanted = record.renderColumns(encoded, offset, length, out);
            checkEnd(start, out);
        } else {
            type.render(encoded, offset, length, out);
        }
        if (isLine && Newlines.find(out.bytes(), start, out.length()) >= 0) {
            throw new OutputException("the job writes lines, but " + shown(start, out)
                    + " has a line break: replace it, or end the job with writeRaw()");
        }
        if (wanted == 0) {
            throw new OutputException("the job writes columns with tabs between them, but one of " + shown(start, out)
                    + " is an empty text in an Optional, or the only one in a List, and would be read as if there were none:"
                    + " leave it out");
        }
        if (wanted != ANY && columnsFrom(start, out) != wanted) {
            throw new OutputException("the job writes columns with tabs between them, but one of "
                    + shown(start, out)
                    + " has a tab itself: replace it, or give a key of several columns a Type.record");
        }
    }

    private void checkEnd(int start, ByteSink out) throws OutputException {
        if (isLast && out.length() > start && out.bytes()[out.length() - 1] == '\r') {
            throw new OutputException(
                    "the job writes records as lines, but " + shown(start, out)
                            + " ends with a CR, which readTsv would take for a part of the line break: strip() the text, whose lines may end in CRLF");
        }
    }

    private static String shown(int start, ByteSink out) {
        return PrintableText.quoted(out.bytes(), start, out.length());
    }

    private static long columnsFrom(int start, ByteSink out) {
        return 1 + Newlines.count(out.bytes(), start, out.length(), (byte) '\t');
    }
}
