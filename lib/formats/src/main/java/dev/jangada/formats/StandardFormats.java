package dev.jangada.formats;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.spi.BuiltInFormats;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.io.OutputStream;
import java.util.Optional;

/** Provides the built-in formats to the API. Thread-safe. */
public final class StandardFormats implements BuiltInFormats {
    private static final int MAX_FIXED_BYTES = 1 << 28;

    /** Called by the service loader. */
    public StandardFormats() {}

    @Override
    public ReadFormat<String> lines(boolean isNumbered) {
        return new StringLines(isNumbered);
    }

    @Override
    public ReadFormat<Utf8> utf8(boolean isNumbered) {
        return isNumbered ? TextFormat.NUMBERED_LINES : TextFormat.LINES;
    }

    @Override
    public <R> ReadFormat<R> tsv(Class<R> record) {
        RecordType<R> type = Type.record(record);
        EngineAccess.checkText(type, true);
        return new TsvFormat<>(type);
    }

    @Override
    public ReadFormat<Utf8> fixedLength(int recordBytes, Optional<Newline> newline) {
        if (recordBytes < 1 || recordBytes > MAX_FIXED_BYTES) {
            throw new JobDefinitionException("FixedLength.of(" + recordBytes
                    + "): the length of a record must be from 1 to " + MAX_FIXED_BYTES + " bytes");
        }
        return new FixedLengthFormat(recordBytes, newline);
    }

    @Override
    @SuppressWarnings("unchecked") // The only caller asks for documents.
    public <D> ReadFormat<D> documents() {
        return (ReadFormat<D>) WholeFileFormat.INSTANCE;
    }

    @Override
    public WriteFormat<Object> textOutput() {
        return TextWriteFormat.LINES;
    }

    @Override
    public <T> WriteFormat<T> textOutputBy(MapFunction<? super T, String> name) {
        return new TextByName<>(name);
    }

    @Override
    public WriteFormat<Object> rawOutput() {
        return TextWriteFormat.RAW;
    }

    /** Returns whether reading a format again costs no more than reading a stored copy of its records. */
    public static boolean isUnparsed(ReadFormat<?> format) {
        return hasViews(format) || format instanceof StringLines;
    }

    /** Returns whether the records of a format expire when the next one is read. */
    public static boolean hasViews(ReadFormat<?> format) {
        return format instanceof TextFormat || format instanceof FixedLengthFormat || format instanceof WholeFileFormat;
    }

    /** Lines of text in named outputs. The planner recognizes this format, and chooses the output of each record. */
    public record TextByName<T>(MapFunction<? super T, String> name) implements WriteFormat<T> {
        @Override
        public String id() {
            return TextWriteFormat.LINES.id();
        }

        @Override
        public String extension() {
            return "";
        }

        @Override
        @SuppressWarnings("unchecked") // The writer passes the records only to this type.
        public Writer<T> open(OutputStream part, Type<T> type) {
            return (Writer<T>) TextWriteFormat.LINES.open(part, (Type<Object>) type);
        }
    }

    /** Reads each line as a string, without the CR of a CRLF. */
    private static final class StringLines extends LineFormat<String> {
        StringLines(boolean isNumbered) {
            super(isNumbered);
        }

        @Override
        public String id() {
            return splitting() == Splitting.NUMBERED_LINES ? "numbered-lines" : "lines";
        }

        @Override
        public Type<String> type() {
            return Type.STRING;
        }

        @Override
        public String parse(Utf8 line) {
            int last = line.length() - 1;
            return (last >= 0 && line.byteAt(last) == '\r' ? line.slice(0, last) : line).toString();
        }
    }
}
