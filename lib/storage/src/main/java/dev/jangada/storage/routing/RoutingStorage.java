package dev.jangada.storage.routing;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.ForwardingStorage;
import dev.jangada.storage.support.TableTypes;
import dev.jangada.storage.table.SettledListing;
import java.util.ArrayList;
import java.util.List;

/** Forwards each call to the storage for the path's scheme. */
final class RoutingStorage extends ForwardingStorage {

    static final RoutingStorage INSTANCE = new RoutingStorage();

    private RoutingStorage() {}

    @Override
    protected Storage storageFor(String path) throws StorageException {
        return Storages.forPath(path);
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        Storage storage = storageFor(pattern);
        return ExternalTable.isExternal(pattern)
                ? storage.list(pattern, displayAs)
                : TableTypes.attach(storage, SettledListing.of(storage, pattern, displayAs));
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
}
