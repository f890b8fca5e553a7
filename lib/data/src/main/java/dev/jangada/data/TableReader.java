package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.common.Checksums;
import dev.jangada.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads one table, by scanning or by key lookup. Verifies checksums before it uses any data. Owned by one thread. */
final class TableReader implements ObjectCursor {
    /** Large enough for the index of a typical part. */
    private static final int TAIL_BYTES = 32 << 10;

    private final TableFile file;
    private final Optional<EarlierRun.Conversion> conversion;

    private @Nullable TableIndex index;
    private ByteBuffer block = ByteBuffer.allocate(0);
    private int blockNumber = -1;

    TableReader(TableFile file, Optional<EarlierRun.Conversion> conversion) {
        this.file = file;
        this.conversion = conversion;
    }

    private TableIndex index() throws StorageException {
        while (index == null) {
            byte[] tail = tail(TAIL_BYTES);
            long needed = TableIndex.tailBytes(tail);
            if (needed > tail.length && needed <= TableIndex.MAX_BYTES) {
                tail = tail(needed);
            }
            index = TableIndex.decode(tail, file.crc32c()).orElse(null);
            if (index == null) {
                file.reject("the checksum of its index is wrong");
            }
        }
        return index;
    }

    private byte[] tail(long bytes) throws StorageException {
        int length = (int) Math.min(bytes, file.length());
        return file.read(file.length() - length, length, false);
    }

    private void load(int number, boolean hasMore) throws StorageException {
        TableIndex.Block where = index().blocks().get(number);
        while (blockNumber != number) {
            byte[] bytes = file.read(where.offset(), where.length(), hasMore);
            if (Checksums.crc32c(bytes, 0, bytes.length) == where.crc32c()) {
                block = ByteBuffer.wrap(bytes);
                blockNumber = number;
            } else {
                file.reject("the checksum of the block at byte " + where.offset() + " is wrong");
            }
        }
        block.rewind();
    }

    @Override
    public @Nullable StoredObject next() throws StorageException {
        if (!block.hasRemaining() && blockNumber + 1 < index().blocks().size()) {
            load(blockNumber + 1, true);
        }
        if (!block.hasRemaining()) {
            return null;
        }
        StoredObject object = take();
        return conversion.isEmpty() ? object : conversion.get().upgrade(object);
    }

    private StoredObject take() {
        int keyLength = block.getInt();
        int valueLength = block.getInt();
        return new StoredObject(TableIndex.take(block, keyLength), TableIndex.take(block, valueLength));
    }

    /**
     * Returns the value of a key, which has the encoding of this table. Lookups in key order reuse the block that was
     * last read.
     */
    Optional<Utf8> find(Utf8 key) throws StorageException {
        int number = index().find(key);
        if (number >= 0) {
            for (load(number, false); block.hasRemaining(); ) {
                StoredObject object = take();
                if (object.key().equals(key)) {
                    Utf8 value = object.value().copy();
                    return Optional.of(
                            conversion.map(to -> to.values().upgrade(value)).orElse(value));
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws StorageException {
        file.close();
    }

    /** Closes all tables, and then throws the first failure, if any. */
    static void closeAll(Collection<TableReader> tables) throws StorageException {
        StorageException first = null;
        for (TableReader table : tables) {
            try {
                table.close();
            } catch (StorageException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
