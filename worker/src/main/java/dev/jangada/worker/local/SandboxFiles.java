package dev.jangada.worker.local;

import dev.jangada.storage.fs.UnfollowedLinks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.util.Objects;
import java.util.Set;

/**
 * Opens, moves and deletes files below a directory named {@value #WRITABLE}, which a sandboxed job can write to. At any
 * moment, the job can replace any name there with a symbolic link to another job's files. Each operation therefore
 * uses {@link UnfollowedLinks}. {@link UntrustedFiles} uses this class for every such path. Thread-safe.
 */
final class SandboxFiles {
    /** The name of each directory that a sandboxed job can write to. The job cannot replace that directory itself. */
    static final String WRITABLE = "job.writable";

    private SandboxFiles() {}

    /** Returns whether a path is, or is inside, the writable directory of a sandbox. */
    static boolean covers(Path path) {
        return boundary(path) >= 0;
    }

    private static int boundary(Path path) {
        for (int i = 0; i < path.getNameCount(); i++) {
            if (path.getName(i).toString().equals(WRITABLE)) {
                return i;
            }
        }
        return -1;
    }

    /** Opens a file. The options must include {@link LinkOption#NOFOLLOW_LINKS}. */
    static FileChannel open(Path file, Set<OpenOption> options) throws IOException {
        try (SecureDirectoryStream<Path> parent = UnfollowedLinks.parentOf(root(file), file.toAbsolutePath())) {
            return (FileChannel) parent.newByteChannel(file.getFileName(), options);
        }
    }

    /** Deletes a file or a tree, if it exists. */
    static void delete(Path path) throws IOException {
        UnfollowedLinks.delete(root(path), path.toAbsolutePath());
    }

    /** Moves a regular file to a directory that no job can write to. Does nothing if there is no such file. */
    static void moveOut(Path file, Path target) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Path directory = Files.createDirectories(Objects.requireNonNull(target.getParent()));
        UnfollowedLinks.rename(root(file), file.toAbsolutePath(), target);
        if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) { // The job replaced it after the check.
            UnfollowedLinks.delete(directory, target);
        }
    }

    /** Returns the deepest directory above a path that no job can replace. */
    private static Path root(Path path) {
        Path absolute = path.toAbsolutePath();
        int names = Math.min(boundary(absolute) + 1, absolute.getNameCount() - 1);
        return absolute.getRoot().resolve(absolute.subpath(0, names));
    }
}
