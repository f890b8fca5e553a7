package dev.jangada.storage.support;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import java.util.List;
import java.util.Optional;

/** Forwards each call to another storage, unless a subclass overrides the method. */
public abstract class ForwardingStorage implements Storage {

    /** Returns the storage that serves a path. */
    protected abstract Storage storageFor(String path) throws StorageException;

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        return storageFor(pattern).list(pattern, displayAs);
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return storageFor(path).open(path);
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return storageFor(path).openAhead(path, length);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        return storageFor(outputPath).output(outputPath, job);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        storageFor(output).checkDisjoint(inputs, files, output);
    }

    @Override
    public TableFiles table(String directory) throws StorageException {
        return storageFor(directory).table(directory);
    }

    @Override
    public MetadataStore metadata(String place) throws StorageException {
        return storageFor(place).metadata(place);
    }

    @Override
    public Optional<String> stamp(String path, long version) throws StorageException {
        return storageFor(path).stamp(path, version);
    }

    @Override
    public CacheFiles cache(String directory, boolean creates) throws StorageException {
        return storageFor(directory).cache(directory, creates);
    }

    @Override
    public Optional<Manifest> manifest(String directory) throws StorageException {
        return storageFor(directory).manifest(directory);
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        return storageFor(path).ancestors(path);
    }
}
