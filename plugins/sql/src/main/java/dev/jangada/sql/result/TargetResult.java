package dev.jangada.sql.result;

import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.model.RowTarget;
import dev.jangada.tables.model.RowTarget.Layout;
import dev.jangada.tables.model.Shape;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Writes each part for an external table without partitions, and emits its {@link PartBlocks}. DuckDB writes it if the
 * table takes the values as they are. Otherwise the table's own writer converts and checks each row.
 */
public final class TargetResult implements ResultSink, WriteFormat<Utf8>, ExternalRows.Encoded {

    /** DuckDB stores these in Parquet as Iceberg does, and spells them so that PostgreSQL loses nothing. */
    private static final Set<TypeKind> PLAIN = Set.of(
            TypeKind.BOOLEAN,
            TypeKind.INTEGER,
            TypeKind.BIGINT,
            TypeKind.HUGEINT,
            TypeKind.FLOAT,
            TypeKind.DOUBLE,
            TypeKind.DECIMAL,
            TypeKind.VARCHAR,
            TypeKind.DATE,
            TypeKind.TIMESTAMP,
            TypeKind.TIMESTAMP_WITH_TIME_ZONE);

    /** DuckDB gives a longer decimal 16 bytes, and Iceberg wants the fewest that hold it. */
    private static final int MAX_PLAIN_DIGITS = 18;

    private static final String COPY_TEXT =
            "FORMAT csv, HEADER false, DELIMITER '\t', QUOTE '', ESCAPE '', NULLSTR '\\N'";

    private final ExternalRows table;
    private final RecordResult rows = new RecordResult(Parquet.rows(), false);
    private final DynamicType<Object> type;
    private final WriteFormat<Object> converting;

    @SuppressWarnings("unchecked") // The writer gets only the rows that the format reads.
    public TargetResult(ExternalRows table) {
        this.table = table;
        this.type = (DynamicType<Object>) rows.format().type();
        this.converting = type.into(type.uniform(Parquet.output()), table);
    }

    @Override
    public void check(Duck duck, List<Column> columns) throws IOException {
        var unused = layout(duck, columns);
    }

    /** Returns how DuckDB can write a part, and refuses columns that do not fit the table. */
    private Optional<Layout> layout(Duck duck, List<Column> columns) throws IOException {
        Shape.Struct shape = rows.shape(duck, columns);
        boolean hasLongDecimal = shape.fields().stream()
                .anyMatch(field -> field.shape().content() instanceof Shape.Scalar number
                        && number.precision() > MAX_PLAIN_DIGITS);
        return table instanceof RowTarget target
                ? target.encoding(shape, List.of())
                        .layout()
                        .filter(layout -> !(hasLongDecimal && layout instanceof Layout.Parquet))
                        .filter(_ -> columns.stream()
                                .allMatch(column -> PLAIN.contains(column.type().kind())))
                : Optional.empty();
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        Layout layout = layout(duck, columns).orElse(null);
        Path file = duck.newFile();
        String from = " FROM (" + query + ")";
        long count = switch (layout) {
            case Layout.Parquet parquet -> writeParquet(duck, from, columns, parquet, file);
            case Layout.CopyText _ ->
                duck.copy("SELECT " + Column.select(columns, TargetResult::copyText) + from, file, COPY_TEXT);
            case null -> convert(duck, query, columns, file);
        };
        if (count > 0) {
            PartBlocks.emit(layout instanceof Layout.CopyText text ? text.firstLine() : "", file, count, task::emit);
        }
        return count;
    }

    private static long writeParquet(Duck duck, String from, List<Column> columns, Layout.Parquet layout, Path file)
            throws IOException {
        List<Integer> all = IntStream.range(0, columns.size()).boxed().toList();
        List<String> names = layout.columns().stream().map(SqlText::identifier).toList();
        return duck.copyToParquet(
                "SELECT " + SqlText.list(all, i -> columns.get(i).exported(SqlType.BIGINT) + " AS " + names.get(i))
                        + from,
                file,
                "COMPRESSION zstd, FIELD_IDS {%s}, KV_METADATA {%s}"
                        .formatted(
                                SqlText.list(
                                        all,
                                        i -> names.get(i) + ": " + layout.ids().get(i)),
                                SqlText.list(
                                        layout.entries().entrySet(),
                                        entry -> SqlText.identifier(entry.getKey()) + ": encode("
                                                + SqlText.literal(entry.getValue()) + ")")));
    }

    /** An instant is written in UTC, because DuckDB cuts the seconds off the offset of a local mean time. */
    private static String copyText(Column column) {
        String value = column.exported(SqlType.BIGINT);
        return switch (column.type().kind()) {
            case VARCHAR ->
                "replace(replace(replace(replace(%s COLLATE C, '\\', '\\\\'), chr(9), '\\t'), chr(10), '\\n'), chr(13), '\\r')"
                        .formatted(value);
            case TIMESTAMP_WITH_TIME_ZONE ->
                "CASE WHEN isfinite(%1$s) THEN make_timestamp(epoch_us(%1$s)) || '+00' ELSE CAST(%1$s AS VARCHAR) END"
                        .formatted(value);
            default -> value;
        };
    }

    private long convert(Duck duck, String query, List<Column> columns, Path file) throws Exception {
        try (OutputStream part = new BufferedOutputStream(Files.newOutputStream(file));
                Writer<Object> writer = converting.open(part, type)) {
            return rows.read(duck, query, columns, writer::write);
        }
    }

    @Override
    public String id() {
        return converting.id();
    }

    @Override
    public String extension() {
        return converting.extension();
    }

    @Override
    public Optional<WriteFormat<Utf8>> withCodec(Codec codec) {
        return converting.withCodec(codec).map(_ -> this);
    }

    @Override
    public Writer<Utf8> open(OutputStream part, Type<Utf8> blocks) {
        return new PartBlocks(part);
    }
}
