package dev.jangada.storage.routing;

import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.local.LocalStorage;
import dev.jangada.storage.table.Tables;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects the storage for a path by its URI scheme. */
public final class Storages {

    private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]+):(/)?.*", Pattern.DOTALL);

    private Storages() {}

    /** Loads the providers lazily, on first use. */
    private static final class Providers {
        static final List<StorageProvider> ALL =
                ServiceLoader.load(StorageProvider.class, Storages.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
    }

    /**
     * Returns a storage that forwards each call by the path's scheme. A job's inputs and output may be in different
     * storages.
     */
    public static Storage byPath() {
        return RoutingStorage.INSTANCE;
    }

    /**
     * Returns a storage for a {@code java.nio} file system. It lists inputs and publishes outputs in the same way as
     * the local storage.
     *
     * @param paths the resolver of a file system in which {@link java.nio.file.Files#move} with {@code ATOMIC_MOVE} is
     *     atomic, and replaces only a file or an empty directory
     */
    public static Storage of(PathResolver paths) {
        return new LocalStorage(paths);
    }

    /**
     * Returns the storage for a path. Plain paths and {@code file:} URIs are local, and so is a file name that merely
     * contains a colon.
     *
     * @throws StorageException if no provider supports the scheme, or if the URI has a password
     */
    public static Storage forPath(String path) throws StorageException {
        Matcher matcher = SCHEME.matcher(path);
        if (!matcher.matches() || matcher.group(1).equalsIgnoreCase("file")) {
            return LocalStorage.INSTANCE;
        }
        try {
            AbsolutePaths.checkNoPassword(path); // The messages of a storage name the path, and reach the masters.
        } catch (InvalidPathException e) {
            throw StorageException.permanent("Cannot use " + e.getInput() + ": " + e.getReason() + ".");
        }
        String scheme = matcher.group(1).toLowerCase(Locale.ROOT);
        Optional<StorageProvider> provider = providerOf(path);
        if (provider.isPresent()) {
            return provider.get().storage();
        } else if (matcher.group(2) == null) {
            return LocalStorage.INSTANCE;
        }
        throw StorageException.permanent("Cannot use " + path + ": there is no storage for " + scheme
                + ": here; give a path that every worker sees, or add the storage's jar, such as"
                + " jangada-storage-s3, to the"
                + " class path of this program.");
    }

    /** Returns the provider that serves the scheme of a URI. Returns empty for a local path. */
    public static Optional<StorageProvider> providerOf(String path) {
        Matcher matcher = SCHEME.matcher(path);
        if (!matcher.matches() || matcher.group(1).equalsIgnoreCase("file")) {
            return Optional.empty();
        }
        String scheme = matcher.group(1).toLowerCase(Locale.ROOT);
        return Providers.ALL.stream()
                .filter(provider -> provider.schemes().contains(scheme))
                .findFirst()
                .or(() -> Providers.ALL.stream()
                        .filter(provider -> matcher.group(2) != null && provider.servesOtherSchemes())
                        .findFirst());
    }

    /**
     * Returns the {@link JobIdentity#tag tag} of the job that published a directory, or an empty string if the
     * directory is not an output. Blocks on the storage.
     */
    public static String publisherTag(String path) throws StorageException {
        return new Tables(byPath()).publisherTag(path);
    }

    /**
     * Returns the {@link InputFile#versionSum} of a file, directory or glob, or empty if it is missing or unreadable.
     *
     * @throws StorageException if the storage has a temporary failure
     */
    public static OptionalLong versionSum(String pattern) throws StorageException {
        try {
            return OptionalLong.of(InputFile.versionSum(byPath().list(pattern, pattern)));
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return OptionalLong.empty();
        }
    }

    /** Returns whether {@link Storage#checkDisjoint} refuses some inputs for an output. */
    public static boolean overlap(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        try {
            byPath().checkDisjoint(inputs, files, output);
            return false;
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return true;
        }
    }

    /** Returns whether a path is on the host's own file system, and so may name a different file on another host. */
    public static boolean isLocal(String path) {
        Matcher matcher = SCHEME.matcher(path);
        return !matcher.matches() || matcher.group(1).equalsIgnoreCase("file") || matcher.group(2) == null;
    }

    /**
     * Converts a {@link #isLocal local} path string to an absolute path.
     *
     * @throws StorageException if the path is invalid
     */
    public static Path localPath(String path) throws StorageException {
        return LocalPaths.absolute(path, path);
    }

    /** Returns whether an environment variable configures any storage. */
    public static boolean isSetting(String variable) {
        return Providers.ALL.stream().anyMatch(provider -> provider.isSetting(variable));
    }

    /** Returns the providers of all installed storages. */
    public static List<StorageProvider> providers() {
        return Providers.ALL;
    }
}
