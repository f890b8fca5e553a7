package dev.jangada.worker.local;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;

/** Creates directories that only their owner can access, on systems with POSIX permissions. */
public final class PrivateDirectories {
    private PrivateDirectories() {}

    /** Creates a directory and its missing parents. Existing directories keep their permissions. */
    public static void create(Path directory) throws IOException {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
    }

    /**
     * Creates the directory that all workers of an operating system user share on a file system. A sandbox hides it,
     * and so also hides workers that start later.
     */
    static Path ofWorkers(Path fileSystem, UserPrincipal self) throws IOException {
        Path directory = fileSystem.resolve("jangada-workers-" + self.getName());
        create(directory);
        if (!Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(self) || Files.isSymbolicLink(directory)) {
            throw new IOException(directory + " is a link, or belongs to another user");
        }
        return directory;
    }
}
