package dev.jangada.testing;

import dev.jangada.api.WriteOnceStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link WriteOnceStore} in memory. {@link LocalRun} uses it, and tests can pass it to code that needs a store.
 * Thread-safe.
 */
public final class InMemoryWriteOnceStore implements WriteOnceStore {
    private final Map<String, byte[]> notes = new ConcurrentHashMap<>();

    /** Creates an empty store. */
    public InMemoryWriteOnceStore() {}

    @Override
    public Optional<byte[]> read(String name) {
        return Optional.ofNullable(notes.get(name)).map(byte[]::clone);
    }

    @Override
    public byte[] create(String name, byte[] content) {
        return notes.computeIfAbsent(name, absent -> content.clone()).clone();
    }
}
