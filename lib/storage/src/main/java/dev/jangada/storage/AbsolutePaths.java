package dev.jangada.storage;

import dev.jangada.common.ExternalTable;
import dev.jangada.common.Platform;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes paths independent of the working directory. */
public final class AbsolutePaths {
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:/.*|file:.*");

    /** A URI with {@code USER:PASSWORD@}. A password may contain a slash. A port is no password, and S3 has none. */
    private static final Pattern PASSWORD =
            Pattern.compile("((?i:s3a?)://|[A-Za-z][A-Za-z0-9+.-]+://(?![^/:]*:[0-9]+/))[^/:\\[]+:[^@]*(@.*)");

    private AbsolutePaths() {}

    /**
     * Makes a path or glob absolute and removes its {@code .} components. Keeps {@code ..}, whose meaning depends on
     * symbolic links. A URI is returned unchanged.
     *
     * @throws InvalidPathException if this JVM's locale cannot represent the absolute path, or if a URI has a password,
     *     which would reach the replicated log and every message about the job
     */
    public static String of(String path) {
        checkNoPassword(path);
        if (SCHEME.matcher(path).matches()) {
            return path;
        }
        if (Platform.isWindows()) { // A Path cannot hold a wildcard there. A path such as /data may be the workers'.
            String whole = path.startsWith("/") ? path : new File(path).getAbsolutePath();
            return Platform.withSlashes(whole).replaceAll("(?<=[^:])/\\.(?=/|$)", "");
        }
        // The JVM resolves a relative path against the decoded name, which is another directory if decoding failed.
        if (!path.startsWith("/") && Files.notExists(Path.of("").toAbsolutePath())) {
            throw new InvalidPathException(
                    path,
                    "the working directory's name is not valid in this locale, so a relative path needs"
                            + " LC_ALL=C.UTF-8");
        }
        Path absolute = Path.of(path).toAbsolutePath();
        Path cleaned = absolute.getRoot();
        for (Path step : absolute) {
            if (!step.toString().equals(".")) {
                cleaned = cleaned.resolve(step);
            }
        }
        return cleaned.toString();
    }

    /** Throws an {@link InvalidPathException} if a URI has a password. The exception does not contain the password. */
    public static void checkNoPassword(String path) {
        Matcher password = PASSWORD.matcher(path);
        if (ExternalTable.isExternal(path)
                && (password.matches()
                        || path.split("[?&]query=", 2)[0].matches("(?is).*[?&]\\w*(password|token)\\b.*"))) {
            throw new InvalidPathException(
                    path.substring(0, path.indexOf(':')) + "://...",
                    "a location must not contain credentials. Put the password of a database into a secret and add"
                            + " ?secret=NAME, and the token of a catalog into its file of settings");
        } else if (password.matches()) {
            throw new InvalidPathException(
                    password.group(1) + "..." + password.group(2),
                    "a location must not contain credentials. For S3, set AWS_ACCESS_KEY_ID and"
                            + " AWS_SECRET_ACCESS_KEY for the workers, and remove them from this location");
        }
    }
}
