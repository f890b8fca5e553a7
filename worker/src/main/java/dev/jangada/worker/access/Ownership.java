package dev.jangada.worker.access;

import dev.jangada.data.DataSetAddress;
import dev.jangada.data.Version;
import dev.jangada.data.VersionLog;
import dev.jangada.storage.Ancestor;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.util.Optional;

/** Asks the storage what one user owns. */
final class Ownership {
    private final String principal;
    private final Storage storage = Storages.byPath();

    Ownership(String principal) {
        this.principal = principal;
    }

    /** Returns the nearest output at or above a location, if it is the user's. */
    Optional<String> outputAround(String location) throws StorageException {
        return Locations.unlessDenied(() -> storage.ancestors(location).stream()
                .filter(at -> at.publisher().isPresent())
                .findFirst()
                .filter(this::isOwn)
                .flatMap(at -> Locations.resolve(at.path())));
    }

    private boolean isOwn(Ancestor output) {
        return output.publisher().orElseThrow().principal().name().equals(principal);
    }

    /**
     * Returns whether the user owns a data set, and with it all that is in its directory.
     *
     * @param isInSharedDirectory whether users can write other things beside it. One of them could then create a data
     *     set in a directory that holds the outputs of others.
     */
    boolean hasDataSet(DataSetAddress address, boolean isInSharedDirectory) throws StorageException {
        return Locations.unlessDenied(() -> {
                    VersionLog log = address.open(storage);
                    Version latest = log.latest();
                    return Optional.of(latest.owner().equals(principal) && (!isInSharedDirectory || hasOnlyOwn(log)));
                })
                .orElse(false);
    }

    private boolean hasOnlyOwn(VersionLog log) throws StorageException {
        String directory = log.directory();
        if (!VersionLog.DIRECTORIES.containsAll(storage.metadata(directory).names(directory))) {
            return false;
        }
        for (String run : storage.metadata(directory).names(directory + "/runs")) {
            Ancestor at = storage.ancestors(directory + "/runs/" + run).getFirst();
            if (at.publisher().isPresent() && !isOwn(at)) {
                return false;
            }
        }
        return true;
    }
}
