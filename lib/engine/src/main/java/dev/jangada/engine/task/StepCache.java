package dev.jangada.engine.task;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Holds immutable values that the tasks of one step share in one JVM, such as the hash table of a broadcast join. The
 * garbage collector drops a value that no task uses if it needs the memory. Thread-safe.
 */
public final class StepCache {
    private final Map<Object, Entry> entries = new ConcurrentHashMap<>();

    /** Loads a value. */
    @FunctionalInterface
    public interface Loader<T> {
        T load() throws IOException, TaskException;
    }

    private static final class Entry {
        private final ReentrantLock lock = new ReentrantLock();
        private SoftReference<@Nullable Object> value = new SoftReference<>(null);
    }

    /**
     * Returns the value of a key, and loads it if necessary. While one thread loads a value, others wait for it. A
     * failed load is not remembered, so each task sees and reports its own failure.
     */
    public <T> T get(Object key, Class<T> type, Loader<T> loader) throws IOException, TaskException {
        Entry entry = entries.computeIfAbsent(key, absent -> new Entry());
        try {
            entry.lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        }
        try {
            Object value = entry.value.get();
            if (value == null) {
                value = loader.load();
                entry.value = new SoftReference<>(value);
            }
            return type.cast(value);
        } finally {
            entry.lock.unlock();
        }
    }
}
