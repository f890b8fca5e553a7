package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.common.type.WritesRows;
import dev.jangada.tables.model.RowTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the rows of a {@link TableOutput} as an external table wants them. Thread-safe. */
@WritesRows(RowType.class)
final class TargetOutput implements WriteFormat<Object> {
    private final TableOutput rows;
    private final ExternalRows table;

    /** Found on first use, because the columns of {@link Row}s are known only then. */
    private volatile RowTarget.@Nullable Encoding encoding;

    TargetOutput(TableOutput rows, ExternalRows table) {
        this.rows = rows;
        this.table = table;
    }

    TableOutput rows() {
        return rows;
    }

    @Override
    public String id() {
        return rows.id() + " into a table";
    }

    @Override
    public String extension() {
        return table instanceof RowTarget target ? target.extension() : "";
    }

    @Override
    public void check(Type<Object> type) {
        if (table instanceof RowTarget && !(type instanceof DynamicType)) {
            var unused = encoding(type);
        }
    }

    private RowTarget.Encoding encoding(Type<Object> type) {
        RowTarget.Encoding known = encoding;
        if (known == null) {
            if (!(table instanceof RowTarget target)) {
                throw new JobDefinitionException("this worker does not see the job's files for its table: put the"
                        + " table and the warehouse on storage that all workers share");
            }
            known = target.encoding(rows.shapeOf(type), rows.partitions().components());
            encoding = known;
        }
        return known;
    }

    @Override
    public Optional<MapFunction<Object, String>> directories(Type<Object> type) {
        Partitioning asked = rows.partitions();
        boolean isPartitioned = table instanceof RowTarget target
                ? target.isPartitioned(asked.components())
                : asked.replaced().isPresent();
        return isPartitioned ? Optional.of(row -> directory(row, type)) : Optional.empty();
    }

    private String directory(Object row, Type<Object> type) throws FormatException {
        OutputRows columns = rows.columns();
        if (columns != null) {
            columns.see(row);
        }
        return encoding(type).directory(row);
    }

    @Override
    public Optional<List<String>> replacedDirectories(Type<Object> type) {
        return rows.partitions().replaced();
    }

    @Override
    public Optional<WriteFormat<Object>> withCodec(Codec codec) {
        throw new JobDefinitionException("the table decides how its rows are stored: remove --compress");
    }

    @Override
    public Writer<Object> open(OutputStream part, Type<Object> type) throws IOException {
        OutputRows columns = rows.columns();
        return columns == null ? openKnown(part, type) : columns.writer(() -> openKnown(part, type));
    }

    private Writer<Object> openKnown(OutputStream part, Type<Object> type) throws IOException {
        if (rows.shapeOf(type).fields().isEmpty()) {
            return row -> {
                throw new IllegalStateException("an output without columns has a row");
            };
        }
        return encoding(type).open(part);
    }
}
