package dev.jangada.pipe;

import dev.jangada.common.Platform;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Packs the files that a job's commands need into one archive, and unpacks it on workers. The archive is a ZIP file
 * with sorted entries and fixed times, so unchanged files keep their digest and are not uploaded again. Thread-safe.
 */
public final class ShippedFiles {
    /**
     * Linux refuses to run a file that is open for writing, and a process that is starting briefly holds all open files
     * of its parent. Starting a command therefore takes the read lock, and unpacking a file the write lock.
     */
    static final ReadWriteLock EXECUTION = new ReentrantReadWriteLock();

    /** The archive is held in memory by the client and by every master, like a jar. */
    private static final int MAX_PACKED_BYTES = 256 << 20;

    private static final long MAX_UNPACKED_BYTES = 4L << 30;
    private static final int MAX_FILES = 100_000;
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(1980, 2, 1, 0, 0);
    private static final String TOO_LARGE = "the shipped files exceed the limit of " + MAX_FILES + " files, "
            + (MAX_UNPACKED_BYTES >> 30) + " GiB, or " + (MAX_PACKED_BYTES >> 20)
            + " MiB after compression: pass large data as an input, and install large libraries on the workers";

    private ShippedFiles() {}

    /**
     * Returns the name under which a file is shipped by default.
     *
     * @throws IllegalArgumentException if the path is a root directory
     */
    public static String nameOf(Path path) {
        Path name = path.toAbsolutePath().normalize().getFileName();
        if (name == null) {
            throw new IllegalArgumentException("cannot ship " + path + ": name a file or a directory below it");
        }
        return name.toString();
    }

    /**
     * Returns a copy of a map with one more file.
     *
     * @throws IllegalArgumentException if the name is not a plain relative path, or another file has it
     */
    public static SortedMap<String, Path> with(Map<String, Path> files, String name, Path path) {
        if (!isValid(name) || path.toString().isEmpty()) {
            throw new IllegalArgumentException("cannot ship '" + path + "' as '" + name
                    + "': give a path, and a relative name without . or .., such as lib/words.txt");
        }
        SortedMap<String, Path> more = new TreeMap<>(files);
        Path other = more.put(name, path.toAbsolutePath());
        if (other != null && !other.normalize().equals(path.toAbsolutePath().normalize())) {
            throw new IllegalArgumentException(
                    "both " + other + " and " + path + " would be shipped as " + name + ": give one another name");
        }
        return Collections.unmodifiableSortedMap(more);
    }

    private static boolean isValid(String name) {
        return Stream.of(name.split("/", -1)).noneMatch(part -> part.isEmpty() || part.matches("\\.\\.?"));
    }

    /**
     * Packs files and directories. Symbolic links are followed.
     *
     * @param files the local paths, by their names in the working directory of a command
     * @throws IOException if a file cannot be read, or the files are too large; the message is for the user
     */
    public static byte[] pack(Map<String, Path> files) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        long unpackedBytes = 0;
        try (ZipOutputStream zip = new ZipOutputStream(packed)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, Path> file : expand(files).entrySet()) {
                boolean isDirectory = Files.isDirectory(file.getValue());
                ZipEntry entry = new ZipEntry(file.getKey() + (isDirectory ? "/" : ""));
                entry.setTimeLocal(FIXED_TIME);
                zip.putNextEntry(entry);
                if (!isDirectory) {
                    unpackedBytes += copy(file.getValue(), zip, packed);
                }
                if (unpackedBytes > MAX_UNPACKED_BYTES) {
                    throw new IOException(TOO_LARGE);
                }
            }
        }
        return packed.toByteArray();
    }

    private static long copy(Path file, ZipOutputStream zip, ByteArrayOutputStream packed) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("the shipped file " + file + " is not a readable file: fix it, or leave it out");
        }
        long copied = 0;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                zip.write(buffer, 0, count);
                copied += count;
                if (packed.size() > MAX_PACKED_BYTES) {
                    throw new IOException(TOO_LARGE);
                }
            }
        }
        return copied;
    }

    /** Replaces each directory with itself and its contents. */
    private static SortedMap<String, Path> expand(Map<String, Path> files) throws IOException {
        SortedMap<String, Path> all = new TreeMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            Path root = file.getValue();
            if (!Files.exists(root)) {
                throw new IOException("the file " + root + " does not exist, so it cannot be shipped: check its path");
            }
            try (Stream<Path> tree = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                for (Path path : tree.limit(MAX_FILES + 1L).toList()) {
                    String name = path.equals(root)
                            ? file.getKey()
                            : file.getKey() + "/"
                                    + Platform.withSlashes(root.relativize(path).toString());
                    Path other = all.put(name, path);
                    if (other != null && !Files.isSameFile(other, path)) {
                        throw new IOException("both " + other + " and " + path + " would be shipped as " + name
                                + ": give one another name");
                    }
                }
            } catch (UncheckedIOException e) {
                throw new IOException("cannot list the shipped directory " + root + ": " + e.getCause(), e);
            }
            if (all.size() > MAX_FILES) {
                throw new IOException(TOO_LARGE);
            }
        }
        return all;
    }

    /**
     * Unpacks an archive into a new directory, unless that exists. The files are executable and read-only. The
     * directory appears atomically, so several processes may call this at once.
     */
    public static void unpack(InputStream archive, Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = Files.createDirectories(Objects.requireNonNull(directory.getParent()));
        Path draft = Files.createTempDirectory(parent, "unpacking-");
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(archive))) {
            long bytesLeft = MAX_UNPACKED_BYTES;
            int count = 0;
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName().replaceFirst("/$", "");
                if (!isValid(name) || ++count > MAX_FILES) {
                    throw CommandException.permanent("the archive of the shipped files has an invalid entry: " + name);
                } else if (entry.isDirectory()) {
                    Files.createDirectories(draft.resolve(name));
                } else {
                    bytesLeft -= write(zip, draft.resolve(name), bytesLeft);
                }
            }
            Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.isDirectory(directory)) { // Otherwise another process was faster.
                throw e;
            }
        } finally {
            WorkingDirectory.delete(draft);
        }
    }

    private static long write(InputStream content, Path file, long maxBytes) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        long written = 0;
        EXECUTION.writeLock().lock();
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            byte[] buffer = new byte[1 << 13];
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                written += count;
                if (written > maxBytes) {
                    throw CommandException.permanent(TOO_LARGE);
                }
                out.write(buffer, 0, count);
                CommandScope.current().progressed();
            }
        } finally {
            EXECUTION.writeLock().unlock();
        }
        if (!Platform.isWindows()) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-xr-xr-x"));
        }
        return written;
    }

    /** Returns a scope that ships files to commands outside a worker. Closing it deletes the copies. */
    public static CommandScope localScope(Map<String, Path> files) throws IOException {
        byte[] archive = pack(files);
        Path root = Files.createTempDirectory("jangada-commands-");
        return new CommandScope() {
            @Override
            public Optional<Path> shippedFiles() throws IOException {
                unpack(new ByteArrayInputStream(archive), root.resolve("files"));
                return Optional.of(root.resolve("files"));
            }

            @Override
            public void close() throws IOException {
                super.close();
                WorkingDirectory.delete(root);
            }
        };
    }
}
