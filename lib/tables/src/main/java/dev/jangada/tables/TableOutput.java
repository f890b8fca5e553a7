package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.common.type.WritesRows;
import dev.jangada.tables.avro.AvroRowWriter;
import dev.jangada.tables.csv.CsvRowWriter;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as a table. Get one from {@link Csv#output()}, {@link Json#output}, {@link Parquet#output} or
 * {@link Avro#output}, and pass it to {@code DataSet.write}:
 *
 * <pre>{@code
 * visits.write(Parquet.output().partitionedBy("country", "day"));
 * }</pre>
 *
 * <p>Each component of a record, or each column of a {@link Row}, is a column. A data set of single values has one
 * column, named {@code value}. Null is a missing value. If the compiler has erased the class of the records, the
 * columns are found while the job runs, and an output without records has no file. A value that the format cannot store
 * exactly fails the job. An output is immutable and thread-safe.
 */
@WritesRows(RowType.class)
public final class TableOutput implements WriteFormat<Object> {

    private final Kind kind;
    private final CsvRowWriter.Style style;
    private final Optional<Codec> codec;
    private final Partitioning partitions;
    private final Map<String, Shape.Scalar> decimals;

    /** It has the conversions of the job in which this output was created. */
    private final RecordShapes shapes;

    /** The columns of all {@link Row}s of the output, which the planner provides. */
    private final @Nullable OutputRows columns;

    enum Kind {
        CSV,
        JSON_LINES,
        PARQUET,
        AVRO
    }

    private TableOutput(
            Kind kind,
            CsvRowWriter.Style style,
            Optional<Codec> codec,
            Partitioning partitions,
            Map<String, Shape.Scalar> decimals,
            @Nullable OutputRows columns,
            RecordShapes shapes) {
        this.shapes = shapes;
        this.columns = columns;
        this.kind = kind;
        this.style = style;
        this.codec = codec;
        this.partitions = partitions;
        this.decimals = decimals;
    }

    static TableOutput of(Kind kind, char separator) {
        return new TableOutput(
                kind,
                new CsvRowWriter.Style(separator, false),
                Optional.empty(),
                Partitioning.NONE,
                Map.of(),
                null,
                new RecordShapes(EngineAccess.describer()));
    }

    /**
     * Writes the records into directories such as {@code country=BR/day=2026-01-31}, and leaves these columns out of
     * the files. This adds a shuffle, after which one task writes each directory as one file. A job can write at most
     * 200,000.
     *
     * @param components the names of components that hold single values, the outermost directory first
     * @return the changed output
     */
    public TableOutput partitionedBy(String... components) {
        return with(new Partitioning(List.of(components), partitions.replaced()));
    }

    /**
     * Adds or replaces only the partitions that get rows, and leaves the rest of the table as it is. The job replaces
     * all of them or none. It is refused if its columns do not fit those of the partitions that stay.
     *
     * <p>If partitions are named, the job replaces exactly those: a row of another one fails it, and one without rows
     * is removed. A name may have only the outer levels, and then stands for all partitions below it.
     *
     * @param directories none, or directories such as {@code day=2026-03-03} or {@code country=BR/day=2026-03-03}
     * @return the changed output, which must also be {@linkplain #partitionedBy partitioned}
     */
    public TableOutput replacePartitions(String... directories) {
        return with(new Partitioning(partitions.components(), Optional.of(List.of(directories))));
    }

    private TableOutput with(Partitioning other) {
        return new TableOutput(kind, style, codec, other, decimals, columns, shapes);
    }

    @Override
    public Optional<List<String>> replacedDirectories(Type<Object> type) {
        return partitions.replaced(type instanceof DynamicType ? null : shapes.ofRows(type));
    }

    /**
     * Declares the size of the decimals in a column of Parquet or Avro, as {@link Decimal} does. Use it for pairs,
     * single values and rows.
     *
     * @param column the name of the column in the files
     * @param precision the total number of digits, from 1 to 500
     * @param scale the number of digits after the point, from 0 to the precision
     * @return the changed output
     */
    public TableOutput decimal(String column, int precision, int scale) {
        Map<String, Shape.Scalar> all = new TreeMap<>(decimals);
        all.put(column, RecordShapes.decimal("column " + column, precision, scale));
        return new TableOutput(kind, style, codec, partitions, all, columns, shapes);
    }

    /**
     * Writes CSV for a person who opens it in a spreadsheet. A field that would be a formula, such as {@code =1+1},
     * gets an apostrophe before it, and each file starts with a byte order mark. A program that reads such a file sees
     * the apostrophes.
     *
     * @return the changed output
     * @throws JobDefinitionException if this output does not write CSV
     */
    public TableOutput forSpreadsheets() {
        if (kind != Kind.CSV) {
            throw new JobDefinitionException("forSpreadsheets() is an option of CSV: call it on Csv.output()");
        }
        return new TableOutput(
                kind, new CsvRowWriter.Style(style.separator(), true), codec, partitions, decimals, columns, shapes);
    }

    @Override
    public String id() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-')
                + (style.isForSpreadsheet() ? " for spreadsheets" : "")
                + partitions.id()
                + (decimals.isEmpty() ? "" : " " + decimals);
    }

    @Override
    public String extension() {
        return switch (kind) {
            case CSV -> style.separator() == '\t' ? ".tsv.csv" : ".csv"; // DuckDB finds only .csv in a directory.
            case JSON_LINES -> ".json";
            case PARQUET -> ".parquet";
            case AVRO -> ".avro";
        };
    }

    @Override
    public void check(Type<Object> type) {
        if (!(type instanceof DynamicType)) {
            stored(fileShape(shapes.ofRows(type)), Map.of());
        }
    }

    /** Returns the function that turns values into {@link Row}s, or empty if their columns are known already. */
    Optional<UnaryOperator<Object>> toRows(Type<?> values) {
        return ObjectRows.of(values, shapes.describer());
    }

    Optional<DynamicType.Survey<Row>> survey() {
        return kind == Kind.JSON_LINES || columns != null
                ? Optional.empty()
                : Optional.of(new RowSurvey(this, kind == Kind.CSV));
    }

    /** Returns the output for {@link Row}s that all have the same columns. It needs no survey. */
    TableOutput uniform() {
        return withColumns(new OutputRows.Uniform());
    }

    /** Returns what tells the columns of {@link Row}s, or null for records. */
    @Nullable
    OutputRows columns() {
        return columns;
    }

    TableOutput withColumns(OutputRows found) {
        return new TableOutput(kind, style, codec, partitions, decimals, found, shapes);
    }

    /** Returns the shape to write, or throws {@link JobDefinitionException} if the files cannot hold it. */
    private Shape.Struct stored(Shape.Struct given, Map<String, String> metadata) {
        boolean hasArrowSchema = kind == Kind.PARQUET && metadata.containsKey("ARROW:schema");
        Shape.Struct shape = (Shape.Struct) new OutputColumns(kind, decimals, hasArrowSchema).stored("", given);
        if (kind == Kind.CSV) {
            CsvRowWriter.check(shape);
        } else if (kind == Kind.AVRO) {
            AvroRowWriter.schema(shape);
        }
        return shape;
    }

    /** Returns the shape of the records without the columns that directories hold. */
    private Shape.Struct fileShape(Shape.Struct shape) {
        int[] inDirectories = partitions.fields(shape);
        int[] left = IntStream.range(0, shape.fields().size())
                .filter(i -> IntStream.of(inDirectories).noneMatch(partition -> partition == i))
                .toArray();
        if (left.length == 0) {
            throw new JobDefinitionException("partitionedBy names all components of " + shape.typeName()
                    + ", so the files would have no columns: leave at least one");
        }
        return new Shape.Struct(
                shape.typeName(),
                IntStream.of(left).mapToObj(shape.fields()::get).toList(),
                shape.constructor(),
                partitions.isEmpty() ? shape.accessor() : (row, index) -> shape.get(row, left[index]));
    }

    @Override
    public Optional<MapFunction<Object, String>> directories(Type<Object> type) {
        return partitions.directories(type instanceof DynamicType ? null : shapes.ofRows(type));
    }

    @Override
    public WriteFormat<Object> withoutDirectories() {
        return with(Partitioning.NONE);
    }

    @Override
    public Optional<WriteFormat<Object>> withCodec(Codec wanted) {
        return kind == Kind.PARQUET || kind == Kind.AVRO
                ? Optional.of(new TableOutput(kind, style, Optional.of(wanted), partitions, decimals, columns, shapes))
                : Optional.empty();
    }

    @Override
    public Writer<Object> open(OutputStream part, Type<Object> type) throws IOException {
        Shape.Struct shape = type instanceof DynamicType ? null : fileShape(shapes.ofRows(type));
        Writer<Object> writer = shape == null ? openForRows(part) : open(part, shape, Map.of());
        if (kind == Kind.PARQUET || kind == Kind.AVRO) {
            return writer;
        }
        TypeRecorder recorder = shape == null
                ? new TypeRecorder(writer, partitions.components())
                : new TypeRecorder(writer, stored(shape, Map.of()));
        if (kind == Kind.CSV) {
            recorder.recordedTypes().addCsvLayout(style.separator(), true);
        }
        return recorder;
    }

    private Writer<Object> openForRows(OutputStream part) throws IOException {
        if (kind == Kind.JSON_LINES) {
            JsonRowWriter out = new JsonRowWriter(part, Shape.Struct.ofArrays(List.of()));
            return new Writer<>() {
                private @Nullable RowColumns previous;
                private Shape.Struct shape = Shape.Struct.ofArrays(List.of());

                @Override
                public void write(Object record) throws IOException {
                    Row row = partitions.isEmpty()
                            ? (Row) record
                            : ((Row) record).drop(partitions.components().toArray(String[]::new));
                    if (row.columns != previous) {
                        previous = row.columns;
                        shape = stored(row.columns.shape, Map.of());
                    }
                    out.write(shape, row.values);
                }

                @Override
                public void close() throws IOException {
                    out.close();
                }
            };
        }
        return Objects.requireNonNull(columns, "only a job can write rows").writer(() -> openSurveyed(part));
    }

    private Writer<Object> openSurveyed(OutputStream part) throws IOException {
        Shape.Struct all = surveyedShape();
        if (all.fields().isEmpty()) {
            // Other programs refuse a table in which a file has no columns. A file without bytes is not published.
            return record -> {
                throw new IllegalStateException("an output without columns has a row");
            };
        }
        return open(part, fileShape(all), partitions.isEmpty() ? surveyed().metadata() : Map.of());
    }

    private RowSurvey.Summary surveyed() {
        return Objects.requireNonNull(columns, "only a job can write rows")
                .summary(new RowSurvey(this, kind == Kind.CSV));
    }

    private Shape.Struct surveyedShape() {
        List<Shape.Field> fields = surveyed().fields();
        return new Shape.Struct(
                "Row", fields, Object[]::clone, (row, index) -> RowSurvey.value((Row) row, fields.get(index)));
    }

    /** Returns the output of the same rows for an external table, which keeps their types in any case. */
    TargetOutput into(ExternalRows table) {
        return new TargetOutput(
                new TableOutput(Kind.PARQUET, style, codec, partitions, decimals, columns, shapes), table);
    }

    Partitioning partitions() {
        return partitions;
    }

    /** Returns all columns of the rows. A decimal need not have a size. */
    Shape.Struct shapeOf(Type<Object> type) {
        Shape.Struct given = type instanceof DynamicType ? surveyedShape() : shapes.ofRows(type);
        return (Shape.Struct) new OutputColumns(Kind.JSON_LINES, decimals, false).stored("", given);
    }

    private Writer<Object> open(OutputStream part, Shape.Struct given, Map<String, String> metadata)
            throws IOException {
        Shape.Struct shape = stored(given, metadata);
        boolean isGzip = codec.equals(Optional.of(Codec.GZIP));
        return switch (kind) {
            case CSV -> new CsvRowWriter(part, shape, style);
            case JSON_LINES -> new JsonRowWriter(part, shape);
            case PARQUET -> new ParquetRowWriter(part, shape, isGzip ? BlockCodec.GZIP : BlockCodec.ZSTD, metadata);
            case AVRO ->
                new AvroRowWriter(
                        part,
                        shape,
                        codec.isEmpty() ? BlockCodec.SNAPPY : isGzip ? BlockCodec.DEFLATE : BlockCodec.ZSTD);
        };
    }
}
