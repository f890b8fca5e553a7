package dev.jangada.storage.fingerprint;

import dev.jangada.common.Checksums;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.local.LocalStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Summarizes the input files that one host sees, so that two hosts can check that they would read the same bytes.
 *
 * <p>Names, lengths and modification times must always match. They are not sufficient, because copy tools preserve
 * them. Small inputs are also compared by content, so identical copies pass. Larger inputs are compared by change time
 * (ctime), which is the same for all clients of a shared file system and which no copy preserves.
 *
 * @param files the number of files; -1 in {@link #UNLISTED}
 * @param bytes their total length
 * @param listing a hash of their paths, lengths and modification times
 * @param changeTimes a hash of their change times
 * @param newestNanos the latest change time
 * @param content a hash of their bytes; 0 if they are too large or too many
 */
public record InputFingerprint(int files, long bytes, long listing, long changeTimes, long newestNanos, long content) {
    /** The fingerprint of an input that does not exist or cannot be read. */
    public static final InputFingerprint UNLISTED = new InputFingerprint(-1, 0, 0, 0, 0, 0);

    /**
     * The largest input that is hashed. The client, the planner and each worker read it, which takes a few
     * milliseconds.
     */
    static final long MAX_HASHED_BYTES = 4 << 20;

    private static final int MAX_HASHED_FILES = 256;
    private static final int BYTES = Integer.BYTES + 5 * Long.BYTES;

    /**
     * Computes the fingerprint of a local file, directory or glob.
     *
     * @return {@link #UNLISTED} if the input is missing or unreadable
     * @throws StorageException if the file system has a temporary failure
     */
    public static InputFingerprint of(String pattern) throws StorageException {
        try {
            return of(LocalStorage.INSTANCE.list(pattern));
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return UNLISTED;
        }
    }

    /** Computes the fingerprint of local files that were just listed. */
    public static InputFingerprint of(List<InputFile> files) throws StorageException {
        MessageDigest listing = Checksums.sha256();
        MessageDigest changeTimes = Checksums.sha256();
        long newest = Long.MIN_VALUE;
        long bytes = 0;
        for (InputFile file : files) {
            listing.update((file.path() + "\0" + file.length() + "\0" + (file.version() >>> Integer.SIZE) + "\0")
                    .getBytes(StandardCharsets.UTF_8));
            StorageRetries.reportProgress();
            long changed = changedNanos(file);
            changeTimes.update(ByteBuffer.allocate(Long.BYTES).putLong(changed).array());
            newest = Math.max(newest, changed);
            bytes += file.length();
        }
        boolean isSmall = bytes <= MAX_HASHED_BYTES && files.size() <= MAX_HASHED_FILES;
        return new InputFingerprint(
                files.size(), bytes, first(listing), first(changeTimes), newest, isSmall ? content(files) : 0);
    }

    private static long changedNanos(InputFile file) throws StorageException {
        try {
            return ((FileTime) Files.getAttribute(Path.of(file.path()), "unix:ctime")).to(TimeUnit.NANOSECONDS);
        } catch (UnsupportedOperationException | IllegalArgumentException notUnix) {
            return 0;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static long content(List<InputFile> files) throws StorageException {
        MessageDigest digest = Checksums.sha256();
        for (InputFile file : files) {
            try (InputStream in = Files.newInputStream(Path.of(file.path()))) {
                digest.update(in.readNBytes((int) file.length()));
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        return first(digest) | 1;
    }

    private static StorageException unreadable(InputFile file, IOException e) {
        return LocalPaths.failure("Cannot read " + file.displayName(), e, "check that it is still there and readable");
    }

    private static long first(MessageDigest digest) {
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    /** Returns whether both hosts would read the same bytes. */
    public boolean isSame(InputFingerprint other) {
        return files == other.files
                && listing == other.listing
                && content == other.content
                && (content != 0 || changeTimes == other.changeTimes);
    }

    /**
     * Returns whether a later listing, possibly from another host, shows the same input. The listing may include newer
     * files if the older ones are the very same files. The directory is then shared, and the job ignores the newer
     * files.
     */
    public boolean isSeenIn(List<InputFile> later) throws StorageException {
        if (later.size() <= files || files == 0) {
            return isSame(of(later));
        }
        List<InputFile> older = new ArrayList<>();
        for (InputFile file : later) {
            if (changedNanos(file) <= newestNanos) {
                older.add(file);
            }
        }
        return equals(of(older));
    }

    /** Returns a text such as {@code 2 files of 120 bytes}. */
    public String describe() {
        if (files <= 0) {
            return files == 0 ? "an empty directory" : "nothing readable there";
        }
        return files + (files == 1 ? " file of " : " files of ") + bytes + " bytes";
    }

    /** Returns the bytes that {@link #decode} reads. */
    public byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putInt(files)
                .putLong(bytes)
                .putLong(listing)
                .putLong(changeTimes)
                .putLong(newestNanos)
                .putLong(content)
                .array();
    }

    /**
     * Decodes a fingerprint.
     *
     * @throws IllegalArgumentException if there are too few bytes
     */
    public static InputFingerprint decode(byte[] bytes) {
        if (bytes.length < BYTES) {
            throw new IllegalArgumentException("the input fingerprint has only " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new InputFingerprint(in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}
