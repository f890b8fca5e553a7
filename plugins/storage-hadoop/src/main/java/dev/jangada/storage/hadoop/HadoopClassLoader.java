package dev.jangada.storage.hadoop;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.support.HadoopInstallation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Loads the Hadoop client and its adapter in isolation. Only the JDK and SLF4J are shared with Jangada, because a
 * Hadoop installation has different versions of the libraries that Jangada uses.
 */
final class HadoopClassLoader extends URLClassLoader {

    private static final String LOG = "org.slf4j.";

    /** The adapter class, which is loaded by name in the same class loader as Hadoop. */
    private static final String ADAPTER = HadoopClassLoader.class.getPackageName() + ".nio.HadoopPaths";

    private static final String REMEDY =
            "; set HADOOP_HOME to an installation of Hadoop 3 (its share/hadoop/client has the"
                    + " jars), or HADOOP_CLASSPATH to the output of \"hadoop classpath\", for this process and for"
                    + " all workers.";

    static {
        registerAsParallelCapable();
    }

    private HadoopClassLoader(URL[] urls) {
        super("hadoop", urls, ClassLoader.getPlatformClassLoader());
    }

    /** Loads the Hadoop client and returns a resolver that uses it. */
    static PathResolver paths(HadoopInstallation installation) throws StorageException {
        if (!installation.isNamed()) {
            throw StorageException.permanent("Cannot use hdfs: paths: no Hadoop installation is configured" + REMEDY);
        }
        List<Path> classPath;
        try {
            classPath = installation.clientClassPath();
        } catch (IOException e) {
            throw StorageException.permanent("Cannot use the Hadoop installation: " + e.getMessage(), e);
        }
        try {
            List<URL> urls = new ArrayList<>();
            urls.add(HadoopClassLoader.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation());
            for (Path entry : classPath) {
                urls.add(entry.toUri().toURL());
            }
            ClassLoader apart = new HadoopClassLoader(urls.toArray(URL[]::new));
            @SuppressWarnings("unchecked")
            Function<String, Path> adapter = (Function<String, Path>)
                    apart.loadClass(ADAPTER).getConstructor().newInstance();
            return (path, displayAs) -> resolve(adapter, path, displayAs);
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            throw StorageException.permanent(
                    "Cannot use hdfs: paths: there is no Hadoop 3 client in " + classPath + " (" + e + ")" + REMEDY, e);
        }
    }

    private static Path resolve(Function<String, Path> adapter, String path, String displayAs) throws StorageException {
        try {
            return adapter.apply(path);
        } catch (UncheckedIOException e) {
            throw StorageException.temporary(
                    "Cannot reach the file system of " + displayAs + ": " + e.getMessage()
                            + "; check the path, and core-site.xml in HADOOP_CONF_DIR.",
                    e);
        } catch (IllegalArgumentException e) {
            throw StorageException.permanent(
                    "Cannot use the path " + displayAs + ": " + e.getMessage()
                            + "; write hdfs://HOST:PORT/DIRECTORY, or hdfs:///DIRECTORY for the file system in"
                            + " core-site.xml.",
                    e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(LOG)
                ? HadoopClassLoader.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
