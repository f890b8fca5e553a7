package dev.jangada.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import java.util.List;
import java.util.Optional;

/**
 * Reads each line as a Java record, with one tab-separated column for each component. This is the format of {@code
 * Tsv.of}.
 *
 * @param <R> the record class
 */
public final class TsvFormat<R> extends LineFormat<R> {

    private final RecordType<R> type;

    /** Creates the format for a record type that has a text form. */
    public TsvFormat(RecordType<R> type) {
        super(false);
        this.type = type;
    }

    @Override
    public String id() {
        return "tsv";
    }

    @Override
    public RecordType<R> type() {
        return type;
    }

    @Override
    public R parse(Utf8 line) {
        return type.parse(line);
    }

    @Override
    void checkFirstLine(Utf8 line, Utf8 after) {
        List<String> components = EngineAccess.describe(type).components().stream()
                .map(Description.Component::name)
                .toList();
        Optional<String> reason = line.length() > TextEncoding.HEAD_BYTES
                ? Optional.empty()
                : TsvHeader.reason(
                        line.toString(UTF_8), components, after.toString(UTF_8).lines());
        if (reason.isPresent()) {
            throw new BadRecordException("the line " + PrintableText.quoted(line.toString(UTF_8))
                    + " is a header, because " + reason.get() + ": read the file with Csv.of(...), or add"
                    + " noQuotes().columns() to that if the line is a record");
        }
    }

    /** A blank line is skipped, unless the first component alone may fill a line. */
    @Override
    boolean skips(Utf8 line) {
        for (int i = 0; i < line.length(); i++) {
            if (line.byteAt(i) != ' ' && line.byteAt(i) != '\r') {
                return false;
            }
        }
        try {
            type.parse(line);
            return false;
        } catch (JobDefinitionException | IllegalArgumentException e) {
            return true;
        }
    }
}
