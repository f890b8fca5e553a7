package dev.jangada.iceberg.read;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import dev.jangada.tables.model.TableReader;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.deletes.Deletes;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.CloseableIterable;
import org.jspecify.annotations.Nullable;

/** Reads the position deletes and the deletion vector of a data file, once. Thread-safe. */
final class DeletedRows implements TableMapping.Deletions {
    private static final Shape.Struct POSITIONS = Shape.Struct.ofArrays(List.of(
            Shape.Field.of("file_path", Shape.Scalar.of(Primitive.STRING)),
            Shape.Field.of("pos", Shape.Scalar.of(Primitive.LONG))));

    private final ListedDataFile file;

    /** Guarded by this. */
    private @Nullable PositionDeleteIndex deleted;

    DeletedRows(ListedDataFile file) {
        this.file = file;
    }

    @Override
    public synchronized LongPredicate load() throws IOException {
        if (deleted == null) {
            PositionDeleteIndex all = Deletes.toPositionIndex(CloseableIterable.withNoopClose(List.<Long>of()));
            for (ListedDataFile.Delete each : file.deletes()) {
                try (ReadableFile stored = IcebergStorage.openStored(file.table(), each.location())) {
                    if (each.offset() < 0) {
                        addPositions(each, stored, all);
                    } else {
                        all.merge(vector(each, stored));
                    }
                }
            }
            deleted = all;
        }
        return deleted::isDeleted;
    }

    private void addPositions(ListedDataFile.Delete delete, ReadableFile stored, PositionDeleteIndex to)
            throws IOException {
        FileRange whole = new FileRange(delete.location(), delete.location(), 0, delete.length(), 0, 0);
        ColumnFilter ofFile = new ColumnFilter(0, ColumnFilter.Relation.EQUAL, List.of(file.location()));
        StorageRange range = new StorageRange(whole, stored, () -> {});
        Scan scan = new Scan(range, POSITIONS, Map.of(), Scan.Options.DEFAULT.withFilters(List.of(ofFile)));
        try (TableReader<Object> rows = new TableReader<>(
                scan, ParquetFormat.INSTANCE.open(scan), TableReader.Mode.ALL, TableReader::goodRecord)) {
            while (rows.next()) {
                to.delete((Long) ((Object[]) rows.record())[1]);
            }
        } catch (FormatException | BadRecordException e) {
            try {
                range.verify(); // A failure of the storage may pass.
            } catch (TaskException other) {
                e.addSuppressed(other);
            }
            throw damaged(delete, e);
        }
    }

    private PositionDeleteIndex vector(ListedDataFile.Delete delete, ReadableFile stored) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(delete.length())];
        stored.readFully(delete.offset(), bytes, 0, bytes.length);
        try {
            // Iceberg compares the vector with its checksum and with this description.
            return PositionDeleteIndex.deserialize(
                    bytes,
                    FileMetadata.deleteFileBuilder(PartitionSpec.unpartitioned())
                            .ofPositionDeletes()
                            .withFormat(FileFormat.PUFFIN)
                            .withPath(delete.location())
                            .withFileSizeInBytes(delete.offset() + delete.length())
                            .withRecordCount(delete.rows())
                            .withReferencedDataFile(file.location())
                            .withContentOffset(delete.offset())
                            .withContentSizeInBytes(delete.length())
                            .build());
        } catch (RuntimeException e) {
            throw damaged(delete, e);
        }
    }

    /** It is no exception of a format, because a job that skips damaged files must not skip this one. */
    private StorageException damaged(ListedDataFile.Delete delete, Exception cause) {
        return StorageException.permanent(
                "The delete file " + delete.location() + " of " + file.table().name() + " is damaged: "
                        + cause.getMessage(),
                cause);
    }
}
