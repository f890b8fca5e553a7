package dev.jangada.hadoop.task;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;

/**
 * The local file system of a task. Hadoop loads it by name.
 *
 * <p>If it is the job's default file system, relative paths refer to the driver's working directory. Hadoop's local
 * runner puts the links to the cache files there too, so this class finds those links in both places.
 *
 * <p>A worker may lack a cache file that the driver has shipped, so the driver's path leads to the worker's copy.
 * Thread-safe.
 */
public final class TaskFileSystem extends LocalFileSystem {
    private static final java.nio.file.Path TASK_DIRECTORY =
            java.nio.file.Path.of("").toAbsolutePath();

    /** Hadoop's default of 4 KiB costs a system call for each 4 KiB of a file. */
    private static final int MIN_BUFFER_BYTES = 128 << 10;

    /** The copies of the shipped cache files, by their paths on the driver's host. A JVM serves only one job. */
    private static final Map<java.nio.file.Path, java.nio.file.Path> COPIES = new ConcurrentHashMap<>();

    /** Creates the file system. */
    public TaskFileSystem() {
        super(new Raw());
    }

    static void addCopy(java.nio.file.Path original, java.nio.file.Path copy) {
        COPIES.put(original, copy);
    }

    private static final class Raw extends RawLocalFileSystem {
        @Override
        public File pathToFile(Path path) {
            java.nio.file.Path file = super.pathToFile(path).toPath();
            java.nio.file.Path base =
                    java.nio.file.Path.of(getWorkingDirectory().toUri().getPath());
            if (file.startsWith(base) && !file.equals(base)) {
                java.nio.file.Path relative = base.relativize(file);
                if (Files.isSymbolicLink(TASK_DIRECTORY.resolve(relative.getName(0)))) {
                    return TASK_DIRECTORY.resolve(relative).toFile();
                }
            }
            for (java.nio.file.Path original = file; original != null; original = original.getParent()) {
                java.nio.file.Path copy = COPIES.get(original);
                // A shipped directory may be above the job's output, which the copy does not have.
                if (copy != null && Files.exists(copy.resolve(original.relativize(file)))) {
                    return copy.resolve(original.relativize(file)).toFile();
                }
            }
            return file.toFile();
        }

        @Override
        public FSDataInputStream open(Path path, int bufferSize) throws IOException {
            return super.open(path, Math.max(MIN_BUFFER_BYTES, bufferSize));
        }

        @Override
        public FSDataOutputStream create(
                Path path,
                FsPermission permission,
                boolean overwrite,
                int bufferSize,
                short replication,
                long blockSize,
                Progressable progress)
                throws IOException {
            return super.create(
                    path,
                    permission,
                    overwrite,
                    Math.max(MIN_BUFFER_BYTES, bufferSize),
                    replication,
                    blockSize,
                    progress);
        }

        /** Without its native library, Hadoop would start {@code chmod} for each file and directory. */
        @Override
        public void setPermission(Path path, FsPermission permission) throws IOException {
            if (permission.getStickyBit()) {
                super.setPermission(path, permission);
            } else {
                Files.setPosixFilePermissions(
                        pathToFile(path).toPath(),
                        PosixFilePermissions.fromString(permission.getUserAction().SYMBOL
                                + permission.getGroupAction().SYMBOL
                                + permission.getOtherAction().SYMBOL));
            }
        }
    }
}
