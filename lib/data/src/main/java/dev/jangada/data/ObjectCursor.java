package dev.jangada.data;

import dev.jangada.storage.StorageException;
import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/** Iterates over objects in key order. Owned by one thread. */
public interface ObjectCursor extends Closeable {
    /** Returns the next object, or null at the end. */
    @Nullable
    StoredObject next() throws StorageException;

    @Override
    void close() throws StorageException;
}
