package dev.jangada.tables.describe;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.describe.TableDescription.Column;
import dev.jangada.tables.describe.TableDescription.Origin;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.TypeNames;
import dev.jangada.tables.model.ValueReading;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the dialect, the columns and the types of a table, from all its directories and from the schemas or the first
 * rows of its files. The result depends only on the files and the options. Owned by one thread.
 *
 * <p>A survey passes over bad rows and damaged files. The task that reads them reports them.
 */
public final class TableSurvey implements ReadFormat.Survey {
    /** One task opens the files, and the job waits for it. Of more files, it takes some from all parts of the list. */
    private static final int MAX_LOCAL_FILES = 1_000;

    /** Each of these costs a few requests. */
    private static final int MAX_REMOTE_FILES = 100;

    private final TableOptions options;
    private final List<ListedFile> all;
    private final List<ListedFile> chosen;
    private final long chosenBytes;
    private final TextSample text;
    private final boolean proposes;

    private final Map<String, Shape> stored = new LinkedHashMap<>();
    private final Map<String, String> firstFiles = new HashMap<>();
    private final Map<String, String> conflicts = new HashMap<>();

    /** The first file with each schema, and with each set of names in a header. */
    private final Map<Utf8, ListedFile> schemas = new LinkedHashMap<>();

    private final Map<Set<String>, String> headers = new LinkedHashMap<>();
    private final JsonHeaders json = new JsonHeaders();
    private final Set<FileFormat> formats = new LinkedHashSet<>();
    private @Nullable FormatException damage;
    private int opened;

    /** Opens the files of a table for code that runs outside the engine. */
    public interface Opener {
        /** Passes a range that covers a file to a visitor. */
        void open(ListedFile file, FileVisitor visitor) throws IOException;
    }

    /** Reads from a file that an {@link Opener} has opened. */
    public interface FileVisitor {
        void read(InputRange file) throws IOException;
    }

    /** Starts the survey of some files. */
    public TableSurvey(TableOptions options, List<ListedFile> files) {
        this(options, files, false);
    }

    /**
     * Starts a survey.
     *
     * @param proposes whether to look for the types that further options and a record class would allow
     */
    public TableSurvey(TableOptions options, List<ListedFile> files, boolean proposes) {
        this.options = options;
        this.proposes = proposes;
        this.all = files;
        List<ListedFile> filled =
                files.stream().filter(file -> file.length() > 0).toList();
        int most = filled.stream().anyMatch(file -> file.name().contains("://")) ? MAX_REMOTE_FILES : MAX_LOCAL_FILES;
        int count = options.typing().sampleBytes() == Long.MAX_VALUE ? filled.size() : Math.min(most, filled.size());
        this.chosen = IntStream.range(0, count)
                .mapToObj(i -> filled.get((int) ((filled.size() - 1L) * i / Math.max(1, count - 1))))
                .toList();
        this.chosenBytes = chosen.stream().mapToLong(ListedFile::length).sum();
        this.text = new TextSample(options, filled.isEmpty() ? files : filled, proposes, count == filled.size());
    }

    /** Reads all files that this survey needs, and returns it. */
    public TableSurvey run(Opener opener) throws IOException {
        for (Optional<ListedFile> file = next(); file.isPresent(); file = next()) {
            opener.open(file.get(), this::read);
        }
        return this;
    }

    /** Returns the description that the engine has stored with a range, or else that of the range's file alone. */
    public static TableDescription descriptionOf(TableOptions options, InputRange range) throws IOException {
        if (!range.survey().isEmpty()) {
            return TableDescription.decode(range.survey());
        }
        List<ListedFile> only = List.of(new ListedFile(range.fileName(), range.fileLength()));
        return new TableSurvey(options, only)
                .run((file, survey) -> survey.read(range))
                .describe();
    }

    @Override
    public Optional<ListedFile> next() {
        return opened < chosen.size() ? Optional.of(chosen.get(opened)) : Optional.empty();
    }

    @Override
    public void read(InputRange file) throws IOException {
        ListedFile listed = chosen.get(opened++);
        long share = (long) Math.ceil((double) options.typing().sampleBytes() * listed.length() / chosenBytes);
        try {
            FileFormat format = options.formatOf(file);
            formats.add(format instanceof CsvDialect ? CsvDialect.DEFAULT : format);
            if (format instanceof CsvDialect dialect) {
                addHeader(text.addCsv(file, dialect, share), file);
            } else if (format instanceof JsonFormat) {
                JsonHeaders.Members members = json.start(listed);
                text.addJson(file, share, members);
                json.finish(listed, members);
            } else {
                Shape.Struct schema = proposes && format instanceof ParquetFormat parquet
                        ? (Shape.Struct) parquet.describeValues(file)
                        : format.describe(file);
                if (schemas.putIfAbsent(ShapeCodec.encode(schema), listed) == null) {
                    addHeader(schema.fields().stream().map(Shape.Field::column).toList(), file);
                    schema.fields().forEach(field -> add(field.column(), field.shape(), "file " + file.fileName()));
                }
            }
        } catch (FormatException e) {
            file.ignore(e);
            damage = damage == null ? e : damage;
        }
    }

    private void addHeader(List<String> names, InputRange file) {
        if (!names.isEmpty()) {
            headers.putIfAbsent(new LinkedHashSet<>(names), file.fileName());
        }
    }

    private void add(String name, Shape shape, String place) {
        Shape known = stored.get(name);
        firstFiles.putIfAbsent(name, place);
        Optional<Shape> both = known == null ? Optional.of(shape) : Shapes.merge(known, shape);
        boolean isRenamed = known != null && !options.allowsMissingColumns() && Shapes.haveOwnFields(known, shape);
        if (both.isPresent() && !isRenamed) {
            stored.put(name, both.get());
        } else {
            conflicts.putIfAbsent(
                    name,
                    "the column " + PrintableText.quoted(name) + " is " + TypeNames.of(Objects.requireNonNull(known))
                            + " in " + firstFiles.get(name) + ", but " + TypeNames.of(shape) + " in " + place
                            + ": read these files as separate tables, and convert one of the columns"
                            + (both.isPresent() ? ", or set the option allow_missing_columns to get all fields" : ""));
        }
    }

    @Override
    public String result() throws FormatException {
        return describe().encode();
    }

    /**
     * Returns the description. Call it once, after all files have been read.
     *
     * @throws FormatException if the files are not one table, or do not have a column that the options name
     */
    public TableDescription describe() throws FormatException {
        int width = headers.keySet().stream()
                .flatMap(Set::stream)
                .collect(Collectors.toSet())
                .size();
        if (width > ColumnNames.MAX_COLUMNS) {
            throw new FormatException("the table has " + width + " columns, and the limit is " + ColumnNames.MAX_COLUMNS
                    + ": read the columns that you need with a record class, or read the files as text");
        }
        if (!proposes) {
            checkColumns(headers);
            checkColumns(json.headers());
        }
        Map<String, Shape> declared = new LinkedHashMap<>();
        Map<String, TextSurvey> directories = directories();
        Set<String> names = new LinkedHashSet<>(stored.keySet());
        names.addAll(text.names());
        names.addAll(directories.keySet());
        ColumnNames known = new ColumnNames(List.copyOf(names));
        for (Map.Entry<String, Shape> each : options.typing().declared().entrySet()) {
            declaredName(each.getKey(), each.getValue(), known).ifPresent(name -> declared.put(name, each.getValue()));
        }
        names.addAll(declared.keySet());
        findOtherCases();
        findRenamedFields();
        text.addShapes(declared, !stored.isEmpty(), this::add);
        List<Column> columns = new ArrayList<>();
        for (String name : names) {
            Shape found = stored.containsKey(name) ? storedShape(name) : directoryShape(name, directories.get(name));
            Shape shape = declared.getOrDefault(name, found);
            columns.add(new Column(
                    name,
                    shape,
                    directories.containsKey(name) ? Origin.DIRECTORY : Origin.STORED,
                    readingOf(name, shape, directories.get(name)),
                    declared.containsKey(name) ? "" : conflicts.getOrDefault(name, "")));
        }
        for (String name : options.paths().fileColumn().stream().toList()) {
            if (names.contains(name)) {
                throw new FormatException("the table has a column '" + name + "' already: choose another file_column");
            }
            columns.add(new Column(
                    name,
                    new Shape.Maybe(Shape.Scalar.of(Primitive.STRING)),
                    Origin.FILE_NAME,
                    ValueReading.PLAIN,
                    ""));
        }
        return new TableDescription(text.layouts(), List.copyOf(columns), schemas.isEmpty() ? text.notes() : List.of());
    }

    /** Other systems take {@code id} in some rows and {@code ID} in others for one column, and we would find two. */
    private void findOtherCases() {
        Map<String, String> known = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<Set<String>> files = new ArrayList<>(headers.keySet());
        files.addAll(json.members());
        for (String name : files.stream().flatMap(Set::stream).distinct().toList()) {
            String other = known.putIfAbsent(name, name);
            if (other != null && files.stream().noneMatch(each -> each.contains(name) && each.contains(other))) {
                String conflict = "some rows have the column " + PrintableText.quoted(other) + ", and others "
                        + PrintableText.quoted(name) + ": give it one name in all rows, or read such files apart";
                conflicts.putIfAbsent(name, conflict);
                conflicts.putIfAbsent(other, conflict);
            }
        }
    }

    private void findRenamedFields() {
        if (!options.allowsMissingColumns()) {
            json.renamedFields()
                    .forEach((name, cause) -> conflicts.putIfAbsent(
                            name,
                            "the column " + PrintableText.quoted(name) + " has " + cause
                                    + ": read these files as separate tables, or set the option allow_missing_columns"
                                    + " to get all fields"));
        }
    }

    private Shape storedShape(String name) {
        Shape shape = Objects.requireNonNull(stored.get(name));
        boolean isEverywhere = formats.size() == 1 && headers.keySet().stream().allMatch(each -> each.contains(name));
        return isEverywhere ? shape : Shapes.optional(shape);
    }

    /** A renamed column, or a file in another dialect, would otherwise give columns that are silently empty. */
    private void checkColumns(Map<Set<String>, String> headers) throws FormatException {
        Map.Entry<Set<String>, String> widest = headers.entrySet().stream()
                .max(Comparator.comparingInt(each -> each.getKey().size()))
                .orElse(null);
        boolean isCsv = formats.contains(CsvDialect.DEFAULT);
        for (Map.Entry<Set<String>, String> file : headers.entrySet()) {
            Set<String> most = Objects.requireNonNull(widest).getKey();
            boolean isUnrelated = Collections.disjoint(most, file.getKey());
            if (!most.containsAll(file.getKey()) && (!options.allowsMissingColumns() || (isCsv && isUnrelated))) {
                throw new FormatException(
                        "file " + file.getValue() + " has the columns " + differing(file.getKey(), most)
                                + ", but " + widest.getValue() + " has " + differing(most, file.getKey())
                                + ": read them as separate tables"
                                + (isCsv && isUnrelated
                                        ? ", each with its own separator and header"
                                        : ", or set the option allow_missing_columns to get all columns"));
            }
        }
    }

    /** Lists the columns of a header. If they are too many, it lists those that another header lacks first. */
    private static String differing(Set<String> header, Set<String> other) {
        return ColumnNames.list(header.stream()
                .sorted(Comparator.comparing(name -> header.size() > ColumnNames.MAX_SHOWN && other.contains(name)))
                .toList());
    }

    private Optional<String> declaredName(String name, Shape shape, ColumnNames names) throws FormatException {
        List<Integer> matches = names.matches(name);
        if (matches.size() == 1) {
            return Optional.of(names.get(matches.get(0)));
        } else if (matches.isEmpty() && (headers.isEmpty() || formats.contains(JsonFormat.INSTANCE))) {
            return Optional.of(name); // A member may be rare.
        } else if (matches.isEmpty() && shape.isOptional() && options.allowsMissingColumns()) {
            return Optional.of(name);
        }
        throw new FormatException("the table has " + (matches.isEmpty() ? "no column " : "several columns that match ")
                + PrintableText.quoted(name) + "; its columns are " + names
                + ": correct the name in types");
    }

    /** Returns the values of the {@code key=value} directories of all files, by their keys. */
    public Map<String, TextSurvey> directories() {
        Map<String, TextSurvey> directories = new LinkedHashMap<>();
        for (ListedFile file : options.paths().hasPartitions() ? all : List.<ListedFile>of()) {
            PartitionPath.parse(file.name()).forEach((key, value) -> {
                TextSurvey values = directories.computeIfAbsent(
                        key, absent -> new TextSurvey(TextSurvey.Source.DIRECTORY, proposes, List.of()));
                value.map(Utf8::toString).ifPresent(values::add);
            });
            PartitionPath.recordedTypes(file.name())
                    .forEach((key, type) ->
                            Objects.requireNonNull(directories.get(key)).addRecorded(type));
        }
        return directories;
    }

    private ValueReading readingOf(String name, Shape shape, @Nullable TextSurvey directories) {
        boolean losesZeros = directories != null
                && directories.hasPaddedDigit()
                && shape.content().equals(Shape.Scalar.of(Primitive.LONG));
        return losesZeros ? text.reading(name).noting(InputNote.Kind.LEADING_ZEROS, name, "") : text.reading(name);
    }

    private Shape directoryShape(String name, @Nullable TextSurvey values) {
        return new Shape.Maybe(
                values == null ? Shape.Scalar.of(Primitive.STRING) : values.shape(false, name, new ArrayList<>()));
    }

    /** Returns the formats of the files that were examined. CSV is {@link CsvDialect#DEFAULT}. */
    public Set<FileFormat> formats() {
        return formats;
    }

    /** Returns the first file with each schema, for formats that store one. */
    public List<ListedFile> filesWithSchemas() {
        return List.copyOf(schemas.values());
    }

    /** Returns whether some examined files lack columns that others have. */
    public boolean hasDifferentColumns() {
        return headers.size() > 1;
    }

    /** Returns whether a column has no declared type, and nothing but missing values in all rows of its CSV files. */
    public boolean hasNoValue(Column column) {
        TextSurvey values = text.csvColumns().all().get(column.name());
        return values != null
                && values.count(false) == 0
                && column.origin() == Origin.STORED
                && text.isComplete()
                && damage == null
                && formats.equals(Set.of(CsvDialect.DEFAULT))
                && options.typing().detects()
                && options.typing().declared().keySet().stream()
                        .map(ColumnNames::normalize)
                        .noneMatch(ColumnNames.normalize(column.name())::equals);
    }

    /** Returns the number of files that were examined. */
    public int files() {
        return opened;
    }

    /** Returns what was found in the rows of CSV and JSON files. */
    public TextSample text() {
        return text;
    }

    /** Throws the first problem that has kept a file out of the survey, if there is one. */
    public void checkFiles() throws FormatException {
        if (damage != null) {
            throw damage;
        }
    }
}
