package dev.jangada.worker.access;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives each location one spelling that ends with a slash. One location is then at or below another exactly if its
 * spelling starts with that of the other.
 */
final class Locations {
    /** Some stores and proxies resolve these steps, and others take them for names. */
    private static final Pattern UNCLEAR_STEP = Pattern.compile("(?i)[/\\\\](\\.|%2e){1,2}([/\\\\]|%2f|$)");

    private Locations() {}

    /** Resolves the links of a local path. Returns empty if it is unclear where a location leads. */
    static Optional<String> resolve(String given) {
        String location = ExternalTable.isExternal(given) ? ExternalTable.tableOf(given) : given;
        if (!Storages.isLocal(location)) {
            return UNCLEAR_STEP.matcher(location).find()
                    ? Optional.empty()
                    : Optional.of(withSlash(location.replaceFirst("^(?i:s3a?):", "s3:")));
        }
        try {
            return Optional.of(of(LocalPaths.canonical(Storages.localPath(location))));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    static String of(Path real) {
        return withSlash(real.toString());
    }

    static String withSlash(String location) {
        return location.endsWith("/") ? location : location + "/";
    }

    /** Returns the scheme and the authority of a URI, or a slash for a local path. */
    static String storeOf(String resolved) {
        return resolved.startsWith("/") ? "/" : resolved.replaceFirst("(?s)^([^:]*:(//[^/]*)?/).*", "$1");
    }

    /** Returns empty for a permanent failure, whose message could say whether a path exists. */
    static <T> Optional<T> unlessDenied(Lookup<T> lookup) throws StorageException {
        try {
            return lookup.find();
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A question to the storage. */
    interface Lookup<T> {
        Optional<T> find() throws StorageException;
    }
}
