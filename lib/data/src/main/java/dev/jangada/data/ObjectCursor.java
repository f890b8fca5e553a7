package dev.jangada.data;

import dev.jangada.storage.StorageException;
import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/** Reads objects in the order of their keys. Owned by one thread. */
public interface ObjectCursor extends Closeable {
    /** The next object; null at the end. */
    @Nullable
    StoredObject next() throws StorageException;

    @Override
    void close() throws StorageException;
}
