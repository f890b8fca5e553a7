package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.formats.InputWindow;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The format JSON, and the rules for a row that all of its readers share. */
public final class JsonFormat implements FileFormat {

    public static final JsonFormat INSTANCE = new JsonFormat();

    /** Accepts the bare NaN and Infinity that DuckDB and Python write. Never guesses another encoding than UTF-8. */
    public static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .rootValueSeparator("")
            .build();

    /** Jackson describes its own settings and positions at the end of some messages. */
    private static final Pattern PARSER_DETAILS =
            Pattern.compile("(?s)( \\(start marker|: enable `|, from `Stream| \\(for \\w+ starting).*");

    /** The highest bit of each of eight bytes. */
    private static final long NOT_ASCII = 0x8080_8080_8080_8080L;

    private JsonFormat() {}

    /** Reads the members of an object. The parser is at the opening brace, and must be left at the closing one. */
    public interface ObjectReader {
        void read(JsonParser parser) throws IOException;
    }

    /**
     * Parses a row that must be exactly one JSON object.
     *
     * @return the reason why it is not, or empty
     */
    public static Optional<String> parse(Utf8 line, ObjectReader reader) throws IOException {
        if (!isUtf8(line)) {
            return Optional.of("the row is not UTF-8: " + TextValues.quote(line));
        }
        try (JsonParser parser = FACTORY.createParser(line.bytes(), line.offset(), line.length())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.of("the row is not a JSON object: " + TextValues.quote(line));
            }
            reader.read(parser);
            if (parser.nextToken() != null) {
                throw new JsonParseException(parser, "there is more after the object; put each object on its own line");
            }
            return Optional.empty();
        } catch (JsonProcessingException e) {
            String reason = PARSER_DETAILS.matcher(e.getOriginalMessage()).replaceFirst("");
            return Optional.of("the row is not one valid JSON object (" + PrintableText.ofLine(reason) + "): "
                    + TextValues.quote(line));
        }
    }

    /** Reads the value at the parser's current token, and leaves the parser at its last token. */
    public static JsonValue readValue(JsonParser parser) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            copyValue(parser, out);
        }
        return JsonValue.parse(text.toString());
    }

    /** Copies numbers as their text, so that no digit is lost. A bare NaN or infinity becomes a string. */
    public static void copyValue(JsonParser parser, JsonGenerator out) throws IOException {
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (!token.isNumeric()) {
                out.copyCurrentEvent(parser);
            } else if (Character.isDigit(parser.getText().charAt(parser.getTextLength() - 1))) {
                out.writeNumber(parser.getText());
            } else {
                out.writeString(parser.getText());
            }
        } while (depth > 0 && parser.nextToken() != null);
    }

    /** Jackson accepts overlong encodings and encoded surrogates, so the bytes are checked first. */
    static boolean isUtf8(Utf8 line) {
        byte[] bytes = line.bytes();
        long bits = 0; // It may include a few bytes after the line.
        for (int at = line.offset(); at < line.offset() + line.length(); at += Long.BYTES) {
            bits |= ByteScan.word(bytes, at);
        }
        return (bits & NOT_ASCII) == 0
                || line.toString(UTF_8).indexOf('\ufffd') < 0
                || Utf8.of(line.toString(UTF_8)).equals(line);
    }

    /** Returns whether a line has only white space. Readers skip such lines. */
    public static boolean isBlank(Utf8 line) {
        for (int i = 0; i < line.length(); i++) {
            if (line.byteAt(i) != ' ' && line.byteAt(i) != '\t' && line.byteAt(i) != '\r') {
                return false;
            }
        }
        return true;
    }

    @Override
    public String id() {
        return "json";
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return TextFormat.LINES.canSplit(file) && hasLines(file);
    }

    /** Returns whether a file, which may be compressed, has one row on each line. */
    public static boolean hasLines(InputRange file) throws IOException {
        return !JsonDocument.startsIn(InputWindow.ofText(file, 0, true));
    }

    /** Opens a reader for the text of each row. A part of a file has lines, because no other layout is split. */
    public static ReadFormat.Reader<Utf8> rows(InputRange range) throws IOException {
        if (range.start() > 0 || range.end() < range.fileLength() || range.end() == 0) {
            return TextFormat.LINES.open(range);
        }
        InputWindow window = InputWindow.ofText(range, 0, true);
        return JsonDocument.startsIn(window)
                ? new JsonDocument(range.fileName(), window)
                : TextFormat.LINES.open(range, window);
    }

    @Override
    public boolean hasIndependentLines() {
        return true;
    }

    @Override
    public RowReader open(Scan scan) throws IOException {
        return new JsonRowReader(scan);
    }

    /** Returns a shape without fields, because each row has its own. */
    @Override
    public Shape.Struct describe(InputRange file) {
        return Shape.Struct.ofArrays(List.of());
    }
}
