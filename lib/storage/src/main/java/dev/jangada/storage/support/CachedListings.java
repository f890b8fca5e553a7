package dev.jangada.storage.support;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A storage that lists each input only once. All phases of one planning attempt thereby see the same files.
 * Thread-safe.
 */
public final class CachedListings extends ForwardingStorage {
    private final Storage storage;
    private final Map<List<String>, List<InputFile>> listings = new HashMap<>();

    /** Wraps a storage. The listings are kept as long as this object. */
    public CachedListings(Storage storage) {
        this.storage = storage;
    }

    @Override
    public synchronized List<InputFile> list(String pattern, String displayAs) throws StorageException {
        List<String> input = List.of(pattern, displayAs);
        List<InputFile> files = listings.get(input);
        if (files == null) {
            files = List.copyOf(storage.list(pattern, displayAs));
            listings.put(input, files);
        }
        return files;
    }

    @Override
    protected Storage storageFor(String path) {
        return storage;
    }
}
