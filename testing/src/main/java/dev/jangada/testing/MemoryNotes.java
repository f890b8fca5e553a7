package dev.jangada.testing;

import dev.jangada.api.Notes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps notes in memory: for a local run, and for tests of code that takes {@link Notes}. Thread-safe. */
public final class MemoryNotes implements Notes {
    private final Map<String, byte[]> notes = new ConcurrentHashMap<>();

    /** Without any note. */
    public MemoryNotes() {}

    @Override
    public Optional<byte[]> read(String name) {
        return Optional.ofNullable(notes.get(name)).map(byte[]::clone);
    }

    @Override
    public byte[] create(String name, byte[] content) {
        return notes.computeIfAbsent(name, absent -> content.clone()).clone();
    }
}
