package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.describe.TextSample;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetExcerpt;
import dev.jangada.tables.parquet.ParquetFormat;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns the description that all languages share into a {@link Table}. Used once, by one thread. */
public final class TablePlanner {
    /** These footers are for estimates, and are spread evenly up to the last. */
    private static final int SAMPLED_FOOTERS = 8;

    private final Duck duck;
    private final StagePlanning planning;
    private final String name;
    private final String input;
    private final SortedMap<String, String> given;
    private final TableOptions options;
    private final List<ListedFile> files;
    private final List<Path> footers = new ArrayList<>();
    private final List<String> emptyColumns = new ArrayList<>();
    private Size sampled = Size.ZERO;

    /** Prepares the survey of an input, with the user's options for it. */
    public TablePlanner(Duck duck, StagePlanning planning, String name, String input, SortedMap<String, String> given)
            throws Exception {
        this.duck = duck;
        this.planning = planning;
        this.name = name;
        this.input = input;
        this.given = given;
        this.options = TableOptions.parse(given).from(Caller.SQL);
        this.files = planning.files(input);
    }

    /**
     * Surveys the files and returns the table.
     *
     * @param isCopied whether the query only copies a column
     * @param writesText whether its result is a file of text
     */
    public Table run(Predicate<String> isCopied, boolean writesText) throws Exception {
        TableSurvey survey = new TableSurvey(options, files);
        survey.text().copyAsText(isCopied.and(_ -> writesText));
        Map<ListedFile, Integer> indexes = new HashMap<>();
        for (ListedFile file : files) {
            options.reader().checkLength(file);
            indexes.put(file, indexes.size());
        }
        for (Optional<ListedFile> next = survey.next(); next.isPresent(); next = survey.next()) {
            open(Objects.requireNonNull(indexes.get(next.get())), survey::read);
        }
        TableDescription description = survey.describe();
        List<TableDescription.Column> all = description.columns();
        if (all.stream().noneMatch(column -> column.origin() == TableDescription.Origin.STORED)) {
            throw withoutColumns(survey);
        }
        List<TableDescription.Column> ofPaths = all.stream()
                .filter(column -> column.origin() != TableDescription.Origin.STORED)
                .toList();
        boolean isParquet = survey.formats().equals(Set.of(ParquetFormat.INSTANCE))
                && all.stream().noneMatch(column -> ConvertedSplit.hasDuration(column.shape()))
                && ofPaths.stream()
                        .map(TableDescription.Column::name)
                        .toList()
                        .containsAll(options.typing().declared().keySet());
        List<Column> stored;
        if (isParquet) {
            survey.checkFiles();
            Map<String, Shape> shapes = new HashMap<>();
            all.forEach(column -> shapes.put(column.name(), column.shape()));
            stored = parquetColumns(
                            survey.filesWithSchemas().stream().map(indexes::get).toList())
                    .stream()
                    .map(column -> withZone(column, shapes.get(column.name())))
                    .toList();
            // The files of an external table need not have its columns in its order.
            stored = files.stream().allMatch(FilePruner::isOfExternalTable) && ofPaths.isEmpty()
                    ? columnsOf(all)
                    : stored;
        } else {
            stored = columnsOf(all);
            IntStream.range(0, all.size())
                    .filter(i -> survey.hasNoValue(all.get(i)))
                    .mapToObj(stored::get)
                    .forEach(column -> emptyColumns.add(column.name()));
            sampled = new Size(survey.text().rows(), survey.text().bytes());
        }
        return new Table(
                name,
                isParquet ? Table.Kind.PARQUET : Table.Kind.CONVERTED,
                stored,
                columnsOf(ofPaths),
                size(stored, isParquet),
                files.size(),
                given,
                description.encode(),
                isParquet ? Table.Texts.NONE : texts(survey, all, isCopied));
    }

    private Table.Texts texts(TableSurvey survey, List<TableDescription.Column> all, Predicate<String> isCopied) {
        return new Table.Texts(
                all.stream()
                        .filter(column -> !column.reading().doubt().isEmpty())
                        .map(TableDescription.Column::name)
                        .filter(isCopied)
                        .toList(),
                survey.text().keptTexts());
    }

    private Size size(List<Column> stored, boolean isParquet) {
        long bytes = files.stream().mapToLong(ListedFile::length).sum();
        long rows = sampled.bytes() == 0
                ? bytes / Column.width(stored)
                : (long) ((double) sampled.rows() * bytes / sampled.bytes());
        return new Size(Math.max(rows, isParquet ? 0 : sampled.rows()), bytes);
    }

    /** Returns why a table has no columns, unless a file is damaged. */
    private FormatException withoutColumns(TableSurvey survey) throws FormatException {
        survey.checkFiles();
        for (TextSample.BadRow row : survey.text().firstBadRow().stream().toList()) {
            return new FormatException("the table " + name + " has no good row; in file " + row.file() + ", "
                    + row.problem().message() + ": set the option format, or correct the file");
        }
        return new FormatException("the table " + name + " has no columns: check its path, name its columns with"
                + " the option types, or write it as Parquet if it is a result that may be empty");
    }

    /** DuckDB takes Parquet's INT96 for a local time. Our readers take it for an instant, as Spark writes it. */
    private static Column withZone(Column column, @Nullable Shape described) {
        return described == null ? column : new Column(column.name(), withZone(column.type(), described));
    }

    private static SqlType withZone(SqlType type, Shape described) {
        Shape shape = described.content();
        if (shape instanceof Shape.Scalar scalar) {
            return scalar.kind() == Primitive.INSTANT && type.equals(SqlType.TIMESTAMP) ? SqlType.INSTANT : type;
        } else if (shape instanceof Shape.ListOf list && type.is(TypeKind.LIST)) {
            return type.withElement(withZone(type.element().orElseThrow(), list.element()));
        } else if (shape instanceof Shape.MapOf map && type.is(TypeKind.MAP)) {
            return type.withElement(withZone(type.element().orElseThrow(), map.value()));
        } else if (shape instanceof Shape.Struct struct && !type.fields().isEmpty()) {
            Map<String, SqlType> fields = type.fields();
            for (Shape.Field field : struct.fields()) {
                fields.computeIfPresent(field.column(), (name, own) -> withZone(own, field.shape()));
            }
            List<Column> columns = new ArrayList<>();
            fields.forEach((name, own) -> columns.add(new Column(name, own)));
            return fields.equals(type.fields()) ? type : SqlType.ofRow(columns);
        }
        return type;
    }

    private void open(int file, StageContext.Visitor<InputRange> visitor) throws Exception {
        planning.open(input, file, new TableSplitting(options, new BitSet()), visitor);
    }

    /** Returns the columns as DuckDB sees them in the files that tasks convert. */
    private List<Column> columnsOf(List<TableDescription.Column> columns) throws IOException {
        if (columns.isEmpty()) {
            return List.of();
        }
        Path file = duck.newFile();
        List<Shape.Field> fields = columns.stream()
                .map(column -> Shape.Field.of(column.name(), ConvertedSplit.storable(column.shape())))
                .toList();
        try (OutputStream out = Files.newOutputStream(file)) {
            new ParquetRowWriter(out, Shape.Struct.ofArrays(fields), BlockCodec.NONE, Map.of()).close();
        }
        return duck.describe("FROM " + Table.reader(List.of(file), ""));
    }

    /** DuckDB has more types than our readers, so it names those of Parquet files itself. */
    private List<Column> parquetColumns(List<Integer> withSchemas) throws Exception {
        Set<Integer> chosen = new TreeSet<>(withSchemas);
        int count = Math.min(files.size(), SAMPLED_FOOTERS);
        IntStream.range(0, count).forEach(i -> chosen.add((int) ((files.size() - 1L) * i / Math.max(1, count - 1))));
        for (int index : chosen) {
            open(index, file -> {
                ParquetExcerpt excerpt = new ParquetExcerpt(file);
                footers.add(duck.newFile(file.fileName()));
                excerpt.writeFooter(footers.getLast());
                sampled = sampled.plus(new Size(excerpt.rows(), file.fileLength()));
            });
        }
        return duck.describe("FROM " + Table.reader(footers, ", union_by_name = true"));
    }

    /**
     * Estimates the distinct values of integer columns from the sampled footers. They guide only the order of joins.
     * The number is 0 only for a column that is known to have no value, and therefore has no type of its own.
     */
    public Map<String, Long> distinctValues(Table table) throws IOException {
        Map<String, Long> distinct = new TreeMap<>();
        if (!footers.isEmpty()) {
            duck.rows("SELECT path_in_schema, least(" + table.size().rows()
                            + ", 1 + max(TRY_CAST(stats_max_value AS HUGEINT)) - min(TRY_CAST(stats_min_value"
                            + " AS HUGEINT)))"
                            + " FROM parquet_metadata([" + list(footers, file -> literal(file))
                            + "]) WHERE type LIKE 'INT%' GROUP BY ALL")
                    .forEach(row -> distinct.put(row.get(0), Math.max(1, Long.parseLong(row.get(1)))));
        }
        distinct.keySet()
                .retainAll(table.stored().stream()
                        .filter(column -> column.type().kind().isInteger())
                        .map(Column::name)
                        .toList());
        emptyColumns.forEach(column -> distinct.put(column, 0L));
        return distinct;
    }
}
