package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.InputWindow;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Reads the text of each row of a JSON file that does not have one object on each line. The rows are the objects at the
 * top level and the elements of the arrays there. If an array does not start with an object, each element {@code X}
 * becomes the row <code>{"value":X}</code>. Only one row is in memory at a time. Owned by one thread.
 */
final class JsonDocument implements ReadFormat.Reader<Utf8> {

    /** The number of bytes that decide the layout of a file. */
    private static final int HEAD_BYTES = 64 << 10;

    private static final Pattern CERTAIN_START = Pattern.compile("\\s*(\\[\\s*[\\[\\]{\"]|\\{[ \t\r]*\n)");
    private static final int END = -1;

    private final String fileName;
    private final InputWindow window;
    private boolean isInArray;
    private boolean hasRows;
    private boolean wrapsValues;

    /** The length of the current row, which is at the start of the window. */
    private int length;

    JsonDocument(String fileName, InputWindow window) {
        this.fileName = fileName;
        this.window = window;
    }

    /**
     * Returns whether a file is such a document. That is so if its head is valid JSON with another layout than one
     * object on each line. A damaged file is taken for lines unless its start rules that out, because a bad line spoils
     * no other.
     */
    static boolean startsIn(InputWindow window) throws IOException {
        boolean isCut = window.require(HEAD_BYTES + 1);
        int length = Math.min(HEAD_BYTES, window.length());
        String head = new String(window.bytes(), window.start(), length, ISO_8859_1);
        if (CERTAIN_START.matcher(head).lookingAt()) {
            return true;
        }
        // The last line of a cut head is left out, unless it is the only one.
        int whole = isCut && head.lastIndexOf('\n') > 0 ? head.lastIndexOf('\n') : length;
        boolean isLines = true;
        try (JsonParser parser = JsonFormat.FACTORY.createParser(window.bytes(), window.start(), whole)) {
            int line = 0;
            try {
                for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                    int start = parser.currentTokenLocation().getLineNr();
                    if (!token.isStructStart()) {
                        return false;
                    }
                    isLines &= start > line && (line > 0 || token == JsonToken.START_OBJECT);
                    line = start;
                    isLines &= parser.skipChildren().currentTokenLocation().getLineNr() == start;
                }
                return !isLines;
            } catch (JsonProcessingException e) {
                boolean isValidSoFar = isCut && parser.currentLocation().getByteOffset() >= whole;
                return isValidSoFar && (!isLines || parser.currentLocation().getLineNr() > line);
            }
        }
    }

    @Override
    public boolean next() throws IOException {
        window.drop(length);
        length = 0;
        int next = peek();
        if (isInArray && next == ',') {
            next = skipAndPeek();
        } else if (isInArray) {
            expect(next == ']', "a comma or ]");
            next = start(skipAndPeek());
        } else {
            next = start(next);
        }
        if (next == END && !isInArray) {
            return false;
        }
        length = valueLength();
        expect(length > 0, "a value");
        hasRows = true;
        return true;
    }

    /** Moves from the top level to the next row, and returns its first byte. */
    private int start(int first) throws IOException {
        int next = first;
        isInArray = false;
        expect(!wrapsValues || next == END, "the end of the file");
        while (next == '[') {
            next = skipAndPeek();
            if (next != ']') {
                isInArray = true;
                wrapsValues = !hasRows && next != '{';
                return next;
            }
            next = skipAndPeek();
        }
        expect(next == '{' || next == END, "an object or an array");
        return next;
    }

    private int skipAndPeek() throws IOException {
        window.drop(1);
        return peek();
    }

    /** Skips white space, and returns the next byte or {@link #END}. */
    private int peek() throws IOException {
        for (; window.require(1); window.drop(1)) {
            int next = window.bytes()[window.start()] & 0xff;
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
                return next;
            }
        }
        return END;
    }

    /** Finds the end of the value at the start of the window. The parser of rows checks its syntax. */
    private int valueLength() throws IOException {
        int depth = 0;
        boolean isInString = false;
        for (int at = 0; window.require(at + 1); at++) {
            byte next = window.bytes()[window.start() + at];
            if (isInString) {
                at += next == '\\' ? 1 : 0;
                isInString = next != '"';
            } else if (depth == 0 && (next == ',' || next == ']' || next == '}')) {
                return at;
            } else if ((next == '}' || next == ']') && --depth == 0) {
                return at + 1;
            } else {
                depth += next == '{' || next == '[' ? 1 : 0;
                isInString = next == '"';
            }
        }
        throw new FormatException("file " + fileName + " ends inside the JSON value at byte offset " + offset()
                + ": the file is truncated, or a quote or a bracket is not closed");
    }

    private void expect(boolean holds, String expected) throws FormatException {
        if (!holds) {
            throw new FormatException("file " + fileName + " is not valid JSON: expected " + expected
                    + " at byte offset " + offset() + "; repair the file, or restore it if it is truncated");
        }
    }

    @Override
    public Utf8 record() {
        if (!wrapsValues) {
            return Utf8.wrap(window.bytes(), window.start(), length);
        }
        ByteSink row = new ByteSink(length);
        row.writeAscii("{\"value\":");
        row.write(window.bytes(), window.start(), length);
        row.writeAscii("}");
        return Utf8.wrap(row.bytes(), 0, row.length());
    }

    @Override
    public long offset() {
        return window.position();
    }

    @Override
    public long bytesRead() {
        return window.position() + length;
    }
}
