package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileContext;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a Hadoop file system to {@code java.nio}. Supports only the operations that inputs and outputs need.
 * Thread-safe.
 */
final class HadoopFileSystem extends FileSystem {

    private final org.apache.hadoop.fs.FileSystem hadoop;
    private final Configuration configuration;
    private final HadoopFileSystemProvider provider = new HadoopFileSystemProvider(this);
    private final String prefix;
    private @Nullable FileContext context;

    HadoopFileSystem(org.apache.hadoop.fs.FileSystem hadoop, Configuration configuration) {
        this.hadoop = hadoop;
        this.configuration = configuration;
        String uri = hadoop.getUri().toString();
        this.prefix = uri.endsWith("/") ? uri.substring(0, uri.length() - 1) : uri;
    }

    org.apache.hadoop.fs.FileSystem hadoop() {
        return hadoop;
    }

    /** Returns the Hadoop interface that has atomic renames. Not every file system supports it. */
    synchronized FileContext context() throws IOException {
        FileContext known = context;
        if (known == null) {
            known = HadoopPaths.withOwnClasses(() -> {
                try {
                    return FileContext.getFileContext(hadoop.getUri(), configuration);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            context = known;
        }
        return known;
    }

    /** Returns the scheme and authority with which every absolute path starts. */
    String prefix() {
        return prefix;
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    /** Returns a path. An absolute path may start with {@link #prefix}. */
    @Override
    public HadoopPath getPath(String first, String... more) {
        String plain = first.startsWith(prefix + "/") ? first.substring(prefix.length()) : first;
        if (plain.indexOf(':') >= 0 && hadoop.getScheme().equals("hdfs")) {
            throw new InvalidPathException(plain, "HDFS does not allow a colon in a name");
        }
        return new HadoopPath(this, FileSystems.getDefault().getPath(plain, more));
    }

    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        return FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }

    /** Does nothing: Hadoop closes its file systems when the process ends. */
    @Override
    public void close() {}
}
