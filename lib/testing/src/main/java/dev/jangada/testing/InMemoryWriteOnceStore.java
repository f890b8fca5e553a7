package dev.jangada.testing;

import dev.jangada.api.WriteOnceStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps notes in memory: for a local run, and for tests of code that takes {@link WriteOnceStore}. Thread-safe. */
public final class InMemoryWriteOnceStore implements WriteOnceStore {
    private final Map<String, byte[]> notes = new ConcurrentHashMap<>();

    /** Without any note. */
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
