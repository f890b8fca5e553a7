package dev.jangada.tables.inspect;

import static dev.jangada.tables.inspect.RecordSource.literal;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.formats.InputWindow;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvDialect.Trait;
import dev.jangada.tables.csv.CsvSniffer.Choice;
import dev.jangada.tables.csv.SuggestedEncoding;
import dev.jangada.tables.describe.CsvColumns;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.describe.TextSample;
import dev.jangada.tables.describe.TextSurvey;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.ValueReading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Suggests a record class for a table, and the format that reads it. It proposes options that a job would not guess,
 * such as the encoding. Either the two read all examined rows without loss, or a comment says what they leave out.
 * Owned by one thread.
 */
public final class RecordSuggester {

    private static final int MAX_NOTES = 40;

    private final List<ListedFile> allFiles;
    private final List<String> notes = new ArrayList<>();
    private final TableSurvey survey;
    private final TextSample text;
    private final Map<String, TextSurvey> texts;
    private final FileFormat format;
    private final String layoutOptions;
    private boolean isGuessedFormat;

    /**
     * A suggestion.
     *
     * @param source Java code that compiles: imports, comments and record classes
     * @param format the Java expression for {@code job.read} that reads all columns; it is also in the comments
     */
    public record Suggestion(String source, String format) {}

    /**
     * Examines a table. Its largest file decides the format.
     *
     * @throws FormatException if the files are not one table
     */
    public RecordSuggester(TableOptions given, List<ListedFile> files, TableSurvey.Opener opener) throws IOException {
        this.allFiles = files.stream()
                .sorted(Comparator.comparingLong(ListedFile::length).reversed())
                .toList();
        List<FileFormat> detected = new ArrayList<>();
        opener.open(allFiles.get(0), file -> detected.add(detect(given, file)));
        TableOptions options = given;
        if (!(given.reader() instanceof DetectedFormat) || isGuessedFormat || detected.get(0) instanceof CsvDialect) {
            options = options.withFormat(Optional.of(detected.get(0)));
        }
        if (detected.get(0) instanceof CsvDialect dialect) {
            options = options.with(dialect);
        }
        TableSurvey first = new TableSurvey(options, allFiles, true).run(opener);
        TextSample.BadRow repeat = first.text().firstRepeatedHeader().orElse(null);
        if (repeat != null) {
            // A row of numbers, or of one word, can equal the header by chance.
            Set<String> names = first.text().csvColumns().all().keySet();
            boolean isRow = names.size() == 1 || names.stream().allMatch(name -> name.matches("[0-9]+"));
            notes.add((isRow ? "Kept" : "Left out") + " the rows that repeat the header, the first at byte offset "
                    + repeat.offset() + ".");
            options = options.with(options.csv().with(isRow ? CsvDialect.Repeats.KEEP : CsvDialect.Repeats.SKIP));
        }
        this.survey = repeat == null ? first : new TableSurvey(options, allFiles, true).run(opener);
        this.format = detected.get(0) instanceof CsvDialect ? options.csv() : detected.get(0);
        this.layoutOptions = format instanceof CsvDialect dialect ? options(dialect, options.given()) : "";
        this.text = survey.text();
        this.texts = text.csvColumns().all();
        text.layouts().first().stream()
                .flatMap(guess -> guess.notes(given.csv()).stream())
                .forEach(note -> notes.add("Guessed that " + note.sentence() + "."));
        survey.checkFiles();
        if (survey.formats().size() > 1) {
            throw new FormatException("some files are not " + format.id() + " like the largest file:"
                    + " name the files of one table, for example with a glob pattern");
        }
    }

    private FileFormat detect(TableOptions given, InputRange file) throws IOException {
        FileFormat known = given.reader() instanceof DetectedFormat formats
                ? formats.detect(file).orElse(null)
                : given.reader();
        if (known == null) {
            InputWindow head = InputWindow.ofText(file, 0, true);
            boolean isJson = new String(head.bytes(), head.start(), head.length(), UTF_8)
                    .matches("(?s)\\s*[\\[{]\\s*[\\[{\"].*");
            known = isJson ? JsonFormat.INSTANCE : given.csv();
            isGuessedFormat = true;
            notes.add("Guessed the format from the content. To choose another, pass --format.");
        }
        return known instanceof CsvDialect options && !given.given().contains(Choice.CHARSET)
                ? options.withCharset(SuggestedEncoding.of(file, notes))
                : known;
    }

    private List<Shape.Field> storedFields() throws FormatException {
        Set<String> keys = survey.directories().keySet();
        List<Shape.Field> fields = new ArrayList<>();
        for (TableDescription.Column column : survey.describe().columns()) {
            if (!keys.contains(column.name())) {
                fields.add(Shape.Field.of(column.name(), column.shape()));
            }
            if (!column.conflict().isEmpty()) {
                notes.add("A value that does not fit fails the job, and " + column.conflict() + ".");
            }
        }
        return fields;
    }

    /**
     * Returns the suggestion. Call it once.
     *
     * @throws FormatException if no row could be read
     */
    public Suggestion suggest(String className) throws FormatException {
        Map<String, Shape.Field> fields = new LinkedHashMap<>();
        StringBuilder options = new StringBuilder(layoutOptions);
        StringBuilder columnOptions = new StringBuilder();
        (format instanceof CsvDialect
                        ? csvFields(columnOptions)
                        : format instanceof JsonFormat ? text.jsonFields(notes) : storedFields())
                .forEach(field -> fields.put(field.column(), field));
        if (fields.isEmpty() || (text.rows() == 0 && text.badRows() > 0)) {
            throw new FormatException(text.firstBadRow()
                    .map(row -> "bad record in " + describe(row))
                    .orElse("file " + allFiles.get(0).name() + " has no columns"));
        }
        survey.directories()
                .forEach((key, values) -> fields.put(
                        key, field(key, values.shape(false, key, notes), values.count(true) < allFiles.size())));
        boolean lacksColumns = survey.hasDifferentColumns();
        if (text.firstBadRow().isPresent()) {
            TextSample.BadRow row = text.firstBadRow().get();
            notes.add(text.badRows() + " rows are bad, and fail the job unless it calls rejects(NAME). The first is in "
                    + describe(row)
                    + (row.problem().kind() == RowProblem.Kind.FIELD_COUNT
                            ? ". If rows may be short, pass --allow-ragged-rows."
                            : ""));
        } else if (format instanceof JsonFormat && text.rows() == 1 && survey.files() == 1) {
            notes.add("The file has one object, so the table has one row.");
        }
        if (lacksColumns) {
            notes.add("The files have different columns. Check that they are one table, and have the same layout.");
        }
        RecordSource source = new RecordSource(className, List.copyOf(fields.values()), notes);
        String id = format.id();
        String name = source.use("dev.jangada.tables." + Character.toUpperCase(id.charAt(0)) + id.substring(1));
        if (format instanceof CsvDialect dialect && !dialect.charset().equals(UTF_8)) {
            options.append(".encoding(" + source.use("java.nio.charset.Charset") + ".forName("
                    + literal(dialect.charset().name()) + "))");
        }
        String read = name + ".of(" + className + ".class)" + options + columnOptions
                + (lacksColumns ? ".allowMissingColumns()" : "");
        List<String> comments = comments();
        comments.addAll(List.of(
                "Remove the components that you do not need, and read the table with:", "    job.read(" + read + ")"));
        if (fields.size() > RecordSource.MAX_COMPONENTS) {
            read = name + ".rows()" + options
                    + (texts.isEmpty() ? "" : columnOptions + ".types(" + className + ".class)");
            comments.addAll(
                    List.of("To copy or filter all columns, read each row as a Row:", "    job.read(" + read + ")"));
        }
        return new Suggestion(source.text(comments), read);
    }

    private static String describe(TextSample.BadRow row) {
        return "file " + row.file() + ", byte offset " + row.offset() + ": "
                + row.problem().message();
    }

    private List<String> comments() {
        String where =
                allFiles.size() == 1 ? allFiles.get(0).name() : survey.files() + " of " + allFiles.size() + " files";
        boolean isText = format instanceof CsvDialect || format instanceof JsonFormat;
        String what = isText
                ? (text.isComplete() ? "all " : "only the first ") + (text.rows() + text.badRows()) + " rows"
                : "the schema";
        List<String> comments = new ArrayList<>(List.of("Suggested from " + what + " of " + where + "."));
        if (!text.isComplete()) {
            comments.add("Other rows may need other types, and JSON may have further members there."
                    + " To examine more, pass --sample.");
        }
        List<String> distinct = notes.stream().distinct().toList();
        comments.addAll(distinct.subList(0, Math.min(MAX_NOTES, distinct.size())));
        if (distinct.size() > MAX_NOTES) {
            comments.add("There are " + (distinct.size() - MAX_NOTES) + " more notes. The last is: "
                    + distinct.get(distinct.size() - 1));
        }
        return comments;
    }

    private static Shape.Field field(String column, Shape shape, boolean isOptional) {
        return Shape.Field.of(column, isOptional ? new Shape.Maybe(shape) : shape);
    }

    /** Returns the columns, and appends the options that the user has given for them. A job finds the rest itself. */
    private List<Shape.Field> csvFields(StringBuilder options) {
        List<Shape.Field> fields = new ArrayList<>();
        ((CsvDialect) format)
                .notation()
                .decimalSeparatorOf(List.of())
                .ifPresent(separator -> options.append(separator == ',' ? ".decimalComma()" : ".decimalPoint()"));
        texts.forEach((name, values) -> {
            CsvColumns.Choice choice = text.csvColumns().choose(List.of(name), Optional.empty(), text.isComplete());
            ValueReading reading = choice.reading();
            boolean isText = choice.type().kind() == Primitive.STRING;
            values.explain(choice.type(), name, notes);
            if (!reading.doubt().isEmpty()) {
                notes.add("A String holds the text, but " + reading.doubt() + ".");
            } else if (isText && !values.markers().isEmpty()) {
                notes.add(TextValues.quote(name) + " keeps " + literals(values.markers())
                        + " as text. If that is a missing value, pass --nulls.");
            } else if (reading.style() == ValueReading.Style.PATTERN) {
                options.append(".pattern(" + literal(name) + ", " + literal(reading.detail()) + ")");
            } else {
                reading.notes().forEach(note -> notes.add("Guessed that " + note.sentence() + "."));
            }
            fields.add(field(name, choice.type(), values.count(isText) < Math.max(1, text.rows())));
        });
        return fields;
    }

    /** Returns the calls that set the options which the user has given, except the encoding. A job finds the rest. */
    private static String options(CsvDialect csv, Set<Choice> given) {
        CsvDialect.Layout layout = csv.layout();
        return (given.contains(Choice.SEPARATOR) ? ".separator(" + character(csv.separator()) + ")" : "")
                + switch (csv.quoting()) {
                    case DOUBLED -> given.contains(Choice.QUOTING) ? ".doubledQuotes()" : "";
                    case BACKSLASH -> ".backslashEscapes()";
                    case NONE -> ".noQuotes()";
                }
                + (given.contains(Choice.PREAMBLE) || layout.skippedLines() > 0
                        ? ".skipLines(" + layout.skippedLines() + ")"
                        : "")
                + (given.contains(Choice.HEADER) && csv.columns().isEmpty() ? ".header()" : "")
                + (given.contains(Choice.NO_HEADER) ? ".columns()" : "")
                + (given.contains(Choice.PADDING) ? ".trimSpaces(" + csv.has(Trait.PADDED) + ")" : "")
                + (csv.has(Trait.KEEPS_EMPTY_ROWS) ? ".keepEmptyRows()" : "")
                + (csv.has(Trait.SKIPS_TOTALS)
                        ? ".skipTotalRow()"
                        : csv.has(Trait.KEEPS_TOTALS) ? ".keepTotalRow()" : "")
                + (layout.comment() == 0 ? "" : ".comments(" + character(layout.comment()) + ")")
                + (csv.columns().isEmpty() ? "" : ".columns(" + literals(csv.columns()) + ")")
                + switch (layout.repeats()) {
                    case FAIL -> "";
                    case SKIP -> ".skipRepeatedHeaders()";
                    case KEEP -> ".keepRepeatedHeaders()";
                }
                + (layout.isRagged() ? ".allowRaggedRows()" : "")
                + (csv.notation().nulls().isEmpty()
                        ? ""
                        : ".nulls(" + literals(csv.notation().nulls()) + ")");
    }

    private static String character(char value) {
        return value == '\'' ? "'\\''" : literal("" + value).replace('"', '\'');
    }

    private static String literals(List<String> texts) {
        return texts.stream().map(RecordSource::literal).collect(Collectors.joining(", "));
    }
}
