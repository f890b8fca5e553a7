package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Resolves URIs to paths, using the configuration of a Hadoop installation. Throws {@link UncheckedIOException} if a
 * file system is unreachable, and {@link IllegalArgumentException} if a path is malformed. Thread-safe.
 */
public final class HadoopPaths implements Function<String, Path> {

    /**
     * Retry settings. Values in hdfs-site.xml take precedence.
     *
     * <p>Closing a file polls the NameNode until a DataNode has reported the last block. Hadoop waits 0.4 s at first
     * and polls up to 5 times. Parts are often small, so these settings wait 20 ms and poll up to 10 times.
     *
     * <p>Calls to an unavailable NameNode are retried 10 times in about 11 s, at each layer of the client that retries.
     * A task's attempts thus survive a NameNode restart.
     */
    private static final Map<String, String> TIMEOUT = Map.of(
            "dfs.client.block.write.locateFollowingBlock.initial.delay.ms", "20",
            "dfs.client.block.write.locateFollowingBlock.retries", "10",
            "dfs.client.retry.policy.enabled", "true",
            "dfs.client.retry.policy.spec", "500,6,2000,4");

    /**
     * Timeouts for unresponsive servers. A NameNode call is tried 12 times, so with these values it fails within the
     * default attempt timeout. Hadoop's defaults are 120 s for a response (unlimited in older versions), 15 minutes for
     * a connection, and 8 minutes for a write to a DataNode. The site files take precedence.
     */
    private static final Map<String, String> TIMEOUTS = Map.of(
            "ipc.client.rpc-timeout.ms", "40000",
            "ipc.client.connect.timeout", "10000",
            "ipc.client.connect.max.retries.on.timeouts", "1",
            "dfs.datanode.socket.write.timeout", "120000");

    private static final Set<String> DEFAULT_FILES = Set.of("core-default.xml", "hdfs-default.xml");

    private final Configuration configuration;
    /**
     * File systems by the URI that the user wrote, such as {@code hdfs:///}. The next map is keyed by {@link #server}.
     */
    private final Map<URI, HadoopFileSystem> written = new ConcurrentHashMap<>();

    private final Map<String, HadoopFileSystem> fileSystems = new ConcurrentHashMap<>();

    /** Called by reflection from {@code HadoopClassLoader}. */
    public HadoopPaths() {
        configuration = withOwnClasses(HdfsConfiguration::new);
        configuration.setClassLoader(HadoopPaths.class.getClassLoader());
        TIMEOUT.forEach(this::setDefault);
        TIMEOUTS.forEach(this::setDefault);
    }

    private void setDefault(String name, String value) {
        String @Nullable [] files = configuration.getPropertySources(name);
        if (files == null || DEFAULT_FILES.contains(files[files.length - 1])) {
            configuration.set(name, value);
        }
    }

    @Override
    public Path apply(String text) {
        int colon = text.indexOf(':');
        int slash = text.startsWith("//", colon + 1) ? text.indexOf('/', colon + 3) : colon + 1;
        if (slash <= colon || slash == text.length()) {
            throw new IllegalArgumentException("it has no directory");
        }
        // The path is not parsed as a URI, because file names may contain reserved characters.
        String scheme = text.substring(0, colon).toLowerCase(Locale.ROOT);
        URI place = URI.create(scheme + text.substring(colon, slash) + "/");
        return written.computeIfAbsent(place, this::connect).getPath(text.substring(slash));
    }

    private HadoopFileSystem connect(URI place) {
        return withOwnClasses(() -> {
            try {
                FileSystem files = FileSystem.get(place, configuration);
                return fileSystems.computeIfAbsent(server(files), uri -> new HadoopFileSystem(files, configuration));
            } catch (IOException e) {
                throw new UncheckedIOException(HadoopErrors.reason(e), e);
            }
        });
    }

    /**
     * Returns a key that differs between file systems, and is equal for all names of one HDFS, so that each file has
     * one path. The host alone is not enough: {@code abfs://prod@account} has its container before the host, and
     * {@code gs://my_bucket} has no host at all.
     */
    private static String server(FileSystem files) {
        URI uri = files.getUri();
        // A subclass can be a view of several clusters.
        String name = files.getClass() == DistributedFileSystem.class
                ? files.getCanonicalServiceName()
                : uri.getRawAuthority();
        return uri.getScheme() + "://" + name;
    }

    /**
     * Runs code with this class's loader as the context class loader. Hadoop finds its plugins through that loader,
     * which may otherwise be a job's.
     */
    static <T> T withOwnClasses(Supplier<T> what) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(HadoopPaths.class.getClassLoader());
        try {
            return what.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
