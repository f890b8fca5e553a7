package dev.jangada.common;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** File operations that differ between operating systems; see {@code docs/reference/platforms.md}. Thread-safe. */
public final class Platform {
    private Platform() {}

    /** Returns whether this is Windows. All other systems that we support follow POSIX. */
    public static boolean isWindows() {
        return File.separatorChar == '\\';
    }

    /** Returns a path with slashes between its names, which is the form that jobs, formats and manifests see. */
    public static String withSlashes(String path) {
        return path.replace(File.separatorChar, '/');
    }

    /** Returns the message that refuses a feature on Windows. */
    public static String refusal(String feature) {
        return feature + " needs Linux or macOS: on Windows, use WSL or a container";
    }

    /** Returns the attributes of a new directory that only its owner can access. On Windows, it inherits its rights. */
    public static FileAttribute<?>[] ownerOnly() {
        FileAttribute<?> permissions =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        return isWindows() ? new FileAttribute<?>[0] : new FileAttribute<?>[] {permissions};
    }

    /** Makes a file's content or a directory's entries durable. On Windows, Java cannot sync a directory. */
    public static void sync(Path path) throws IOException {
        if (isWindows() && Files.isDirectory(path)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
