package dev.jangada.worker.local;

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
 * Opens files where jobs can write. A job may have put a link there, to what only its worker can reach: keys, or the worker's own memory
 * in /proc. Within the directory of a sandbox, no link among the directories above is followed either: it could lead to another job's file
 * of the same name. Thread-safe.
 */
public final class UntrustedFiles {
    private UntrustedFiles() {}

    /**
     * As {@link FileChannel#open}.
     *
     * @throws IOException also if there is something else than a regular file
     */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        // For the sentence, and for pipes, whose opening would wait. What is safe against a race is the option below.
        check(file);
        Set<OpenOption> all = new HashSet<>(List.of(options));
        all.add(LinkOption.NOFOLLOW_LINKS);
        return SandboxFiles.covers(file) ? SandboxFiles.open(file, all) : FileChannel.open(file, all);
    }

    /** Throws if something other than a regular file is there. A missing file passes. */
    public static void check(Path file) throws IOException {
        if (isIrregular(file)) {
            throw new IOException(file + " is a link or no regular file, perhaps of a job's making: delete it");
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

    /** The first bytes of a file, {@code most} at most; fails as {@link #open} does. */
    public static byte[] read(Path file, int maxCount) throws IOException {
        try (InputStream in = Channels.newInputStream(open(file))) {
            return in.readNBytes(maxCount);
        }
    }
}
