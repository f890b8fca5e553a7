package dev.jangada.storage.support;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A storage that lists each input only once. All phases of one planning attempt thereby see the same files. Thread-safe.
 */
public final class CachedListings implements Storage {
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
    public ReadableFile open(String path) throws StorageException {
        return storage.open(path);
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return storage.openAhead(path, length);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        return storage.output(outputPath, job);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        storage.checkDisjoint(inputs, files, output);
    }

    @Override
    public OutputVerification verify(String output) throws StorageException {
        return storage.verify(output);
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        return storage.ancestors(path);
    }

    @Override
    public MetadataStore metadata(String place) throws StorageException {
        return storage.metadata(place);
    }
}
