package dev.jangada.worker.local;

import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Opens and deletes files in directories that jobs can write to. A job may have planted a link there to a file that
 * only the worker can read, such as a key or the worker's memory in /proc. Inside a sandbox directory, links in parent
 * directories are not followed either, because they could lead to another job's files. Thread-safe.
 */
public final class UntrustedFiles {
    private UntrustedFiles() {}

    /**
     * Like {@link FileChannel#open}, but does not follow links.
     *
     * @throws IOException if the path is not a regular file, or cannot be opened
     */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        // This check gives a clear message and avoids blocking on a pipe. NOFOLLOW_LINKS protects against a race.
        check(file);
        Set<OpenOption> all = new HashSet<>(List.of(options));
        all.add(LinkOption.NOFOLLOW_LINKS);
        return SandboxFiles.covers(file) ? SandboxFiles.open(file, all) : FileChannel.open(file, all);
    }

    /** Throws if the path exists and is not a regular file. */
    public static void check(Path file) throws IOException {
        if (isIrregular(file)) {
            throw new IOException(file + " is a link or not a regular file, and a job may have created it: delete it");
        }
    }

    private static boolean isIrregular(Path file) throws IOException {
        try {
            return !Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isRegularFile();
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Reads the start of a file, up to the given number of bytes. Fails in the same cases as {@link #open}. */
    public static byte[] read(Path file, int maxCount) throws IOException {
        try (InputStream in = Channels.newInputStream(open(file))) {
            return in.readNBytes(maxCount);
        }
    }

    /** Deletes a file or a directory tree, if it exists. Does not follow links, and tolerates concurrent deletion. */
    public static void deleteTree(Path root) throws IOException {
        if (!SandboxFiles.covers(root)) {
            FileTrees.delete(root);
        } else if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            SandboxFiles.delete(root);
        }
    }
}
