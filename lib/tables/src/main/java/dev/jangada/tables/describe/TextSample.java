package dev.jangada.tables.describe;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvLayouts;
import dev.jangada.tables.csv.CsvSample;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ValueReading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The part of a {@link TableSurvey} that examines the rows of CSV and JSON files. Owned by one thread. */
public final class TextSample {
    /** A file has at least this much in the sample, so that a small file beside a large one counts. */
    private static final long MIN_SHARE_BYTES = 2 << 10;

    /** Each file adds at least one row. If rows are huge, files beyond this multiple of the sample add none. */
    private static final int MAX_EXCESS = 4;

    /** Bad rows at the start of a table do not use up a small sample, unless they are longer than this. */
    private static final long MAX_BAD_START_BYTES = 1 << 20;

    private final TableOptions options;
    private final WrittenTypes written;
    private final boolean proposes;
    private final LayoutSurvey layouts;
    private final CsvColumns fields;
    private final Map<String, ValueReading> readings = new HashMap<>();
    private final ValueSurvey objects;
    private final List<String> keptTexts = new ArrayList<>();
    private Predicate<String> isCopiedAsText = name -> false;
    private Set<String> declaredColumns = Set.of();
    private boolean isComplete;
    private long rows;
    private long bytes;
    private long badRows;
    private @Nullable BadRow firstBadRow;
    private @Nullable BadRow firstRepeatedHeader;

    /** A row that was left out of the sample. */
    public record BadRow(String file, long offset, RowProblem problem) {}

    /** Receives the shape of a column, and the kind of file that has it. */
    interface ColumnSink {
        void add(String name, Shape shape, String place);
    }

    TextSample(TableOptions options, List<ListedFile> files, boolean proposes, boolean hasAllFiles) {
        this.written = new WrittenTypes(files);
        this.layouts = new LayoutSurvey(options, files, Set.of());
        this.options = options;
        this.proposes = proposes;
        this.fields = new CsvColumns(options, proposes, files.size() > 1);
        this.objects = new ValueSurvey(proposes);
        this.isComplete = hasAllFiles;
    }

    /**
     * Names the columns that SQL only copies to a file of text. Its types would change the spelling of their times, and
     * drop their offsets. Call it before the table is described.
     */
    public void copyAsText(Predicate<String> columns) {
        isCopiedAsText = columns;
    }

    /** Returns those of these columns that are text for that reason. */
    public List<String> keptTexts() {
        return List.copyOf(keptTexts);
    }

    /** Examines the first bytes of a file, and returns the names of its columns. */
    List<String> addCsv(InputRange file, CsvDialect implied, long share) throws IOException {
        CsvDialect dialect = layouts.add(file, implied);
        CsvSample sample = new CsvSample(dialect, file);
        List<String> names = sample.columns();
        fields.startFile(dialect, sample);
        long before = bytes;
        for (boolean isFirst = true; sample.next() && hasRoom(isFirst, sample.offset(), share); isFirst = false) {
            bytes = before + sample.offset();
            if (sample.problem().isPresent()) {
                reject(new BadRow(
                        file.fileName(), sample.offset(), sample.problem().get()));
                continue;
            }
            rows++;
            fields.add(sample);
        }
        return names;
    }

    private boolean hasRoom(boolean isFirstRow, long offset, long share) {
        if (rows == 0 && offset < MAX_BAD_START_BYTES) {
            return true;
        }
        boolean hasRoom = isFirstRow
                ? bytes / MAX_EXCESS < options.typing().sampleBytes()
                : offset
                        < Math.max(
                                share,
                                Math.min(MIN_SHARE_BYTES, options.typing().sampleBytes()));
        isComplete &= hasRoom;
        return hasRoom;
    }

    /** Examines the first bytes of a file. */
    void addJson(InputRange file, long share, JsonHeaders.Members members) throws IOException {
        if (!options.typing().detects()) {
            return;
        }
        long before = bytes;
        try (ReadFormat.Reader<Utf8> reader = JsonFormat.rows(file)) {
            for (boolean isFirst = true; reader.next() && hasRoom(isFirst, reader.offset(), share); ) {
                Utf8 row = reader.record();
                bytes = before + reader.bytesRead();
                if (!JsonFormat.isBlank(row)) {
                    isFirst = false;
                    // The first pass keeps the start of a malformed row out of the survey.
                    Optional<String> problem = JsonFormat.parse(row, members::read);
                    if (problem.isPresent()) {
                        reject(new BadRow(file.fileName(), reader.offset(), RowProblem.of(problem.get())));
                    } else if (JsonFormat.parse(row, objects::add).isEmpty()) {
                        members.accept();
                        rows++;
                    }
                }
            }
        }
    }

    private void reject(BadRow row) {
        if (row.problem().kind() == RowProblem.Kind.REPEATED_HEADER) {
            firstRepeatedHeader = firstRepeatedHeader == null ? row : firstRepeatedHeader;
        } else if (badRows++ == 0) {
            firstBadRow = row;
        }
    }

    /** Returns the names of the columns, in the order in which they were found. */
    Set<String> names() {
        Set<String> names = new LinkedHashSet<>(fields.all().keySet());
        names.addAll(objects.names());
        names.addAll(laterMembers());
        return names;
    }

    /** Returns the members of JSON rows that the writer has recorded, and that the sample lacks. */
    private List<String> laterMembers() {
        boolean mayLackSome = !proposes
                && options.typing().detects()
                && fields.all().isEmpty()
                && (objects.names().isEmpty() ? rows == 0 : !isComplete);
        return mayLackSome
                ? written.columns().stream()
                        .filter(name -> !objects.names().contains(name))
                        .toList()
                : List.of();
    }

    /**
     * Passes on the shape of each column, and chooses its reading. Call it once.
     *
     * @param hasStoredTypes whether the table also has files with a schema
     */
    void addShapes(Map<String, Shape> declared, boolean hasStoredTypes, ColumnSink sink) {
        declaredColumns = declared.keySet();
        Predicate<String> mayKeep =
                isCopiedAsText.and(name -> !hasStoredTypes && !declared.containsKey(name) && !written.has(name));
        for (String name : fields.all().keySet()) {
            Shape shape = csvShape(name, declared.get(name));
            if (shape.content() instanceof Shape.Scalar type
                    && type.kind() == Primitive.INSTANT
                    && objects.names().isEmpty()
                    && mayKeep.test(name)) {
                keptTexts.add(name);
                shape = new Shape.Maybe(Shape.Scalar.of(Primitive.STRING).withForm(DetectedValues.WITH_OFFSET));
            }
            sink.add(name, shape, "the CSV files");
        }
        if (proposes) {
            return;
        }
        Caller caller = options.typing().caller();
        // Only SQL cannot parse a string when it needs to, and only the files of another format say what it means.
        boolean keepsStrings =
                caller != Caller.SQL && !hasStoredTypes && fields.all().isEmpty();
        Map<String, Shape> members = new LinkedHashMap<>();
        objects.fields("", new ArrayList<>())
                .forEach(field -> members.put(field.column(), Shapes.asGuess(field.shape())));
        laterMembers().forEach(name -> members.put(name, new Shape.Maybe(Shape.Scalar.of(Primitive.JSON))));
        members.forEach((name, guess) -> {
            Shape shape = written.has(name) || !keepsStrings ? written.apply(name, guess) : Shapes.withoutTimes(guess);
            if (Shapes.hasTimes(shape) && fields.all().isEmpty() && mayKeep.test(name)) {
                keptTexts.add(name);
                shape = Shapes.withoutTimes(shape);
            }
            if (caller == Caller.SQL && !declared.containsKey(name) && objects.hasNumbersAndStrings(name)) {
                String cause = "it has numbers, but also strings, with which it would sort as text";
                List<String> numbers = List.of("numbers with " + caller.type(name, "double"));
                readings.put(name, ValueReading.PLAIN.withDoubt(caller.doubt(name, cause, numbers, "json")));
            }
            sink.add(name, shape, "the JSON files");
        });
    }

    private Shape csvShape(String name, @Nullable Shape declared) {
        Shape text = new Shape.Maybe(Shape.Scalar.of(Primitive.STRING));
        if (declared != null && declared.content() instanceof Shape.Scalar type) {
            readings.put(
                    name,
                    fields.choose(List.of(name), Optional.of(type), isComplete).reading());
            return text;
        } else if (!options.typing().detects()) {
            return text;
        }
        CsvColumns.Choice choice = fields.choose(List.of(name), Optional.empty(), isComplete);
        Shape.Scalar type = choice.type();
        boolean hasValues = Objects.requireNonNull(fields.all().get(name)).count(isComplete) > 0;
        if (type.form().isEmpty() && (hasValues || !isComplete)) {
            type = type.withForm(hasValues ? DetectedValues.DETECTED : DetectedValues.UNSEEN);
        }
        Shape shape = written.apply(name, new Shape.Maybe(type));
        if (written.has(name) && !shape.content().equals(type)) {
            readings.put(name, ValueReading.of(ValueReading.Style.WRITTEN, ""));
        } else if (!written.isText(name)) {
            readings.put(name, choice.reading());
        }
        return shape;
    }

    /** Returns the reading of a column, after {@link #addShapes}. */
    ValueReading reading(String name) {
        return readings.getOrDefault(name, ValueReading.PLAIN);
    }

    /** Returns what the summary of a job says about the table as a whole. */
    List<InputNote> notes() {
        boolean lacksTypes = rows == 0
                && isComplete
                && options.typing().detects()
                && fields.all().keySet().stream()
                        .anyMatch(name -> !written.has(name) && !declaredColumns.contains(name));
        return lacksTypes ? List.of(new InputNote(InputNote.Kind.NO_ROWS, "", "")) : List.of();
    }

    /** Returns what is known about the dialects of the CSV files. */
    public CsvLayouts layouts() {
        return layouts.result();
    }

    /** Returns the values of the CSV columns. */
    public CsvColumns csvColumns() {
        return fields;
    }

    /** Returns a field for each member of the JSON rows, and describes guesses in {@code notes}. Call it once. */
    public List<Shape.Field> jsonFields(List<String> notes) {
        return objects.fields("", notes);
    }

    /** Returns whether all rows were examined. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns the number of good rows. */
    public long rows() {
        return rows;
    }

    /** Returns about how many bytes the examined rows have, after decompression. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of bad rows, without repeated headers. */
    public long badRows() {
        return badRows;
    }

    public Optional<BadRow> firstBadRow() {
        return Optional.ofNullable(firstBadRow);
    }

    public Optional<BadRow> firstRepeatedHeader() {
        return Optional.ofNullable(firstRepeatedHeader);
    }
}
