package dev.jangada.iceberg.write;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.iceberg.types.IcebergValues;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetSummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.MetricsModes;
import org.apache.iceberg.MetricsUtil;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.UnicodeUtil;
import org.jspecify.annotations.Nullable;

/** A part of the job, as its footer describes it. Immutable. */
record WrittenFile(String path, long bytes, ParquetSummary summary) {
    /** Iceberg's default for the bounds of a string. */
    private static final int BOUND_LENGTH = 16;

    static WrittenFile read(String path, long bytes) throws StorageException {
        StorageRetries.reportProgress();
        try (StorageRange range = new StorageRange(
                new FileRange(path, path, 0, bytes, 0, 0), Storages.byPath().open(path), () -> {})) {
            return new WrittenFile(path, bytes, ParquetSummary.read(range));
        } catch (StorageException e) {
            throw e;
        } catch (IOException e) {
            throw StorageException.permanent("The part " + path + " is damaged: " + e.getMessage(), e);
        }
    }

    private String entry(String key) {
        return Objects.requireNonNull(summary.entries().get(key), () -> path + " lacks " + key);
    }

    /** Returns the columns and the partitions with which it was written. */
    PartitionSpec layout() {
        return Pin.layout(entry(IcebergRows.SCHEMA_KEY), entry(IcebergRows.SPEC_KEY));
    }

    List<@Nullable Object> partition(Partitions partitions) {
        List<@Nullable Object> values = new ArrayList<>();
        for (String text : JsonText.read(entry(IcebergRows.PARTITION_KEY), IcebergRows.StoredPartition.class)
                .values()) {
            values.add(text == null ? null : IcebergValues.decode(partitions.type(values.size()), text));
        }
        return values;
    }

    /**
     * Returns its entry for a manifest.
     *
     * @param written the columns with which it was written; the table may have widened some since
     */
    DataFile describe(Partitions partitions, Schema written, MetricsConfig wanted) {
        PartitionData partition = new PartitionData(partitions.spec().partitionType());
        List<@Nullable Object> values = partition(partitions);
        IntStream.range(0, values.size()).forEach(i -> partition.set(i, values.get(i)));
        return DataFiles.builder(partitions.spec())
                .withPath(path)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(bytes)
                .withPartition(partition)
                .withSplitOffsets(summary.groupOffsets())
                .withMetrics(metrics(written, wanted))
                .build();
    }

    private Metrics metrics(Schema schema, MetricsConfig wanted) {
        Map<Integer, Long> sizes = new HashMap<>();
        Map<Integer, Long> values = new HashMap<>();
        Map<Integer, Long> nulls = new HashMap<>();
        Map<Integer, ByteBuffer> lower = new HashMap<>();
        Map<Integer, ByteBuffer> upper = new HashMap<>();
        for (ParquetSummary.Column column : summary.columns()) {
            MetricsModes.MetricsMode mode = MetricsUtil.metricsMode(schema, wanted, column.id());
            sizes.put(column.id(), column.bytes());
            if (mode instanceof MetricsModes.None) {
                continue;
            }
            values.put(column.id(), summary.rows());
            column.nulls().ifPresent(count -> nulls.put(column.id(), count));
            if (!(mode instanceof MetricsModes.Counts)) {
                Type.PrimitiveType type = schema.findType(column.id()).asPrimitiveType();
                List<Object> bounds = bounds(type, column);
                Comparator<Object> order = Comparators.forType(type);
                bounds.stream()
                        .min(order)
                        .map(min ->
                                min instanceof String text ? UnicodeUtil.truncateStringMin(text, BOUND_LENGTH) : min)
                        .ifPresent(min -> lower.put(column.id(), Conversions.toByteBuffer(type, min)));
                bounds.stream()
                        .max(order)
                        .map(max ->
                                max instanceof String text ? UnicodeUtil.truncateStringMax(text, BOUND_LENGTH) : max)
                        .ifPresent(max -> upper.put(column.id(), Conversions.toByteBuffer(type, max)));
            }
        }
        return new Metrics(summary.rows(), sizes, values, nulls, null, lower, upper);
    }

    /** Implementations of Iceberg disagree about the order of UUIDs, and bytes are rarely filtered. */
    private static List<Object> bounds(Type type, ParquetSummary.Column column) {
        Shape.Scalar shape = IcebergTypes.scalar(type).orElseThrow();
        try {
            return shape.kind() == Primitive.UUID || shape.kind() == Primitive.BYTES
                    ? List.of()
                    : column.bounds().stream()
                            .map(bound -> IcebergValues.toIceberg(shape, bound))
                            .toList();
        } catch (IllegalArgumentException cutInsideACharacter) {
            return List.of();
        }
    }
}
