package dev.jangada.iceberg.read;

import dev.jangada.common.ExternalFile;
import dev.jangada.common.ExternalTable;
import dev.jangada.iceberg.catalog.Failures;
import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.catalog.StorageFileIo;
import dev.jangada.iceberg.catalog.TableName;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalStorage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;

/** Presents a snapshot of a table as its Parquet files. Thread-safe. */
public final class IcebergStorage extends ExternalStorage {
    /** The path of a listed file names its snapshot, and the files of a snapshot never change. */
    private static final long VERSION = 1L << Integer.SIZE;

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        TableName name = TableName.parse(pattern);
        ExternalTable.parse(pattern).checkOptions("", "none as an input");
        TableState state = Failures.explaining(name.toString(), () -> TableState.current(name));
        String types = FilePruner.PREFIX + JsonText.write(state);
        List<InputFile> files = new ArrayList<>();
        for (FileScanTask task : state.files(Expressions.alwaysTrue())) {
            ListedDataFile file = ListedDataFile.of(state, task);
            files.add(listed(file, state.displayName(state.load().table(), file.location()))
                    .withTypes(types));
        }
        if (files.isEmpty()) { // Readers take the columns from a file.
            ListedDataFile none = new ListedDataFile(state, "", OpenFile.EMPTY.length, new TreeMap<>(), List.of());
            files.add(listed(none, name + "/empty.parquet").withTypes(types));
        }
        return files;
    }

    private static InputFile listed(ListedDataFile file, String displayName) throws StorageException {
        // Two snapshots may have the same file with different rows.
        String identity = file.table().name() + "@" + file.table().snapshot() + " " + file.location();
        return new InputFile(file.path(), displayName, file.bytes(), VERSION, identity);
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        if (!path.startsWith(ListedDataFile.PREFIX)) {
            throw StorageException.permanent(path + " is a table, and no file: read it with a format for tables.");
        }
        ListedDataFile file = ListedDataFile.parse(path);
        return new OpenFile(file, file.mapping());
    }

    static ReadableFile openStored(TableState table, String location) throws StorageException {
        try {
            return Storages.byPath().open(StorageFileIo.path(location));
        } catch (StorageException e) {
            String message = "Cannot read a file of " + table.name() + ", whose snapshot " + table.snapshot()
                    + " may have expired: " + e.getMessage();
            throw e.retryable()
                    ? StorageException.temporary(message, e.getCause())
                    : StorageException.permanent(message, e);
        }
    }

    /** A data file, which is opened when its bytes are first needed. */
    private static final class OpenFile implements ReadableFile {
        static final byte[] EMPTY = empty();

        private final ListedDataFile file;
        private final TableMapping mapping;

        /** Guarded by this. */
        private @Nullable ReadableFile stored;

        OpenFile(ListedDataFile file, TableMapping mapping) {
            this.file = file;
            this.mapping = mapping;
        }

        private static byte[] empty() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try {
                new ParquetRowWriter(out, Shape.Struct.ofArrays(List.of()), BlockCodec.NONE, Map.of()).close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return out.toByteArray();
        }

        private synchronized ReadableFile stored() throws StorageException {
            if (stored == null) {
                stored = openStored(file.table(), file.location());
            }
            return stored;
        }

        @Override
        public Optional<ExternalFile> external() {
            return Optional.of(mapping);
        }

        @Override
        public void expect(long from, long to) throws StorageException {
            if (!file.location().isEmpty()) {
                stored().expect(from, to);
            }
        }

        @Override
        public long length() {
            return file.bytes();
        }

        @Override
        public boolean isVersion(long version) {
            return version == VERSION;
        }

        @Override
        public int read(long position, byte[] buffer, int offset, int length) throws StorageException {
            if (!file.location().isEmpty()) {
                return stored().read(position, buffer, offset, length);
            }
            return new ByteArrayInputStream(EMPTY, (int) position, EMPTY.length).read(buffer, offset, length);
        }

        @Override
        public synchronized void close() throws StorageException {
            if (stored != null) {
                stored.close();
            }
        }
    }
}
