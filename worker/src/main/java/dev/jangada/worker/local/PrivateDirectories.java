package dev.jangada.worker.local;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates directories that no other user of the machine can look into, where the system knows users. */
public final class PrivateDirectories {
    private PrivateDirectories() {}

    /** Creates {@code directory} and what is missing above it; one that is there stays as it is. */
    public static void create(Path directory) throws IOException {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
    }
}
