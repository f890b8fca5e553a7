package dev.jangada.storage.hadoop.nio;

import java.net.URI;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hadoop.fs.FileStatus;
import org.jspecify.annotations.Nullable;

/** A path in a Hadoop file system. Name operations are delegated to a path of the default file system. Thread-safe. */
final class HadoopPath implements Path {

    private final HadoopFileSystem files;
    private final Path names;
    /**
     * The status from the directory listing that produced this path. It saves one request, and is used at most once.
     */
    private final AtomicReference<@Nullable FileStatus> listed = new AtomicReference<>();

    HadoopPath(HadoopFileSystem files, Path names) {
        this.files = files;
        this.names = names;
    }

    static HadoopPath of(Path path) {
        if (path instanceof HadoopPath mine) {
            return mine;
        }
        throw new ProviderMismatchException(path.toString());
    }

    HadoopPath listed(FileStatus status) {
        listed.set(status);
        return this;
    }

    @Nullable
    FileStatus takeListed() {
        return listed.getAndSet(null);
    }

    org.apache.hadoop.fs.Path hadoop() {
        URI place = files.hadoop().getUri();
        return new org.apache.hadoop.fs.Path(
                place.getScheme(), place.getAuthority(), names.toAbsolutePath().toString());
    }

    private HadoopPath with(Path other) {
        return new HadoopPath(files, other);
    }

    private @Nullable HadoopPath withNullable(@Nullable Path other) {
        return other == null ? null : with(other);
    }

    @Override
    public HadoopFileSystem getFileSystem() {
        return files;
    }

    @Override
    public boolean isAbsolute() {
        return names.isAbsolute();
    }

    @Override
    public @Nullable Path getRoot() {
        return withNullable(names.getRoot());
    }

    @Override
    public @Nullable Path getFileName() {
        return withNullable(names.getFileName());
    }

    @Override
    public @Nullable Path getParent() {
        return withNullable(names.getParent());
    }

    @Override
    public int getNameCount() {
        return names.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return with(names.getName(index));
    }

    @Override
    public Path subpath(int begin, int end) {
        return with(names.subpath(begin, end));
    }

    private boolean isNear(Path other) {
        return other instanceof HadoopPath path && path.files == files;
    }

    @Override
    public boolean startsWith(Path other) {
        return isNear(other) && names.startsWith(of(other).names);
    }

    @Override
    public boolean endsWith(Path other) {
        return isNear(other) && names.endsWith(of(other).names);
    }

    @Override
    public Path normalize() {
        return with(names.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return with(names.resolve(of(other).names));
    }

    @Override
    public Path relativize(Path other) {
        return with(names.relativize(of(other).names));
    }

    @Override
    public URI toUri() {
        return hadoop().toUri();
    }

    @Override
    public Path toAbsolutePath() {
        return with(names.toAbsolutePath());
    }

    /** Returns the normalized absolute path. This file system has no symbolic links. */
    @Override
    public Path toRealPath(LinkOption... options) {
        return with(names.toAbsolutePath().normalize());
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int compareTo(Path other) {
        return names.compareTo(of(other).names);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HadoopPath path && path.files == files && path.names.equals(names);
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }

    /** Returns the path. An absolute path includes the scheme and authority, so it is valid in any process. */
    @Override
    public String toString() {
        return isAbsolute() ? files.prefix() + names : names.toString();
    }
}
