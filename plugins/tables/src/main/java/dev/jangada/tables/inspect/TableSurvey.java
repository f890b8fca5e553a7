package dev.jangada.tables.inspect;

import static dev.jangada.tables.inspect.RecordSource.literal;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.formats.InputWindow;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSniffer;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Examines the files of a table, and suggests a record class and the format that reads it. Either the two read all
 * examined rows without loss, or a comment says what they leave out. Types come from the schema of a file if it has
 * one, and otherwise from its values. Owned by one thread.
 */
public final class TableSurvey {

    private static final int MAX_FILES = 1_000;
    private static final int MAX_NOTES = 40;
    private static final Shape TEXT = new Shape.Maybe(Shape.Scalar.of(Primitive.STRING));

    private final JsonView view;
    private final Set<CsvSniffer.Choice> given;
    private final long maxRows;
    private final List<String> notes = new ArrayList<>();
    private final ValueSurvey objects = new ValueSurvey();
    private final Map<String, TextSurvey> texts = new LinkedHashMap<>();
    private @Nullable FileFormat format;
    private @Nullable Shape stored;
    private int files;
    private long rows;
    private long badRows;
    private String firstProblem = "";
    private RowProblem.Kind firstProblemKind = RowProblem.Kind.OTHER;
    private boolean isSample;
    private boolean lacksColumns;

    /**
     * A suggestion.
     *
     * @param source Java code that compiles: imports, comments and record classes
     * @param format the Java expression for {@code job.read} that reads all columns; it is also in the comments
     */
    public record Suggestion(String source, String format) {}

    /**
     * Creates a survey.
     *
     * @param view has the format and the options that the user has named
     * @param given the options of CSV that are not to be guessed
     * @param maxRows the limit on the rows of text that are examined
     */
    public TableSurvey(JsonView view, Set<CsvSniffer.Choice> given, long maxRows) {
        this.view = view;
        this.given = given;
        this.maxRows = maxRows;
    }

    /** Examines a whole file. The first file decides the format. Returns whether there is room for another file. */
    public boolean add(InputRange file) throws IOException {
        if (format == null) {
            format = detect(file);
        } else if (!view.formatOf(file).map(FileFormat::id).orElse(format.id()).equals(format.id())) {
            throw new FormatException("file " + file.fileName() + " is not " + format.id() + " like the largest file:"
                    + " name the files of one table, for example with a glob pattern");
        }
        if (format instanceof CsvDialect dialect) {
            addCsv(file, dialect);
        } else if (format instanceof JsonFormat) {
            addJson(file);
        } else {
            Shape shape =
                    format instanceof ParquetFormat parquet ? parquet.describeValues(file) : format.describe(file);
            stored = stored == null ? shape : merge(stored, shape, file.fileName());
        }
        return ++files < MAX_FILES && !isSample;
    }

    private FileFormat detect(InputRange file) throws IOException {
        FileFormat known = view.formatOf(file).orElse(null);
        if (known == null) {
            InputWindow head = InputWindow.ofText(file, 0, true);
            boolean isJson = new String(head.bytes(), head.start(), head.length(), UTF_8)
                    .matches("(?s)\\s*[\\[{]\\s*[\\[{\"].*");
            known = isJson ? JsonFormat.INSTANCE : view.formats().csv();
            notes.add("Guessed the format from the content. To choose another, pass --format.");
        }
        return known instanceof CsvDialect options ? CsvSniffer.sniff(file, options, given, notes) : known;
    }

    private void addJson(InputRange file) throws IOException {
        try (ReadFormat.Reader<Utf8> reader = JsonFormat.rows(file)) {
            while (reader.next() && hasRoom()) {
                Utf8 row = reader.record();
                if (!JsonFormat.isBlank(row)) {
                    // The first pass keeps the start of a malformed row out of the survey.
                    Optional<String> problem = JsonFormat.parse(row, JsonParser::skipChildren);
                    if (problem.isPresent()) {
                        reject(file, reader, RowProblem.of(problem.get()));
                    } else if (JsonFormat.parse(row, objects::add).isEmpty()) {
                        rows++;
                    }
                }
            }
        }
    }

    private void addCsv(InputRange file, CsvDialect dialect) throws IOException {
        List<String> names = dialect.describe(file).fields().stream()
                .map(Shape.Field::column)
                .toList();
        lacksColumns |= !texts.isEmpty() && !names.isEmpty() && !texts.keySet().equals(new HashSet<>(names));
        List<TextSurvey> columns = names.stream()
                .map(name -> texts.computeIfAbsent(name, absent -> new TextSurvey(TextSurvey.Source.CSV)))
                .toList();
        Shape.Struct shape = Shape.Struct.ofArrays(
                names.stream().map(name -> Shape.Field.of(name, TEXT)).toList());
        Scan scan = new Scan(file, shape, Map.of(), Scan.Options.DEFAULT);
        try (TableReader<Object> reader =
                new TableReader<>(scan, dialect.open(scan), TableReader.Mode.ALL, TableReader::goodRecord)) {
            while (reader.next() && hasRoom()) {
                try {
                    Object[] row = (Object[]) reader.record();
                    for (int i = 0; i < row.length; i++) {
                        ((Optional<?>) row[i])
                                .map(String::valueOf)
                                .filter(text -> !text.isEmpty())
                                .ifPresent(columns.get(i)::add);
                    }
                    rows++;
                } catch (BadRecordException e) {
                    reject(file, reader, reader.problem());
                }
            }
        }
    }

    private boolean hasRoom() {
        isSample = rows + badRows >= maxRows;
        return !isSample;
    }

    private void reject(InputRange file, ReadFormat.Reader<?> reader, RowProblem problem) {
        if (problem.kind() == RowProblem.Kind.REPEATED_HEADER && format instanceof CsvDialect dialect) {
            // A row of numbers, or of one word, can equal the header by chance.
            boolean isRow = texts.size() == 1 || texts.keySet().stream().allMatch(name -> name.matches("[0-9]+"));
            if (dialect.layout().repeats() == CsvDialect.Repeats.FAIL) {
                notes.add((isRow ? "Kept" : "Left out") + " the rows that repeat the header, the first at "
                        + reader.position() + ".");
            }
            format = dialect.with(isRow ? CsvDialect.Repeats.KEEP : CsvDialect.Repeats.SKIP);
            if (isRow) {
                texts.forEach((name, column) -> column.add(name));
                rows++;
            }
        } else if (badRows++ == 0) {
            firstProblem = "file " + file.fileName() + ", " + reader.position() + ": " + problem.message();
            firstProblemKind = problem.kind();
        }
    }

    /** Returns a shape that reads the values of two files. */
    private Shape merge(Shape one, Shape other, String fileName) {
        Shape content = one.content();
        if (content instanceof Shape.Struct left && other.content() instanceof Shape.Struct right) {
            Map<String, Shape> fields = new LinkedHashMap<>();
            Set<String> shared = new HashSet<>();
            left.fields().forEach(field -> fields.put(field.column(), field.shape()));
            for (Shape.Field field : right.fields()) {
                fields.merge(field.column(), field.shape(), (first, second) -> {
                    shared.add(field.column());
                    return merge(first, second, fileName);
                });
            }
            lacksColumns |= shared.size() < fields.size();
            fields.replaceAll((name, shape) -> shared.contains(name) ? shape : new Shape.Maybe(shape.content()));
            content = Shape.Struct.ofArrays(fields.entrySet().stream()
                    .map(each -> Shape.Field.of(each.getKey(), each.getValue()))
                    .toList());
        } else if (content instanceof Shape.ListOf left && other.content() instanceof Shape.ListOf right) {
            content = new Shape.ListOf(merge(left.element(), right.element(), fileName));
        } else if (content instanceof Shape.MapOf left && other.content() instanceof Shape.MapOf right) {
            content = new Shape.MapOf(left.key(), merge(left.value(), right.value(), fileName));
        } else if (!content.equals(other.content())) {
            notes.add("A column of the type " + content.typeName() + " has another type or size in " + fileName
                    + ", where it is a " + other.content().typeName() + ". A value that does not fit fails the job.");
        }
        return one.isOptional() || other.isOptional() ? new Shape.Maybe(content) : content;
    }

    /**
     * Returns the suggestion. Call it once, after {@link #add}.
     *
     * @param allFiles the names of all files of the table, whose {@code key=value} directories are columns too
     * @throws FormatException if no row could be read
     */
    public Suggestion suggest(String className, List<String> allFiles) throws FormatException {
        Map<String, Shape.Field> fields = new LinkedHashMap<>();
        StringBuilder options = new StringBuilder(format instanceof CsvDialect dialect ? options(dialect) : "");
        StringBuilder columnOptions = new StringBuilder();
        (stored != null
                        ? ((Shape.Struct) stored).fields()
                        : format instanceof CsvDialect dialect
                                ? csvFields(dialect, columnOptions)
                                : objects.fields("", notes))
                .forEach(field -> fields.put(field.column(), field));
        if (fields.isEmpty() || (rows == 0 && badRows > 0)) {
            throw new FormatException(
                    badRows > 0 ? "bad record in " + firstProblem : "file " + allFiles.get(0) + " has no columns");
        }
        Map<String, TextSurvey> directories = new LinkedHashMap<>();
        allFiles.forEach(name -> PartitionPath.parse(name)
                .forEach((key, value) -> value.map(Utf8::toString)
                        .ifPresent(directories.computeIfAbsent(
                                key, absent -> new TextSurvey(TextSurvey.Source.DIRECTORY))::add)));
        directories.forEach((key, values) ->
                fields.put(key, field(key, values.shape(false, key, notes), values.count(true) < allFiles.size())));
        if (badRows > 0) {
            notes.add(badRows + " rows are bad, and fail the job unless it calls rejects(NAME). The first is in "
                    + firstProblem
                    + (firstProblemKind == RowProblem.Kind.FIELD_COUNT
                            ? ". If rows may be short, pass --allow-ragged-rows."
                            : ""));
        } else if (format instanceof JsonFormat && rows == 1 && files == 1) {
            notes.add("The file has one object, so the table has one row.");
        }
        if (lacksColumns) {
            notes.add("The files have different columns. Check that they are one table, and have the same layout.");
        }
        RecordSource source = new RecordSource(className, List.copyOf(fields.values()), notes);
        String id = Objects.requireNonNull(format).id();
        String name = source.use("dev.jangada.tables." + Character.toUpperCase(id.charAt(0)) + id.substring(1));
        if (format instanceof CsvDialect dialect && !dialect.charset().equals(UTF_8)) {
            options.append(".charset(" + source.use("java.nio.charset.Charset") + ".forName("
                    + literal(dialect.charset().name()) + "))");
        }
        String read = name + ".of(" + className + ".class)" + options + columnOptions
                + (lacksColumns ? ".allowMissingColumns()" : "");
        List<String> comments = comments(allFiles);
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

    private List<String> comments(List<String> allFiles) {
        String where = allFiles.size() == 1 ? allFiles.get(0) : files + " of " + allFiles.size() + " files";
        String what =
                stored != null ? "the schema" : (isSample ? "only the first " : "all ") + (rows + badRows) + " rows";
        List<String> comments = new ArrayList<>(List.of("Suggested from " + what + " of " + where + "."));
        if (isSample || files < allFiles.size()) {
            comments.add("Other rows may need other types, and JSON may have further members there."
                    + (isSample ? " To examine more, pass --limit." : ""));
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

    /** Returns the columns, and appends their options. A marker is a missing value only among numbers or times. */
    private List<Shape.Field> csvFields(CsvDialect dialect, StringBuilder options) {
        List<Shape.Field> fields = new ArrayList<>();
        options.append(decimalCommas(dialect));
        texts.forEach((name, values) -> {
            Shape.Scalar shape = values.shape(false, name, notes);
            boolean isText = shape.kind() == Primitive.STRING;
            if (!values.markers().isEmpty() && isText) {
                notes.add(TextValues.quote(name) + " keeps " + literals(values.markers())
                        + " as text. If that is a missing value, pass --nulls.");
            } else if (!values.markers().isEmpty()) {
                List<String> markers = new ArrayList<>(dialect.notation().nulls());
                markers.addAll(values.markers());
                options.append(".nullsIn(" + literal(name) + ", " + literals(markers) + ")");
                notes.add("Guessed that the texts in nullsIn(...) stand for missing values.");
            }
            values.pattern()
                    .ifPresent(pattern ->
                            options.append(".pattern(" + literal(name) + ", " + literal(pattern.toString()) + ")"));
            fields.add(field(name, shape, values.count(isText) < Math.max(1, rows)));
        });
        return fields;
    }

    /**
     * Decides which columns have a decimal comma, and returns the option for them. One number such as 2,5 shows that
     * the file has decimal commas. There 1.234 may be a whole number, and in other files 1,234 may be one.
     */
    private String decimalCommas(CsvDialect dialect) {
        boolean hasCommas = dialect.separator() != ','
                && texts.values().stream().anyMatch(values -> values.hasSeparator(',') && !values.mayBeGrouped());
        texts.forEach((name, values) -> {
            if (!hasCommas && values.hasSeparator(',')) {
                values.excludeNumbers();
                notes.add(TextValues.quote(name) + " is a String, because its commas may separate thousands or items."
                        + " If they are decimal commas, add decimalComma(" + literal(name) + ") and change the type.");
            } else if (hasCommas && values.hasSeparator('.') && values.mayBeGrouped()) {
                values.excludeNumbers();
                notes.add(TextValues.quote(name) + " is a String, because its points may separate thousands.");
            }
        });
        if (!hasCommas) {
            return "";
        }
        notes.add("Guessed that a comma in a number is a decimal comma.");
        boolean hasPoints = texts.values().stream().anyMatch(values -> values.hasSeparator('.'));
        List<String> columns = texts.entrySet().stream()
                .filter(column -> hasPoints && column.getValue().hasSeparator(','))
                .map(Map.Entry::getKey)
                .toList();
        return ".decimalComma(" + literals(columns) + ")";
    }

    /** Returns the calls that set the options of a dialect, except its encoding. */
    private static String options(CsvDialect csv) {
        CsvDialect.Layout layout = csv.layout();
        return (csv.separator() == ',' ? "" : ".separator(" + character(csv.separator()) + ")")
                + switch (csv.quoting()) {
                    case DOUBLED -> "";
                    case BACKSLASH -> ".backslashEscapes()";
                    case NONE -> ".noQuotes()";
                }
                + (layout.skippedLines() == 0 ? "" : ".skipLines(" + layout.skippedLines() + ")")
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
