package dev.jangada.storage.routing;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.local.LocalStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the storage for a path by its scheme. */
public final class Storages {

    private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]+):(/)?.*", Pattern.DOTALL);

    private Storages() {}

    /** Holds the providers, which are looked for when the first path has a scheme. */
    private static final class Providers {
        static final List<StorageProvider> ALL =
                ServiceLoader.load(StorageProvider.class, Storages.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
    }

    /** Passes each call on to the storage of its path: the inputs and the output of a job may lie in several. */
    public static Storage byPath() {
        return RoutingStorage.INSTANCE;
    }

    /**
     * The storage of a file system of {@code java.nio}: inputs are found there and outputs published as on the machine's own.
     *
     * @param paths of a file system in which {@link java.nio.file.Files#move} with {@code ATOMIC_MOVE} replaces a file or an
     *     empty directory, and nothing else, in one step
     */
    public static Storage of(PathResolver paths) {
        return new LocalStorage(paths);
    }

    /**
     * The storage that holds a path. Plain paths and {@code file:} are local; a colon elsewhere in a name means
     * nothing.
     *
     * @throws StorageException if there is none for the scheme
     */
    public static Storage forPath(String path) throws StorageException {
        Matcher matcher = SCHEME.matcher(path);
        if (!matcher.matches() || matcher.group(1).equalsIgnoreCase("file")) {
            return LocalStorage.INSTANCE;
        }
        String scheme = matcher.group(1).toLowerCase(Locale.ROOT);
        for (StorageProvider provider : Providers.ALL) {
            if (provider.schemes().contains(scheme)) {
                return provider.storage();
            }
        }
        if (matcher.group(2) == null) {
            return LocalStorage.INSTANCE;
        }
        for (StorageProvider provider : Providers.ALL) {
            if (provider.servesOtherSchemes()) {
                return provider.storage();
            }
        }
        throw StorageException.permanent("Cannot use " + path + ": there is no storage for " + scheme
                + ": here; give a path that every worker sees, or add the storage's jar, such as jangada-storage-s3, to the"
                + " class path of this program.");
    }

    /** Returns whether a path names the host's own file system, and so may mean something else on another host. */
    public static boolean isLocal(String path) {
        Matcher matcher = SCHEME.matcher(path);
        return !matcher.matches() || matcher.group(1).equalsIgnoreCase("file") || matcher.group(2) == null;
    }

    /**
     * Returns the file that a {@link #isLocal local} path names.
     *
     * @throws StorageException if it is not a valid path
     */
    public static Path localPath(String path) throws StorageException {
        return LocalPaths.absolute(path, path);
    }

    /** Whether a storage is set up by a variable of the environment. */
    public static boolean isSetting(String variable) {
        return Providers.ALL.stream().anyMatch(provider -> provider.isSetting(variable));
    }
}
