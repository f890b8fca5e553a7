package dev.jangada.storage.fs;

import dev.jangada.common.Platform;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Converts user-supplied paths to {@link Path} objects, inspects them, and converts file system errors to user-facing
 * messages.
 */
public final class LocalPaths {

    /** Resolves paths in the default file system. */
    public static final PathResolver RESOLVER = new PathResolver() {
        @Override
        public Path absolute(String path, String displayAs) throws StorageException {
            return LocalPaths.absolute(path, displayAs);
        }

        @Override
        public String withoutScheme(String path) throws StorageException {
            return LocalPaths.withoutScheme(path);
        }
    };

    private LocalPaths() {}

    /**
     * Removes a {@code file:} prefix with an empty or local authority. The rest is a plain path and is not
     * percent-decoded. The result has slashes between its names.
     */
    static String withoutScheme(String given) throws StorageException {
        String path = Platform.withSlashes(given);
        if (!path.toLowerCase(Locale.ROOT).startsWith("file:")) {
            return path;
        }
        String rest = path.substring("file:".length());
        if (!rest.startsWith("//")) {
            return rest;
        }
        int slash = rest.indexOf('/', 2);
        String authority = slash < 0 ? rest.substring(2) : rest.substring(2, slash);
        if (slash < 0 || !(authority.isEmpty() || authority.equals("localhost"))) {
            throw StorageException.permanent(
                    "Cannot use " + path + ": a file: path must not name a host; write file:///directory/name.");
        }
        return rest.substring(slash);
    }

    /**
     * Returns the absolute form of a user's path. A path with {@code ..} is not normalized, because its meaning depends
     * on symbolic links.
     */
    public static Path absolute(String path, String displayAs) throws StorageException {
        String plain = withoutScheme(path);
        if (plain.isEmpty()) {
            throw StorageException.permanent("A path is empty: give the name of a file or directory.");
        }
        try {
            Path absolute = Path.of(Platform.isWindows() ? plain.replaceFirst("^/(?=[A-Za-z]:)", "") : plain)
                    .toAbsolutePath();
            return absolute.toString().contains("..") ? absolute : absolute.normalize();
        } catch (InvalidPathException e) {
            throw StorageException.permanent(
                    "Cannot use the path " + displayAs + ": " + e.getReason()
                            + (Platform.isWindows()
                                    ? "; choose another."
                                    : "; rename it, or run with LC_ALL=C.UTF-8 if the name is not ASCII."),
                    e);
        }
    }

    /**
     * Resolves the symbolic links in the existing part of a path and appends the rest. As in the kernel, {@code ..}
     * applies after the preceding links are resolved.
     */
    public static Path canonical(Path path) throws IOException {
        Path at = path.getRoot();
        for (Path step : path) {
            Path parent = at.getParent();
            if (step.toString().equals("..")) {
                at = parent == null ? at : parent;
            } else if (!step.toString().equals(".")) {
                Path next = at.resolve(step);
                at = Files.exists(next) ? next.toRealPath() : next;
            }
        }
        return at;
    }

    /** Returns an equivalent path without {@code ..}. Resolves symbolic links only if the path contains {@code ..}. */
    public static Path withoutUpwardSteps(Path path) throws IOException {
        for (Path step : path) {
            if (step.toString().equals("..")) {
                return canonical(path);
            }
        }
        return path.normalize();
    }

    public static boolean isEmptyDirectory(Path path) throws IOException {
        return isDirectory(path) && children(path).isEmpty();
    }

    /**
     * Returns whether a path exists, even as a broken link.
     *
     * @throws IOException if a remote file system fails
     */
    public static boolean present(Path path) throws IOException {
        if (path.getFileSystem() == FileSystems.getDefault()) {
            return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                    || (Mounts.refresh(path) && Files.exists(path, LinkOption.NOFOLLOW_LINKS));
        }
        try {
            Files.readAttributes(path, BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException | NotDirectoryException e) {
            return false;
        }
    }

    /**
     * Returns whether a path is a directory. Unlike {@link Files#isDirectory}, this throws on an I/O error, because a
     * false result could cause data to be deleted or replaced.
     */
    public static boolean isDirectory(Path path) throws IOException {
        Mounts.refresh(path);
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).isDirectory();
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns whether a path resolves to a directory. A broken link gives false, but an unavailable server throws. */
    public static boolean leadsToDirectory(Path path) throws IOException {
        return path.getFileSystem() == FileSystems.getDefault()
                ? Files.isDirectory(path)
                : present(path) && isDirectory(path);
    }

    /**
     * Returns a string that parses back to the same path. Throws if the name's bytes cannot be represented as a string.
     */
    public static String text(Path path) throws StorageException {
        String text = Platform.withSlashes(path.toString());
        try {
            if (path.getFileSystem().getPath(text).equals(path)) {
                return text;
            }
        } catch (InvalidPathException e) {
            throw unencodableName(text, e);
        }
        throw unencodableName(text, null);
    }

    /**
     * Returns a string that is equal for all paths to a file: the URI of its real path. Hard links count as separate
     * files, as they do for {@code cat} and {@code grep -r}.
     */
    public static String identity(Path path) throws IOException {
        return path.toRealPath().toUri().toString();
    }

    private static StorageException unencodableName(String text, @Nullable Throwable cause) {
        return StorageException.permanent(
                "Cannot use " + text + ": its name is not text in the encoding of this process; run with"
                        + " LC_ALL=C.UTF-8, and rename it if it is not UTF-8.",
                cause);
    }

    /** Resolves a name in a directory. Throws if the file system cannot represent the name. */
    public static Path child(Path directory, String name) throws StorageException {
        try {
            return directory.resolve(name);
        } catch (InvalidPathException e) {
            if (directory.getFileSystem() != FileSystems.getDefault() || Platform.isWindows()) {
                throw StorageException.permanent(
                        "Cannot use the name " + name + " in " + directory + ": " + e.getReason() + "; choose another.",
                        e);
            }
            throw unencodableName(name, e);
        }
    }

    /** Returns the entries of a directory, in no particular order. */
    public static List<Path> children(Path directory) throws IOException {
        RegularFiles.check(directory);
        StorageRetries.reportProgress();
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(children::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException(e.getMessage(), e);
        }
        return children;
    }

    /** Returns the reason for a failure, as a clause for a message. */
    static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "it does not exist";
        }
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (e instanceof NotDirectoryException) {
            return "it is not a directory";
        }
        if (e instanceof FileSystemException failure && failure.getReason() != null) {
            return failure.getReason();
        }
        String message = e.getMessage();
        return message == null ? e.getClass().getSimpleName() : message;
    }

    /**
     * Returns an exception whose message gives the operation, the reason and the remedy. A full disk overrides the
     * given remedy. A permission error is permanent, and other errors are temporary.
     */
    public static StorageException failure(String tried, IOException e, String remedy) {
        if (e instanceof StorageException already) {
            return already;
        }
        String reason = reason(e);
        String lower = reason.toLowerCase(Locale.ROOT);
        boolean isFull = lower.matches("(?s).*(no space left|not enough space|quota.* exceeded).*");
        String message = tried + ": " + reason + "; " + (isFull ? "free some space there" : remedy) + ".";
        if (isFull) {
            return StorageException.full(message, e);
        }
        return e instanceof AccessDeniedException
                ? StorageException.permanent(message, e)
                : StorageException.temporary(message, e);
    }
}
