package dev.jangada.iceberg.write;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.iceberg.types.IcebergValues;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.RowFit;
import dev.jangada.tables.model.RowTarget;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a job as data files: with the table's types and field ids, and one partition in each. The footer
 * of a file tells the publisher its partition, and the columns of a table that is yet to be created.
 *
 * @param layout empty if the job creates the table
 * @param named the only partitions that may get rows, or an empty list for any
 */
record IcebergRows(String table, Optional<PartitionSpec> layout, List<String> named) implements RowTarget {
    static final String SCHEMA_KEY = "iceberg.schema";
    static final String SPEC_KEY = "jangada.iceberg.spec";
    static final String PARTITION_KEY = "jangada.iceberg.partition";

    /** The values of a partition, each {@linkplain IcebergValues#encode encoded} or null. */
    record StoredPartition(List<@Nullable String> values) {}

    @Override
    public String extension() {
        return ".parquet";
    }

    @Override
    public boolean isPartitioned(List<String> partitionedBy) {
        if (layout.isEmpty()) {
            return !partitionedBy.isEmpty();
        }
        List<String> own = new Partitions(layout.get()).describe();
        if (!partitionedBy.isEmpty()
                && !Partitions.parse(layout.get().schema(), partitionedBy)
                        .describe()
                        .equals(own)) {
            throw new JobDefinitionException("the job partitions by " + partitionedBy + ", but " + table
                    + (own.isEmpty() ? " has no partitions" : " is partitioned by " + own)
                    + ": leave that out, because the table decides");
        }
        return !own.isEmpty();
    }

    @Override
    public Encoding encoding(Shape.Struct given, List<String> partitionedBy) {
        Partitions partitions = layout.map(Partitions::new)
                .orElseGet(() -> Partitions.parse(IcebergTypes.schema(given), partitionedBy));
        Schema schema = partitions.spec().schema();
        Shape.Struct rows = RowFit.of(given, (Shape.Struct) IcebergTypes.shape(schema.asStruct(), false, ""), table);
        List<Integer> ids = new ArrayList<>();
        addIds(rows, schema.asStruct(), ids);
        return new DataFileEncoding(partitions, rows, ids, RowFit.keepsAll(given, rows));
    }

    private void addIds(Shape shape, Type type, List<Integer> ids) {
        List<Map.Entry<Shape, NestedField>> children = switch (shape.content()) {
            case Shape.Struct struct -> {
                checkDefaults(struct, type.asStructType());
                yield struct.fields().stream()
                        .map(field ->
                                Map.entry(field.shape(), type.asStructType().field(field.column())))
                        .toList();
            }
            case Shape.ListOf list ->
                List.of(Map.entry(list.element(), type.asListType().fields().getFirst()));
            case Shape.MapOf map ->
                List.of(
                        Map.entry(map.key(), type.asMapType().fields().getFirst()),
                        Map.entry(map.value(), type.asMapType().fields().getLast()));
            case Shape.Scalar _, Shape.Maybe _ -> List.of();
        };
        for (Map.Entry<Shape, NestedField> child : children) {
            ids.add(child.getValue().fieldId());
            addIds(child.getKey(), child.getValue().type(), ids);
        }
    }

    /** Readers give a column that a file lacks its initial default, and the writer owes it another one. */
    private void checkDefaults(Shape.Struct written, Types.StructType columns) {
        for (NestedField column : columns.fields()) {
            if (!Objects.equals(column.initialDefault(), column.writeDefault())
                    && written.fields().stream()
                            .noneMatch(field -> field.column().equals(column.name()))) {
                throw new JobDefinitionException("column " + PrintableText.quoted(column.name()) + " of " + table
                        + " has a default for writing, which is not supported: give the job's rows that column");
            }
        }
    }

    /** Thread-safe. */
    private final class DataFileEncoding implements Encoding {
        private final Partitions partitions;
        private final Shape.Struct rows;
        private final List<Integer> ids;
        private final boolean keepsValues;
        private final Function<Object, List<@Nullable Object>> partitionOf;
        private final List<List<@Nullable Object>> allowed;

        /** Rows of one partition mostly follow each other. */
        private volatile Map.Entry<List<@Nullable Object>, String> last = Map.entry(List.of(), "");

        DataFileEncoding(Partitions partitions, Shape.Struct rows, List<Integer> ids, boolean keepsValues) {
            this.keepsValues = keepsValues;
            this.partitions = partitions;
            this.rows = rows;
            this.ids = ids;
            this.partitionOf = partitions.of(rows);
            this.allowed = named.stream().map(partitions::named).toList();
        }

        @Override
        public String directory(Object row) {
            List<@Nullable Object> partition;
            try {
                partition = partitionOf.apply(row);
            } catch (IllegalArgumentException e) {
                throw new JobDefinitionException(
                        "cannot write " + table + ": a value of its partitions " + e.getMessage(), e);
            }
            Map.Entry<List<@Nullable Object>, String> known = last;
            if (!known.getKey().equals(partition)) {
                known = Map.entry(partition, partitions.directory(partition));
                if (!allowed.isEmpty()
                        && allowed.stream()
                                .noneMatch(each ->
                                        partition.subList(0, each.size()).equals(each))) {
                    throw new JobDefinitionException("a row belongs to " + PrintableText.quoted(known.getValue())
                            + ", but the job replaces only " + ColumnNames.list(named)
                            + ": name that partition too, or filter out its rows");
                }
                last = known;
            }
            return known.getValue();
        }

        private Map<String, String> entries() {
            return new TreeMap<>(Map.of(
                    SCHEMA_KEY, SchemaParser.toJson(partitions.spec().schema()),
                    SPEC_KEY, PartitionSpecParser.toJson(partitions.spec())));
        }

        @Override
        public Optional<Layout> layout() {
            if (!keepsValues || partitions.spec().isPartitioned()) {
                return Optional.empty();
            }
            Map<String, String> entries = entries();
            entries.put(
                    PARTITION_KEY,
                    encode(Collections.nCopies(partitions.spec().fields().size(), null)));
            return Optional.of(new Layout.Parquet(
                    rows.fields().stream().map(Shape.Field::column).toList(), ids, entries));
        }

        @Override
        public WriteFormat.Writer<Object> open(OutputStream part) throws IOException {
            ParquetRowWriter file = new ParquetRowWriter(part, rows, BlockCodec.ZSTD, entries());
            file.setFieldIds(ids);
            return new WriteFormat.Writer<>() {
                private boolean hasRows;

                @Override
                public void write(Object row) throws IOException {
                    if (!hasRows) {
                        file.putEntry(PARTITION_KEY, encode(partitionOf.apply(row)));
                        hasRows = true;
                    }
                    file.write(row);
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }

        private String encode(List<@Nullable Object> partition) {
            List<@Nullable String> values = new ArrayList<>();
            for (int i = 0; i < partition.size(); i++) {
                Object value = partition.get(i);
                values.add(value == null ? null : IcebergValues.encode(partitions.type(i), value));
            }
            return JsonText.write(new StoredPartition(values));
        }
    }
}
