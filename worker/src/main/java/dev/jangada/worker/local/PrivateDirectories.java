package dev.jangada.worker.local;

import dev.jangada.common.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/** Creates directories for workers in places that other users can write to. */
final class PrivateDirectories {
    private PrivateDirectories() {}

    /**
     * Creates the directory that all workers of an operating system user share on a file system. A sandbox hides it,
     * and so also hides workers that start later.
     */
    static Path ofWorkers(Path fileSystem, UserPrincipal self) throws IOException {
        Path directory = fileSystem.resolve("jangada-workers-" + self.getName());
        Files.createDirectories(directory, Platform.ownerOnly());
        if (!Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(self) || Files.isSymbolicLink(directory)) {
            throw new IOException(directory + " is a link, or belongs to another user");
        }
        return directory;
    }
}
