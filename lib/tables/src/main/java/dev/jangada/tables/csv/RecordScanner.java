package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.InputWindow;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of a CSV file. A record ends at a line feed outside quotes, and also at a carriage return if the
 * first line ends with one alone. A quote starts a quoted field only at the
 * beginning of a field. After a syntax error, the record ends at the next line feed. Owned by one thread.
 *
 * <p>To start in the middle of a file, {@link #seek} scans from an earlier byte in every state that a reader of the
 * whole file could be in there. A scan is dropped when it meets a record that such a reader would fail on. If the
 * remaining scans agree on the first record of the range, that record is the true one. Otherwise the search starts
 * further back, at worst at the start of the file. The result is therefore never a guess.
 */
final class RecordScanner {

    private static final int FIRST_LOOK_BACK_BYTES = 16 << 10;
    private static final int TOO_LONG = -1;
    private static final int UNCLOSED = -2;

    /** The search for the end of a file looks past this many bytes of empty rows. */
    private static final int MAX_TAIL_BYTES = 16 << 20;

    private final CsvDialect dialect;
    private final InputRange range;

    /** The quote, or a line feed if the dialect has none. A line feed is significant anyway. */
    private final char quote;

    private final boolean endsAtReturn;
    private final boolean isPadded;
    private InputWindow window;

    /** The offset of the last whole line in the window that may be a row, and the window's end when it was found. */
    private long lastRow;

    private long lastRowFoundAt = -1;

    private boolean expectsFooter;

    /** The length of the current record with its line break. The record is at the start of the window. */
    private int length;

    private @Nullable String syntaxError;

    /** Where a scan is, before it reads a byte. */
    private enum State {
        FIELD_START,
        UNQUOTED,
        QUOTED,
        /** After a quote in a quoted field. */
        QUOTE,
        /** After a closing quote and a space. */
        CLOSED,
        /** After a backslash in a quoted field. */
        ESCAPE,
        /** After a carriage return outside quotes. */
        RETURN,
        /** After a syntax error, or in a line that is no record. */
        SKIPPING
    }

    /** Creates a scanner before the first record of the file. */
    RecordScanner(CsvDialect dialect, InputRange range) throws IOException {
        this.dialect = dialect;
        this.range = range;
        this.window = InputWindow.ofText(range, 0, true);
        this.quote = dialect.quoting() == CsvDialect.Quoting.NONE ? '\n' : '"';
        this.isPadded = dialect.has(CsvDialect.Trait.PADDED);
        this.endsAtReturn = startsWithLoneReturn();
        for (int line = 0; line < dialect.layout().skippedLines() && window.require(1); line++) {
            window.drop(scanOrFail(State.SKIPPING));
        }
    }

    /** Returns whether the first line break outside quotes is a CR without an LF. */
    private boolean startsWithLoneReturn() throws IOException {
        boolean isQuoted = false;
        for (int at = 0; at < dialect.maxRecordBytes() && window.require(at + 2); at++) {
            boolean mayOpen = at == 0 || byteAt(at - 1) == dialect.separator() || byteAt(at - 1) == '"';
            if (!isQuoted && (byteAt(at) == '\n' || byteAt(at) == '\r')) {
                return byteAt(at) == '\r' && byteAt(at + 1) != '\n';
            }
            isQuoted ^= byteAt(at) == quote && (isQuoted || mayOpen);
        }
        return false;
    }

    private byte byteAt(int index) {
        return window.bytes()[window.start() + index];
    }

    /** Moves to the next record that is no comment, unless it starts at or after {@code end}. */
    boolean next(long end) throws IOException {
        do {
            window.drop(length);
            length = 0;
            if (window.position() >= end || !window.require(1)) {
                return false;
            }
            length = scanOrFail(State.FIELD_START);
        } while (isComment());
        return true;
    }

    private boolean isComment() throws IOException {
        return dialect.layout().comment() != 0
                && window.require(1)
                && byteAt(0) == dialect.layout().comment();
    }

    private int scanOrFail(State initial) throws IOException {
        int found = scan(initial);
        if (found < 0) {
            throw failure(found);
        }
        return found;
    }

    /** Fills a batch with the buffered rows that follow the current record and start before {@code end}. */
    int fill(RowBatch batch, long end) {
        long startLimit = window.start() + Math.min(end - window.position(), window.length());
        int limit = window.start() + (int) Math.max(0, lastRow() - window.position());
        return batch.scan(window.bytes(), window.start() + length, limit, startLimit);
    }

    /** Says that the table has several columns, so that a line with little text may be a note. */
    void expectFooter() {
        expectsFooter = true;
        lastRowFoundAt = -1;
    }

    /** Returns whether no more lines follow the current record than a footer has. A batch has no such record. */
    boolean isNearEnd() throws IOException {
        while (lastRow() < window.position() + length && window.length() < MAX_TAIL_BYTES) {
            if (!window.readMore()) {
                return lastLine(window.limit(), false) < window.start() + length;
            }
        }
        return false;
    }

    /** Returns whether only empty rows and possible notes follow a record that {@link #isNearEnd}. */
    boolean isAtEnd() {
        return lastLine(window.limit(), true) < window.start() + length;
    }

    /** Returns the text below a record that {@link #isNearEnd}. */
    String rest() {
        return new String(window.bytes(), window.start() + length, window.length() - length, UTF_8);
    }

    private long lastRow() {
        if (lastRowFoundAt != window.position() + window.length()) {
            lastRowFoundAt = window.position() + window.length();
            lastRow = window.position() + lastLine(startOfLine(window.limit()), false) - window.start();
        }
        return lastRow;
    }

    /**
     * Returns the index of the last line before another that no footer can have, or the window's start.
     *
     * @param wantsNotes whether the footer has only lines that {@link Footer#mayHave} accepts
     */
    private int lastLine(int before, boolean wantsNotes) {
        byte[] bytes = window.bytes();
        int start = before;
        int lines = expectsFooter ? Footer.MAX_LINES : 0;
        int notes = expectsFooter ? Footer.MAX_NOTES : 0;
        while (start > window.start()) {
            int end = start;
            while (end > window.start() && RowFilter.isBlank(bytes[end - 1], dialect)) {
                end--;
            }
            start = startOfLine(end);
            Utf8 line = Utf8.wrap(bytes, start, end - start);
            boolean isOneField = RowFilter.isOneField(line, dialect);
            if (isOneField && RowFilter.isFooter(line, dialect)) {
                continue;
            }
            if (line.length() > Footer.MAX_LINE_BYTES
                    || (isOneField ? notes-- : lines--) <= 0
                    || (wantsNotes && !Footer.mayHave(line, dialect))) {
                break;
            }
        }
        return start;
    }

    private int startOfLine(int index) {
        int start = index;
        while (start > window.start() && !RowFilter.isLineBreak(window.bytes()[start - 1])) {
            start--;
        }
        return start;
    }

    /** Moves to the next record, which a batch has found to be well-formed and to have the given length. */
    void moveTo(int nextLength) {
        window.drop(length);
        length = nextLength;
        syntaxError = null;
    }

    private FormatException failure(int problem) {
        return new FormatException("file " + range.fileName()
                + (problem == UNCLOSED
                        ? " ends inside a quoted field of the record at byte offset " + window.position()
                                + ": the file is truncated, or a quote is not closed"
                        : " has a record of more than " + dialect.maxRecordBytes() + " bytes near byte offset "
                                + window.position()
                                + ": look for a quote that is not closed, or raise maxRecordBytes(...)"));
    }

    /** Skips the records that start before an offset. The current record, which may be the header, counts as read. */
    void seek(long offset) throws IOException {
        window.drop(length);
        length = 0;
        long first = window.position();
        for (long back = FIRST_LOOK_BACK_BYTES; offset - back > first; back *= 8) {
            window = InputWindow.ofText(range, offset - back, false);
            if (agreeOnRecord(offset, List.of(State.values()))) {
                return;
            }
        }
        if (window.position() != first) {
            window = InputWindow.ofText(range, first, false);
        }
        if (offset > first) {
            agreeOnRecord(offset, List.of(State.FIELD_START));
        }
    }

    /**
     * Scans from the start of the window in several states. Returns whether all agree, with the window at that record.
     */
    private boolean agreeOnRecord(long offset, List<State> states) throws IOException {
        NavigableSet<Long> starts = new TreeSet<>();
        int problem = 0;
        for (State state : states) {
            problem = addNextStart(starts, state, problem);
        }
        while (!starts.isEmpty() && starts.first() < offset) {
            window.drop((int) (starts.first() - window.position()));
            starts.remove(window.position());
            if (!window.require(1)) {
                return true; // The file is shorter than the range says. The framework reports that.
            }
            problem = addNextStart(starts, State.FIELD_START, problem);
        }
        if (starts.isEmpty()) {
            throw failure(problem);
        }
        window.drop((int) (starts.first() - window.position()));
        return starts.size() == 1;
    }

    private int addNextStart(Set<Long> starts, State state, int earlierProblem) throws IOException {
        int found = scan(state);
        if (found < 0) {
            return found;
        }
        starts.add(window.position() + found);
        return earlierProblem;
    }

    /**
     * Returns the distance from the start of the window to the end of a record, or {@link #TOO_LONG} or
     * {@link #UNCLOSED}.
     */
    private int scan(State initial) throws IOException {
        syntaxError = null;
        State state = initial == State.FIELD_START && isComment() ? State.SKIPPING : initial;
        byte escape = (byte) (dialect.hasBackslashEscapes() ? '\\' : '"');
        int done = 0;
        while (done < window.length() || window.readMore()) {
            byte[] bytes = window.bytes();
            int limit = (int) Math.min(window.limit(), (long) window.start() + dialect.maxRecordBytes() + 1);
            int at = window.start() + done;
            while (at < limit) {
                if (state == State.FIELD_START || state == State.UNQUOTED || state == State.QUOTED) {
                    int special = state == State.QUOTED
                            ? ByteScan.find(bytes, at, limit, (byte) '"', escape, escape)
                            : ByteScan.find(bytes, at, limit, (byte) quote, (byte) '\n', (byte) '\r');
                    if (special > at && state != State.QUOTED) {
                        state = afterText(state, bytes, at, special);
                    }
                    at = special;
                }
                if (at < limit) {
                    byte next = bytes[at++];
                    boolean isBreak = next == '\n' || (next == '\r' && endsAtReturn);
                    if (isBreak && state != State.QUOTED && state != State.ESCAPE) {
                        return next == '\n' ? at - window.start() : afterReturn(at - window.start());
                    }
                    state = after(state, next);
                }
            }
            done = at - window.start();
            if (done > dialect.maxRecordBytes()) {
                return TOO_LONG;
            }
        }
        return state == State.QUOTED || state == State.ESCAPE ? UNCLOSED : done;
    }

    /** Returns the state after some bytes outside quotes, none of which is a quote or a line break. */
    private State afterText(State state, byte[] bytes, int from, int to) {
        int end = to;
        while (isPadded && dialect.separator() != ' ' && end > from && bytes[end - 1] == ' ') {
            end--;
        }
        return end == from ? state : bytes[end - 1] == dialect.separator() ? State.FIELD_START : State.UNQUOTED;
    }

    /** Returns the end of a line break that starts with a CR. Python on Windows writes CR CR LF by a common mistake. */
    private int afterReturn(int end) throws IOException {
        int lineFeed = window.require(end + 1) && byteAt(end) == '\r' ? end + 1 : end;
        return window.require(lineFeed + 1) && byteAt(lineFeed) == '\n' ? lineFeed + 1 : end;
    }

    /** Returns the state after a byte that does not end the record. */
    private State after(State state, byte next) {
        return switch (state) {
            case FIELD_START, UNQUOTED ->
                next == '\r' ? State.RETURN : state == State.FIELD_START ? State.QUOTED : State.UNQUOTED;
            case QUOTED -> next == '"' ? State.QUOTE : State.ESCAPE;
            case ESCAPE -> State.QUOTED;
            case QUOTE, CLOSED -> {
                if ((next == '"' && state == State.QUOTE) || next == '\r') {
                    yield next == '"' ? State.QUOTED : State.RETURN;
                } else if (next == ' ' && isPadded && next != dialect.separator()) {
                    yield State.CLOSED;
                }
                yield next == dialect.separator()
                        ? State.FIELD_START
                        : error("there is text after a closing quote"
                                + (dialect.hasBackslashEscapes()
                                        ? ""
                                        : " (if Spark wrote the file, call backslashEscapes() or add"
                                                + " --backslash-escapes;"
                                                + " if fields are never quoted, call noQuotes() or add --no-quotes)"));
            }
            case RETURN ->
                error("there is a carriage return without a line feed (convert the line breaks, or quote the field)");
            case SKIPPING -> State.SKIPPING;
        };
    }

    private State error(String message) {
        syntaxError = message;
        return State.SKIPPING;
    }

    /** Returns the current record without its line break. It is valid until the next record is read. */
    Utf8 record() {
        byte[] bytes = window.bytes();
        int end = window.start() + length;
        end -= bytes[end - 1] == '\n' ? 1 : 0;
        for (int returns = endsAtReturn ? 2 : 1; returns > 0; returns--) {
            end -= end > window.start() && bytes[end - 1] == '\r' ? 1 : 0;
        }
        return Utf8.wrap(bytes, window.start(), end - window.start());
    }

    long offset() {
        return window.position();
    }

    /** Returns the length of the current record with its line break. */
    int length() {
        return length;
    }

    @Nullable
    String syntaxError() {
        return syntaxError;
    }

    String fileName() {
        return range.fileName();
    }
}
