package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.type.Type;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSniffer;
import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.LayoutSurvey;
import dev.jangada.tables.describe.RecordReadings;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.ColumnSurvey;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.GoodRowSearch;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Spellings;
import dev.jangada.tables.model.TableReader;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link TableFormat}, and the reading of files with them.
 *
 * @param table the options that all languages have
 * @param shape the record class
 * @param options the options that the readers apply
 * @param rejects the name of the output for bad rows
 * @param files selects the files by their paths
 */
record TableSource(
        TableOptions table,
        Shape.Struct shape,
        Scan.Options options,
        Optional<String> rejects,
        Optional<Pattern> files) {

    static TableSource of(FileFormat format, Class<?> record) {
        return of(format, RecordShapes.of(record));
    }

    static TableSource of(FileFormat format, Shape.Struct shape) {
        TableOptions table = TableOptions.DEFAULT
                .from(RowScanner.isRows(shape) ? Caller.JAVA : Caller.RECORD)
                .withFormat(Optional.of(format).filter(each -> !(each instanceof DetectedFormat)));
        return new TableSource(table, shape, Scan.Options.DEFAULT, Optional.empty(), Optional.empty());
    }

    /** Returns what reads the rows of a file. */
    FileFormat format() {
        return table.reader();
    }

    TableSource with(Shape.Struct other, Optional<String> otherRejects) {
        return new TableSource(table, other, options, otherRejects, files);
    }

    TableSource with(TableOptions other) {
        return new TableSource(other, shape, options, rejects, files);
    }

    TableSource with(Scan.Options other) {
        return new TableSource(table, shape, other, rejects, files);
    }

    /** Returns the files that match the pattern and whose directories satisfy the filters. */
    List<ListedFile> select(List<ListedFile> all) throws FormatException {
        List<ListedFile> matching = all.stream()
                .filter(file ->
                        files.isEmpty() || files.get().matcher(file.name()).find())
                .toList();
        if (matching.isEmpty() && files.isPresent()) {
            throw new FormatException("no input file matches the pattern " + files.get()
                    + ", which selects the files of " + shape.typeName() + ": check the input path");
        }
        List<ListedFile> selected = new ArrayList<>();
        for (ListedFile file :
                matching.stream().filter(FilePruner.of(matching, conditions())).toList()) {
            Map<Integer, Object> constants = PartitionPath.constants(file.name(), shape, options.zone());
            if (options.filters().stream().allMatch(filter -> mayAccept(filter, constants.get(filter.field())))) {
                format().checkLength(file);
                selected.add(file);
            }
        }
        // A directory above the input may exclude all files by accident. Reading one of them reveals that.
        return selected.isEmpty()
                ? matching.stream().filter(file -> file.length() > 0).limit(1).toList()
                : selected;
    }

    /** The constants of an enum have another order than their names. */
    private List<FilePruner.Condition> conditions() {
        List<FilePruner.Condition> conditions = new ArrayList<>();
        for (ColumnFilter filter : options.filters()) {
            Shape.Field field = shape.fields().get(filter.field());
            if (field.shape().content() instanceof Shape.Scalar type
                    && type.constants().isEmpty()) {
                texts(Shape.Scalar.of(type.kind()), filter)
                        .ifPresent(texts -> conditions.add(new FilePruner.Condition(
                                field.column(), Optional.of(type.kind()), filter.relation(), texts)));
            }
        }
        return conditions;
    }

    private static Optional<List<String>> texts(Shape.Scalar type, ColumnFilter filter) {
        try {
            return Optional.of(filter.constants().stream()
                    .map(each -> TextValues.format(type, each))
                    .toList());
        } catch (IllegalArgumentException notText) {
            return Optional.empty(); // The readers still apply the filter.
        }
    }

    private static boolean mayAccept(ColumnFilter filter, @Nullable Object directoryValue) {
        return directoryValue == null || filter.accepts(directoryValue);
    }

    ReadFormat.Survey survey(List<ListedFile> selected, boolean allowsMissing) {
        if (RowScanner.isRows(shape)) {
            return new TableSurvey(table, selected);
        }
        Scan.Options all = new Scan.Options(List.of(), options.zone(), true, options.spellings());
        LayoutSurvey layouts = new LayoutSurvey(table, selected, wanted());
        RecordReadings readings = new RecordReadings(table, shape, selected);
        RecordSurvey.Examiner examiner = file -> {
            if (!(table.formatOf(file) instanceof CsvDialect csv)) {
                return table.formatOf(file);
            }
            CsvDialect dialect = named(layouts.add(file, csv));
            readings.add(file, dialect);
            return dialect;
        };
        ColumnSurvey columns = new ColumnSurvey(
                selected,
                allowsMissing,
                (file, noting) -> with(all)
                        .open(examiner.examine(file), file, noting, TableReader.Mode.ALL, row -> row.offset()));
        return new RecordSurvey(layouts, readings, columns, examiner);
    }

    private Set<String> wanted() {
        return shape.fields().stream()
                .map(field -> ColumnNames.normalize(field.column()))
                .collect(Collectors.toSet());
    }

    /** The columns of a file that turns out to have no header are the components, if there are as many of both. */
    private CsvDialect named(CsvDialect dialect) {
        List<String> names = shape.fields().stream().map(Shape.Field::column).toList();
        boolean isPositional = dialect.has(CsvDialect.Trait.NO_HEADER)
                && dialect.columns().size() == names.size()
                && Collections.disjoint(dialect.columns(), names);
        return isPositional ? dialect.withColumns(names) : dialect;
    }

    <T> ReadFormat.Reader<T> open(InputRange range, TableReader.Mode mode, Function<TableReader<T>, T> result)
            throws IOException {
        String notes = range.survey();
        if (notes.isEmpty()) { // A format that wraps this one may not have passed the survey on.
            ReadFormat.Survey own =
                    survey(List.of(new ListedFile(range.fileName(), Math.max(1, range.fileLength()))), true);
            own.read(range);
            notes = own.result();
        }
        return open(range, notes, mode, result);
    }

    private <T> TableReader<T> open(
            InputRange range, String notes, TableReader.Mode mode, Function<TableReader<T>, T> result)
            throws IOException {
        if (RowScanner.isRows(shape)) {
            return RowScanner.open(
                    table, TableDescription.decode(notes), new Scan(range, shape, Map.of(), options), mode, result);
        }
        FileFormat format = table.formatOf(range);
        if (format instanceof CsvDialect csv) {
            CsvSniffer.Known known = new CsvSniffer.Known(csv, table.given(), wanted());
            CsvDialect dialect = named(RecordSurvey.layoutsIn(notes).dialectOf(range, known));
            format = RecordReadings.complete(dialect, RecordSurvey.readingsIn(notes));
        }
        return open(format, range, new Spellings(RecordSurvey.columnsIn(notes)), mode, result);
    }

    private <T> TableReader<T> open(
            FileFormat format,
            InputRange range,
            Spellings spellings,
            TableReader.Mode mode,
            Function<TableReader<T>, T> result)
            throws IOException {
        Scan.Options given =
                new Scan.Options(options.filters(), options.zone(), options.allowsMissingColumns(), spellings);
        Scan scan = new Scan(range, shape, PartitionPath.constants(range.fileName(), shape, options.zone()), given);
        return new TableReader<>(scan, format.open(scan), mode, result);
    }

    /** Returns the format that reads the rows that this source leaves out. */
    ReadFormat<RejectedRow> badRows() {
        return new ReadFormat<>() {
            @Override
            public String id() {
                return "bad-rows(" + format().id() + ")";
            }

            @Override
            public Type<RejectedRow> type() {
                return Type.record(RejectedRow.class);
            }

            @Override
            public Splitting splitting() {
                return Splitting.BYTES;
            }

            @Override
            public boolean canSplit(InputRange file) throws IOException {
                return format().canSplit(file);
            }

            @Override
            public List<ListedFile> select(List<ListedFile> all) throws FormatException {
                return TableSource.this.select(all);
            }

            @Override
            public Optional<Survey> survey(List<ListedFile> selected) {
                TableSource unfiltered = with(options.withFilters(List.of()));
                return Optional.of(new GoodRowSearch(
                        TableSource.this.survey(selected, true),
                        selected,
                        (file, notes) -> unfiltered.open(file, notes, TableReader.Mode.ALL, TableReader::offset)));
            }

            @Override
            public boolean readsSequentially(String fileName) {
                return format().readsSequentially(fileName);
            }

            @Override
            public Reader<RejectedRow> open(InputRange range) throws IOException {
                return TableSource.this.open(
                        range,
                        TableReader.Mode.BAD,
                        row -> new RejectedRow(
                                range.fileName(),
                                row.offset(),
                                new String(row.problem().message().getBytes(UTF_8), UTF_8),
                                row.text()));
            }
        };
    }
}
