package dev.jangada.scripts.table;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.InputNote;
import dev.jangada.tables.describe.DescribedRows;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.GoodRowSearch;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TypeNames;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a format for a language package, with notices between them. A notice starts with a line feed, as
 * no record does. A letter follows: {@code T} for the description of the table,
 * {@code R} for the reason why a row is bad, and {@code D} for the reason why the rest of the file cannot be read.
 *
 * @param <T> the class of the format's records
 * @param encoding turns a record into the bytes that the package receives
 * @param table the options of the table, if the package wants its description
 * @param skips whether bad rows and damaged files become notices instead of failures
 * @param readsRecords false if the package wants only the description
 */
public record ScriptInput<T>(
        ReadFormat<T> format,
        Function<T, Utf8> encoding,
        Optional<TableOptions> table,
        boolean skips,
        boolean readsRecords)
        implements ReadFormat<Utf8> {

    public ScriptInput(ReadFormat<T> format, Function<T, Utf8> encoding, Optional<TableOptions> table, boolean skips) {
        this(format, encoding, table, skips, true);
    }

    @Override
    public String id() {
        return format.id() + (skips ? " with rejects" : "") + (readsRecords ? "" : " without records");
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return format.splitting();
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return format.readsSequentially(fileName);
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        try {
            return format.canSplit(file);
        } catch (FormatException e) {
            tolerate(file, e);
            return false;
        }
    }

    private Utf8 tolerate(InputRange file, FormatException damage) throws FormatException {
        if (!skips) {
            throw damage;
        }
        file.ignore(damage);
        return notice('D', damage.getMessage());
    }

    private static Utf8 notice(char letter, @Nullable String text) {
        return Utf8.wrap(("\n" + letter + text).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return skips ? files : format.select(files);
    }

    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        if (skips && readsRecords && format instanceof JsonView view) {
            return Optional.of(new GoodRowSearch(new TableSurvey(view.options(), files), files, (file, survey) -> {
                TableDescription columns = TableDescription.decode(survey);
                return new DescribedRows(view.options(), columns, file, DescribedRows.Selection.all(columns)).reader();
            }));
        }
        return table.<Survey>map(options -> new TableSurvey(options, files)).or(() -> format.survey(files));
    }

    /** Returns the types of the columns, their conflicts and doubts, and the values that the path of a file gives. */
    private static String describe(TableOptions options, InputRange range) throws IOException {
        TableDescription description = TableSurvey.descriptionOf(options, range);
        Map<String, Optional<?>> values = description.pathValues(range.fileName(), Optional.empty());
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JsonFormat.FACTORY.createGenerator(text)) {
            out.writeStartArray();
            for (TableDescription.Column column : description.columns()) {
                out.writeStartObject();
                out.writeStringField("name", column.name());
                out.writeStringField("type", TypeNames.of(column.shape()));
                out.writeBooleanField("has_type", !description.lacksTypes());
                out.writeStringField("conflict", column.conflict());
                out.writeStringField("doubt", column.reading().doubt());
                if (mayBeComparedWithText(column, values)) {
                    Optional<Utf8> directory =
                            PartitionPath.parse(range.fileName()).get(column.name());
                    out.writeStringField(
                            "directory",
                            Objects.requireNonNull(directory).orElseThrow().toString());
                }
                if (values.containsKey(column.name())) {
                    out.writeFieldName("value");
                    Shape shape = new Shape.Maybe(column.shape().content());
                    JsonRowWriter.write(new JsonRowWriter.Typed(out), shape, column.name(), values.get(column.name()));
                }
                out.writeEndObject();
            }
            out.writeEndArray();
        }
        return text.toString();
    }

    /** Returns whether a directory gives a column a value that people also think of as text: a date, or 09. */
    private static boolean mayBeComparedWithText(TableDescription.Column column, Map<String, Optional<?>> values) {
        Object value = values.getOrDefault(column.name(), Optional.empty()).orElse(null);
        return value instanceof LocalDate
                || (value instanceof Long
                        && column.reading().notes().stream()
                                .anyMatch(note -> note.kind() == InputNote.Kind.LEADING_ZEROS));
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        return new NoticeReader(range, table.isPresent() ? describe(table.get(), range) : "");
    }

    /** Reads the records of a range, with notices for its description, for bad rows and for damage. */
    private final class NoticeReader implements Reader<Utf8> {
        private final InputRange range;
        private final String description;
        private @Nullable Reader<T> records;
        private @Nullable Utf8 notice;
        private boolean hasDescriptionLeft;
        private boolean isDamaged;

        NoticeReader(InputRange range, String description) {
            this.range = range;
            this.description = description;
            this.hasDescriptionLeft = !description.isEmpty();
        }

        @Override
        public boolean next() throws IOException {
            notice = hasDescriptionLeft ? notice('T', description) : null;
            hasDescriptionLeft = false;
            if (notice != null || isDamaged || !readsRecords) {
                return notice != null;
            }
            try {
                records = records == null ? format.open(range) : records;
                return records.next();
            } catch (FormatException e) {
                notice = tolerate(range, e);
                isDamaged = true;
                return true;
            }
        }

        @Override
        public Utf8 record() {
            try {
                return notice != null
                        ? notice
                        : encoding.apply(Objects.requireNonNull(records).record());
            } catch (BadRecordException e) {
                if (!skips) {
                    throw e;
                }
                return notice('R', e.getMessage());
            }
        }

        @Override
        public long offset() {
            return records == null || notice != null ? 0 : records.offset();
        }

        @Override
        public long lineNumber() {
            return records == null || notice != null ? 0 : records.lineNumber();
        }

        @Override
        public long bytesRead() {
            return records == null ? 0 : records.bytesRead();
        }

        @Override
        public long filteredRecords() {
            return records == null ? 0 : records.filteredRecords();
        }

        @Override
        public void close() throws IOException {
            if (records != null) {
                records.close();
            }
        }
    }
}
