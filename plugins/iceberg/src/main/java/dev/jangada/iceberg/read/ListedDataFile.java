package dev.jangada.iceberg.read;

import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.iceberg.types.IcebergValues;
import dev.jangada.storage.StorageException;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * All that a task needs to read one data file. It travels as the file's path. Immutable.
 *
 * @param location empty for the file that stands for a table without rows
 * @param partition the values of its identity partitions, by the ids of their columns
 */
record ListedDataFile(
        TableState table, String location, long bytes, SortedMap<Integer, String> partition, List<Delete> deletes) {
    static final String PREFIX = "iceberg:/{";

    /** A listing has room for paths of 64 KiB. */
    private static final int MAX_PATH_LENGTH = 60_000;

    /**
     * A file of position deletes, or a deletion vector.
     *
     * @param offset where the vector starts in its file, or -1
     * @param length the bytes of the vector, or of the whole file
     */
    record Delete(String location, long offset, long length, long rows) {}

    static ListedDataFile of(TableState table, FileScanTask task) throws StorageException {
        DataFile file = task.file();
        checkFormat(table, file.format(), file.keyMetadata());
        List<Delete> deletes = new ArrayList<>();
        for (DeleteFile each : task.deletes()) {
            if (each.content() != FileContent.POSITION_DELETES) {
                throw table.unsupported("has equality deletes", "compact it, as with Spark's rewrite_data_files");
            } else if (each.format() == FileFormat.PUFFIN && each.keyMetadata() == null) {
                deletes.add(new Delete(
                        each.location(), each.contentOffset(), each.contentSizeInBytes(), each.recordCount()));
            } else {
                checkFormat(table, each.format(), each.keyMetadata());
                deletes.add(new Delete(each.location(), -1, each.fileSizeInBytes(), each.recordCount()));
            }
        }
        deletes.sort(Comparator.comparing(Delete::location));
        SortedMap<Integer, String> partition = new TreeMap<>();
        List<PartitionField> fields = task.spec().fields();
        for (int i = 0; i < fields.size(); i++) {
            Object value =
                    fields.get(i).transform().isIdentity() ? file.partition().get(i, Object.class) : null;
            Type type = task.spec().partitionType().fields().get(i).type();
            if (value != null && IcebergTypes.scalar(type).isPresent()) {
                partition.put(fields.get(i).sourceId(), IcebergValues.encode(type, widened(type, value)));
            }
        }
        return new ListedDataFile(table, file.location(), file.fileSizeInBytes(), partition, deletes);
    }

    /** A manifest has the type that a column had at its time. */
    private static Object widened(Type type, Object value) {
        return switch (type.typeId()) {
            case LONG -> (Object) ((Number) value).longValue();
            case DOUBLE -> (Object) ((Number) value).doubleValue();
            default -> value;
        };
    }

    private static void checkFormat(TableState table, FileFormat format, @Nullable ByteBuffer key)
            throws StorageException {
        if (key != null) {
            throw table.unsupported("has encrypted files", "read it with an engine that has its keys");
        } else if (format != FileFormat.PARQUET) {
            throw table.unsupported("has files in the format " + format, "rewrite them as Parquet");
        }
    }

    static ListedDataFile parse(String path) {
        return JsonText.read(path.substring(PREFIX.length() - 1), ListedDataFile.class);
    }

    String path() throws StorageException {
        String path = PREFIX + JsonText.write(this).substring(1);
        if (path.length() > MAX_PATH_LENGTH) {
            throw table.unsupported("has " + deletes.size() + " delete files for one data file", "compact it");
        }
        return path;
    }

    TableMapping mapping() throws StorageException {
        TableState.Loaded loaded = table.load();
        Map<Integer, Object> constants = new HashMap<>();
        for (NestedField field : TypeUtil.indexById(loaded.schema().asStruct()).values()) {
            String named = partition.get(field.fieldId());
            Object value = named == null ? field.initialDefault() : IcebergValues.decode(field.type(), named);
            if (value != null) {
                Shape.Scalar shape = IcebergTypes.scalar(field.type())
                        .orElseThrow(() ->
                                table.unsupported("has a default for the nested column " + field.name(), "compact it"));
                constants.put(field.fieldId(), IcebergValues.fromIceberg(shape, value));
            }
        }
        return new TableMapping(
                loaded.root(), constants, deletes.isEmpty() ? Optional.empty() : Optional.of(new DeletedRows(this)));
    }
}
