package dev.jangada.worker.access;

import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.Rights;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies a caller's {@link PathRights} to one storage query. Without rights, it allows all. Owned by one thread. */
final class QueryRights {
    /** The warehouse, the name, and the path of a file or of the directory of versions within the data set. */
    private static final Pattern IN_DATA_SET =
            Pattern.compile("(?s)(.*)/([^/]+)/((?:versions|history)(?:/[^/]+)?|runs/[^/]+/[^/]+)");

    /** The versions of a data set hold no records, and say no more than the list of the warehouse. */
    private static final Pattern OF_VERSIONS = Pattern.compile("(versions|history)(/[0-9]+\\.(json|made))?");

    private final Optional<PathRights> rights;

    QueryRights(Optional<Rights> rights) {
        this.rights = rights.map(PathRights::new);
    }

    /** Returns why the caller may not read an input. */
    Optional<String> refusalToRead(String input) throws IOException {
        try {
            if (rights.isPresent()) {
                rights.get().checkRead(input);
            }
            return Optional.empty();
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    boolean maySeeOutput(String path) throws IOException {
        return rights.isEmpty()
                || rights.get().mayWrite(path)
                || refusalToRead(path).isEmpty();
    }

    void checkDirectory(String path) throws IOException {
        if (rights.isPresent() && !rights.get().maySee(path)) {
            rights.get().checkRead(path);
        }
    }

    void checkListing(String directory) throws IOException {
        if (rights.isPresent() && !rights.get().isWarehouse(directory)) {
            checkFileOfDataSet(directory);
        }
    }

    void checkFileOfDataSet(String path) throws IOException {
        if (rights.isEmpty()) {
            return;
        }
        Matcher parts = IN_DATA_SET.matcher(path);
        if (parts.matches()) {
            DataSetRef dataSet = DataSetRef.newBuilder()
                    .setWarehouse(parts.group(1))
                    .setName(parts.group(2))
                    .build();
            if (rights.get().isInWarehouse(dataSet)
                    && OF_VERSIONS.matcher(parts.group(3)).matches()) {
                return;
            }
            rights.get().checkDataSet(dataSet);
        }
        rights.get().checkRead(path);
    }
}
