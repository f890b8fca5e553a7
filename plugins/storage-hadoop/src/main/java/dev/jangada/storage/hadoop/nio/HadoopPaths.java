package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Resolves paths with a scheme by the configuration of an installation. Throws {@link UncheckedIOException} if a file system can't be
 * reached, and {@link IllegalArgumentException} if a text is no path. Thread-safe.
 */
public final class HadoopPaths implements Function<String, Path> {

    /**
     * A name node has a file complete when a data node has told of its last block. Who asks too early asks again, by default after 0.4 s
     * and up to 5 times. Parts are often small, so here it is after 20 ms and up to 10 times. And a name node that does not answer is asked
     * again, so that the attempts of a task outlast its restart: 10 times in about 11 s, at each layer of the client that retries.
     * What hdfs-site.xml says holds instead.
     */
    private static final Map<String, String> TIMEOUT = Map.of(
            "dfs.client.block.write.locateFollowingBlock.initial.delay.ms", "20",
            "dfs.client.block.write.locateFollowingBlock.retries", "10",
            "dfs.client.retry.policy.enabled", "true",
            "dfs.client.retry.policy.spec", "500,6,2000,4");

    /**
     * Timeouts for servers that fall silent. A call to a name node is tried 12 times, so with these it fails within the default attempt
     * timeout. Hadoop's own defaults are 120 s for an answer (older versions wait for ever), 15 minutes for a connection, and 8 minutes
     * for a write to a data node. The site files take precedence.
     */
    private static final Map<String, String> TIMEOUTS = Map.of(
            "ipc.client.rpc-timeout.ms", "40000",
            "ipc.client.connect.timeout", "10000",
            "ipc.client.connect.max.retries.on.timeouts", "1",
            "dfs.datanode.socket.write.timeout", "120000");

    private static final Set<String> DEFAULT_FILES = Set.of("core-default.xml", "hdfs-default.xml");

    private final Configuration configuration;
    /** By what users write, such as {@code hdfs:///}, and by their own addresses. */
    private final Map<URI, HadoopFileSystem> written = new ConcurrentHashMap<>();

    private final Map<String, HadoopFileSystem> fileSystems = new ConcurrentHashMap<>();

    /** Loaded by name. */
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
        // Not parsed as a URI: names may have characters that have a meaning there.
        String scheme = text.substring(0, colon).toLowerCase(Locale.ROOT);
        URI place = URI.create(scheme + text.substring(colon, slash) + "/");
        return written.computeIfAbsent(place, this::connect).getPath(text.substring(slash));
    }

    private HadoopFileSystem connect(URI place) {
        return withOwnClasses(() -> {
            try {
                FileSystem files = FileSystem.get(place, configuration);
                return fileSystems.computeIfAbsent(
                        server(files.getUri()), uri -> new HadoopFileSystem(files, configuration));
            } catch (IOException e) {
                throw new UncheckedIOException(HadoopErrors.reason(e), e);
            }
        });
    }

    /** What all names of a host have in common, so that a file has one path however its host is called. */
    private static String server(URI uri) {
        String host = uri.getHost() == null ? "" : uri.getHost();
        try {
            host = InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            // the name of a group of name nodes, which hdfs-site.xml explains
        }
        return uri.getScheme() + "://" + host + ":" + uri.getPort();
    }

    /** Hadoop looks for its plugins with the thread's class loader, which may be a job's. */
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
