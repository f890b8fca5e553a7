package dev.jangada.storage.routing;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Forwards each call to the storage for the path's scheme. */
final class RoutingStorage implements Storage {

    static final RoutingStorage INSTANCE = new RoutingStorage();

    private RoutingStorage() {}

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        return Storages.forPath(pattern).list(pattern, displayAs);
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return Storages.forPath(path).open(path);
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return Storages.forPath(path).openAhead(path, length);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        return Storages.forPath(outputPath).output(outputPath, job);
    }

    /** Compares the output with the inputs that are in the same storage. */
    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        Storage storage = Storages.forPath(output);
        List<String> near = new ArrayList<>();
        for (String input : inputs) {
            if (Storages.forPath(input) == storage) {
                near.add(input);
            }
        }
        List<InputFile> nearFiles = new ArrayList<>();
        for (InputFile file : files) {
            if (Storages.forPath(file.path()) == storage) {
                nearFiles.add(file);
            }
        }
        storage.checkDisjoint(near, nearFiles, output);
    }

    @Override
    public OutputVerification verify(String output) throws StorageException {
        return Storages.forPath(output).verify(output);
    }

    @Override
    public MetadataStore metadata(String place) throws StorageException {
        return Storages.forPath(place).metadata(place);
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        return Storages.forPath(path).ancestors(path);
    }
}
