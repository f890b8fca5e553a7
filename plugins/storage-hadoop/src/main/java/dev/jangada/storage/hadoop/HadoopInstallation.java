package dev.jangada.storage.hadoop;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.PathResolver;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The client jars and the configuration of a Hadoop installation, found through Hadoop's standard environment
 * variables.
 *
 * @param classPath the directories and jars
 */
record HadoopInstallation(List<Path> classPath) {

    private static final String HOME = "HADOOP_HOME";
    private static final String CONFIGURATION = "HADOOP_CONF_DIR";
    private static final String CLASS_PATH = "HADOOP_CLASSPATH";
    /** The adapter class, which is loaded by name in the same class loader as Hadoop. */
    private static final String ADAPTER = HadoopInstallation.class.getPackageName() + ".nio.HadoopPaths";

    private static final String REMEDY =
            "; set HADOOP_HOME to an installation of Hadoop 3 (its share/hadoop/client has the"
                    + " jars), or HADOOP_CLASSPATH to the output of \"hadoop classpath\", for this process and for all workers.";

    static boolean isNamed(Map<String, String> environment) {
        return environment.containsKey(HOME) || environment.containsKey(CLASS_PATH);
    }

    static HadoopInstallation of(Map<String, String> environment) throws StorageException {
        if (!isNamed(environment)) {
            throw StorageException.permanent("Cannot use hdfs: paths: no Hadoop installation is configured" + REMEDY);
        }
        List<Path> found = new ArrayList<>();
        String home = environment.getOrDefault(HOME, "");
        String configuration = environment.getOrDefault(CONFIGURATION, home.isEmpty() ? "" : home + "/etc/hadoop");
        if (!configuration.isEmpty()) {
            found.add(Path.of(configuration));
        }
        try {
            for (String entry : environment.getOrDefault(CLASS_PATH, "").split(File.pathSeparator)) {
                add(found, entry);
            }
            if (!home.isEmpty()) {
                add(found, home + "/share/hadoop/client/*");
            }
        } catch (IOException e) {
            throw StorageException.permanent("Cannot read the Hadoop installation: " + e, e);
        }
        return new HadoopInstallation(found);
    }

    /** Adds a class path entry. {@code DIRECTORY/*} means all jars in the directory. */
    private static void add(List<Path> found, String entry) throws IOException {
        if (!entry.endsWith("/*")) {
            if (!entry.isBlank()) {
                found.add(Path.of(entry));
            }
            return;
        }
        Path directory = Path.of(entry.substring(0, entry.length() - 2));
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "*.jar")) {
                for (Path jar : jars) {
                    // Hadoop's test cluster jar contains conflicting versions of the client's classes.
                    if (!jar.getFileName().toString().contains("minicluster")) {
                        found.add(jar);
                    }
                }
            }
        }
    }

    /** Loads the Hadoop client and returns a resolver that uses it. */
    PathResolver paths() throws StorageException {
        try {
            List<URL> urls = new ArrayList<>();
            urls.add(HadoopInstallation.class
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
                            + "; write hdfs://HOST:PORT/DIRECTORY, or hdfs:///DIRECTORY for the file system in core-site.xml.",
                    e);
        }
    }
}
