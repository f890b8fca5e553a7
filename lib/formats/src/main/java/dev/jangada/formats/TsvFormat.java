package dev.jangada.formats;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import java.util.stream.Collectors;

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

    /**
     * Refuses a header, which would be a valid record if all components are text. A single word may well be a record.
     */
    @Override
    void checkFirstLine(Utf8 line) {
        String header = EngineAccess.describe(type).components().stream()
                .map(Description.Component::name)
                .collect(Collectors.joining("\t"));
        if (header.contains("\t")
                && line.length() <= 2 * header.length() + 1
                && letters(line.toString()).equalsIgnoreCase(letters(header))) {
            throw new BadRecordException("the line is a header, because it has the names of the components:"
                    + " read the file with Csv.of(...).separator('\\t')");
        }
    }

    private static String letters(String names) {
        return names.replaceAll("[-_ \"\r]", "");
    }
}
