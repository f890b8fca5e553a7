package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FSDataOutputStreamBuilder;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem.HdfsDataOutputStreamBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Implements the operations of {@link java.nio.file.Files} on one Hadoop file system. Where Hadoop's semantics differ,
 * this class follows {@code java.nio}: missing parents are not created, and creating an existing directory fails.
 * Thread-safe.
 */
final class HadoopFileSystemProvider extends FileSystemProvider {

    private final HadoopFileSystem files;

    HadoopFileSystemProvider(HadoopFileSystem files) {
        this.files = files;
    }

    /** A Hadoop call on a path. */
    @FunctionalInterface
    private interface Operation<T> {
        T run(org.apache.hadoop.fs.Path path) throws IOException;
    }

    private static <T> T run(Path path, Operation<T> operation) throws IOException {
        try {
            return operation.run(HadoopPath.of(path).hadoop());
        } catch (IOException e) {
            throw HadoopErrors.translated(e, path.toString());
        }
    }

    private FileStatus status(Path path) throws IOException {
        FileStatus listed = HadoopPath.of(path).takeListed();
        return listed != null ? listed : run(path, files.hadoop()::getFileStatus);
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if (!options.contains(StandardOpenOption.WRITE) && !options.contains(StandardOpenOption.APPEND)) {
            return run(path, file -> new HadoopReadChannel(files.hadoop(), file));
        }
        if (options.contains(StandardOpenOption.CREATE_NEW)) {
            return new HadoopWriteChannel(run(path, file -> create(file, false)));
        }
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            return new HadoopWriteChannel(run(path, file -> create(file, true)));
        }
        if (options.contains(StandardOpenOption.CREATE)) {
            try {
                return new HadoopWriteChannel(run(path, file -> create(file, false)));
            } catch (java.nio.file.FileAlreadyExistsException e) {
                // Open the existing file. Another process may have it open, so the lease is taken only at the first
                // write.
            }
        }
        long length = status(path).getLen();
        return new HadoopWriteChannel(
                length, () -> run(path, file -> build(files.hadoop().appendFile(file))));
    }

    private FSDataOutputStream create(org.apache.hadoop.fs.Path file, boolean replaces) throws IOException {
        FSDataOutputStreamBuilder<?, ?> builder = files.hadoop().createFile(file);
        if (builder instanceof HdfsDataOutputStreamBuilder hdfs) {
            hdfs.replicate(); // With erasure coding, hsync does nothing.
        }
        return build(builder.overwrite(replaces));
    }

    /** Opens a stream that syncs each block when it is full, because hsync covers only the current block. */
    private FSDataOutputStream build(FSDataOutputStreamBuilder<?, ?> builder) throws IOException {
        if (builder instanceof HdfsDataOutputStreamBuilder hdfs) {
            hdfs.syncBlock();
        } else if (files.prefix().startsWith("hdfs:")) {
            throw new IOException("fs.hdfs.impl maps this path to "
                    + files.hadoop().getClass().getSimpleName()
                    + ", which may not sync files or rename them atomically");
        }
        return builder.build();
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        if (!status(directory).isDirectory()) {
            throw new NotDirectoryException(directory.toString());
        }
        List<Path> children = new ArrayList<>();
        RemoteIterator<FileStatus> entries = run(directory, files.hadoop()::listStatusIterator);
        while (run(directory, path -> entries.hasNext())) {
            FileStatus entry = run(directory, path -> entries.next());
            HadoopPath child = (HadoopPath) directory.resolve(entry.getPath().getName());
            if (filter.accept(child)) {
                children.add(child.listed(entry));
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return children.iterator();
            }

            @Override
            public void close() {}
        };
    }

    /**
     * Creates the directory under a temporary name and renames it, because Hadoop's mkdir succeeds on an existing
     * directory.
     */
    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        Path draft = directory.resolveSibling(".jangada-~new-" + UUID.randomUUID());
        FileContext context = files.context();
        run(draft, path -> {
            context.mkdir(path, permission(attributes), false);
            return path;
        });
        try {
            run(directory, path -> {
                context.rename(HadoopPath.of(draft).hadoop(), path, Options.Rename.NONE);
                return path;
            });
        } catch (IOException e) {
            run(draft, path -> files.hadoop().delete(path, true));
            throw e;
        }
    }

    private static FsPermission permission(FileAttribute<?>... attributes) {
        for (FileAttribute<?> attribute : attributes) {
            if (attribute.value() instanceof Set<?> granted) {
                int mode = 0;
                for (PosixFilePermission each : PosixFilePermission.values()) { // From the highest bit to the lowest.
                    mode = mode << 1 | (granted.contains(each) ? 1 : 0);
                }
                return new FsPermission((short) mode);
            }
        }
        return FsPermission.getDirDefault();
    }

    @Override
    public void delete(Path path) throws IOException {
        if (!run(path, file -> files.hadoop().delete(file, false))) {
            throw new NoSuchFileException(path.toString());
        }
    }

    /**
     * Renames atomically. With {@code ATOMIC_MOVE} it replaces a file or an empty directory, as POSIX does. Otherwise
     * it replaces nothing.
     */
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        Options.Rename how = Arrays.asList(options).contains(StandardCopyOption.ATOMIC_MOVE)
                ? Options.Rename.OVERWRITE
                : Options.Rename.NONE;
        FileContext context = files.context();
        run(source, path -> {
            context.rename(path, HadoopPath.of(target).hadoop(), how);
            return path;
        });
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        if (modes.length == 0) {
            run(path, files.hadoop()::getFileStatus);
        }
        for (AccessMode mode : modes) {
            FsAction action = switch (mode) {
                case READ -> FsAction.READ;
                case WRITE -> FsAction.WRITE;
                case EXECUTE -> FsAction.EXECUTE;
            };
            run(path, file -> {
                files.hadoop().access(file, action);
                return file;
            });
        }
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return type.cast(new HadoopAttributes(status(path)));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw new UnsupportedOperationException(attributes);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return null;
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException(attribute);
    }

    @Override
    public boolean isSameFile(Path path, Path other) {
        return path.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
    }

    @Override
    public boolean isHidden(Path path) {
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public String getScheme() {
        return files.hadoop().getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return files;
    }

    @Override
    public Path getPath(URI uri) {
        return files.getPath(uri.getPath());
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileStore getFileStore(Path path) {
        throw new UnsupportedOperationException();
    }
}
