package dev.jangada.tables.describe;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.describe.TableDescription.Column;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.Spellings;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a range by the description of their table. A row is an array with a value for each field of
 * {@link #shape()}. Owned by one thread.
 */
public final class DescribedRows implements ReadFormat.Reader<Object[]> {
    private final TableReader<Object> rows;
    private final Shape.Struct shape;
    private final boolean isJson;
    private final boolean hasGuesses;
    private final boolean skipsBadRows;

    /**
     * What to read.
     *
     * @param columns the names of the columns, in the order of their fields
     * @param collectsRest selects the JSON objects whose unknown members go to a last field {@link
     *     DetectedValues#REST}. It gets the names of an object's known members. Other objects lose their unknown
     *     members
     * @param zone converts between local times and instants in declared columns
     */
    public record Selection(List<String> columns, Predicate<List<String>> collectsRest, Optional<ZoneId> zone) {
        /** Returns the selection that loses nothing. */
        public static Selection all(TableDescription table) {
            return new Selection(table.names(), names -> true, Optional.empty());
        }
    }

    /**
     * Opens a reader.
     *
     * @throws FormatException if the file does not fit the description
     */
    public DescribedRows(TableOptions options, TableDescription table, InputRange range, Selection selection)
            throws IOException {
        FileFormat implied = options.formatOf(range);
        FileFormat format = implied instanceof CsvDialect csv ? table.complete(csv, options.given(), range) : implied;
        this.isJson = format instanceof JsonFormat;
        this.skipsBadRows = options.skipsBadRows();
        table.notes().forEach(note -> note.addTo(range));
        Map<String, Shape> own = new LinkedHashMap<>();
        format.describe(range).fields().forEach(field -> own.put(field.column(), field.shape()));
        Map<String, Column> known = new HashMap<>();
        table.columns().forEach(column -> known.put(column.name(), column));
        checkColumns(own.keySet(), known.keySet(), range);

        Map<String, Optional<?>> ofPath = table.pathValues(range.fileName(), selection.zone());
        Map<Integer, Object> constants = new TreeMap<>();
        List<Shape.Field> fields = new ArrayList<>();
        for (String name : selection.columns()) {
            Shape wanted = shapeIn(
                    Objects.requireNonNull(known.get(name)),
                    format instanceof CsvDialect ? null : own.get(name),
                    selection);
            Optional<?> value = ofPath.get(name);
            if (value != null) {
                Objects.requireNonNull(known.get(name)).reading().notes().forEach(note -> note.addTo(range));
                constants.put(fields.size(), wanted.isOptional() ? value : value.orElseThrow());
            }
            fields.add(Shapes.exact(name, wanted));
        }
        if (isJson && selection.collectsRest().test(table.names())) {
            fields.add(rest());
        }
        this.shape = Shape.Struct.ofArrays(List.copyOf(fields));
        this.hasGuesses = options.typing().detects() && (isJson || format instanceof CsvDialect);
        if (!own.isEmpty() && selection.columns().stream().noneMatch(own::containsKey)) {
            // A reader needs one column to find the rows by.
            Map.Entry<String, Shape> first = own.entrySet().iterator().next();
            Shape text = new Shape.Maybe(Shape.Scalar.of(Primitive.TEXT));
            fields.add(Shapes.exact(first.getKey(), format instanceof CsvDialect ? text : first.getValue()));
        }
        if (format instanceof CsvDialect csv) {
            format = csv.with(csv.notation().without(absent(table, own.keySet(), selection)));
        }
        Scan scan = new Scan(
                range,
                Shape.Struct.ofArrays(fields),
                constants,
                new Scan.Options(List.of(), selection.zone(), true, new Spellings("")));
        this.rows = new TableReader<>(scan, format.open(scan), TableReader.Mode.ALL, TableReader::goodRecord);
    }

    /** Returns the columns of the table whose values are not read from a file. */
    private static Set<String> absent(TableDescription table, Set<String> own, Selection selection) {
        Set<String> read = new HashSet<>(selection.columns());
        return table.names().stream()
                .filter(name -> !own.contains(name) || !read.contains(name))
                .collect(Collectors.toSet());
    }

    /** Refuses a column of a file that the survey has not examined. Its values would be lost. */
    private static void checkColumns(Set<String> own, Set<String> known, InputRange range) throws FormatException {
        for (String name : own) {
            if (!known.contains(name)) {
                throw new FormatException("file " + range.fileName() + " has the column " + PrintableText.quoted(name)
                        + ", which the sampled files of its table lack: set the option sample to all");
            }
        }
    }

    private Shape shapeIn(Column column, @Nullable Shape stored, Selection selection) throws FormatException {
        if (!column.conflict().isEmpty()) {
            throw new FormatException(column.conflict());
        } else if (stored != null && ShapeCodec.areEqual(stored, column.guess())) {
            return stored;
        }
        return Shapes.map(column.guess(), each -> each, struct -> {
            List<String> names =
                    struct.fields().stream().map(Shape.Field::column).toList();
            return isJson && selection.collectsRest().test(names)
                    ? Shape.Struct.ofArrays(Stream.concat(struct.fields().stream(), Stream.of(rest()))
                            .toList())
                    : struct;
        });
    }

    private static Shape.Field rest() {
        return Shapes.exact(DetectedValues.REST, new Shape.Maybe(Shape.Scalar.of(Primitive.JSON)));
    }

    /** Returns the shape of the rows, with the marks of {@link DetectedValues}. */
    public Shape.Struct shape() {
        return shape;
    }

    /** Returns the reader below this one, whose problems have no advice about options. */
    public TableReader<Object> reader() {
        return rows;
    }

    /** Returns whether the file is JSON, whose rows may have members that are no columns. */
    public boolean isJson() {
        return isJson;
    }

    @Override
    public boolean next() throws IOException {
        return rows.next();
    }

    /** Returns why the current row is bad and what helps, or empty if it is good. */
    public Optional<String> problem() {
        if (!rows.isBad()) {
            return Optional.empty();
        }
        RowProblem problem = rows.problem();
        return Optional.of(problem.message()
                + switch (problem.kind()) {
                    case FIELD_COUNT ->
                        " (the options separator, skip_lines, comments and allow_ragged_rows describe other layouts)";
                    case VALUE ->
                        hasGuesses
                                ? " (the option types declares a type, sample=all detects it from all rows, and detect_types=false"
                                        + " keeps the values as they are)"
                                : "";
                    case REPEATED_HEADER, OTHER -> "";
                });
    }

    @Override
    public Object[] record() {
        if (rows.isBad()) {
            throw new BadRecordException(
                    problem().orElseThrow() + (skipsBadRows ? "" : "; to list bad rows instead, set on_error to skip"));
        }
        return (Object[]) rows.record();
    }

    /** Returns the path of a member of the current, good row that the description lacks, if one was collected. */
    public Optional<String> unknownMember() {
        return rows.hasRest() ? unknownMember(shape, record(), "") : Optional.empty();
    }

    /** Does the same for one field of the current row. */
    public Optional<String> unknownMember(int index) {
        Shape.Field field = shape.fields().get(index);
        return rows.hasRest() ? unknownMember(field.shape(), record()[index], field.column()) : Optional.empty();
    }

    private static Optional<String> unknownMember(Shape shape, Object stored, String path) {
        Object value = RowWriter.present(shape, stored);
        Stream<Optional<String>> parts = Stream.empty();
        if (value != null && shape.content() instanceof Shape.ListOf list) {
            parts = ((List<?>) value).stream().map(each -> unknownMember(list.element(), each, path));
        } else if (value != null && shape.content() instanceof Shape.MapOf map) {
            parts = ((Map<?, ?>) value).values().stream().map(each -> unknownMember(map.value(), each, path));
        } else if (value != null && shape.content() instanceof Shape.Struct struct) {
            parts = IntStream.range(0, struct.fields().size()).mapToObj(i -> {
                Shape.Field field = struct.fields().get(i);
                return field.column().equals(DetectedValues.REST)
                        ? ((Optional<?>) struct.get(value, i))
                                .map(rest -> ColumnNames.child(
                                        path,
                                        ((JsonValue) rest)
                                                .members()
                                                .keySet()
                                                .iterator()
                                                .next()))
                        : unknownMember(field.shape(), struct.get(value, i), ColumnNames.child(path, field.column()));
            });
        }
        return parts.flatMap(Optional::stream).findFirst();
    }

    /** Returns the file and the position of the current row, with its line if the row is bad. */
    public String place(InputRange range) {
        return "file " + range.fileName() + ", " + position() + (lineNumber() == 0 ? "" : ", line " + lineNumber());
    }

    /** Returns the current row as it is stored, or an empty string if the format is not text. */
    public String text() {
        return rows.text();
    }

    @Override
    public long offset() {
        return rows.offset();
    }

    @Override
    public String position() {
        return rows.position();
    }

    @Override
    public long lineNumber() {
        return rows.lineNumber();
    }

    @Override
    public long bytesRead() {
        return rows.bytesRead();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
