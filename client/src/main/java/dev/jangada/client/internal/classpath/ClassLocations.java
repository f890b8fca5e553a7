package dev.jangada.client.internal.classpath;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.zip.ZipFile;

/**
 * Finds the jars and directories to upload for a job class. These are the location of the class itself and, if that is
 * a directory, the other class directories on the class path, which are usually sibling modules. Jangada's own modules
 * are excluded.
 */
public final class ClassLocations {
    private static final String FRAMEWORK_PACKAGE = "dev.jangada.";

    /** A jar or directory that contains one of these classes is a Jangada module. */
    private static final List<String> ANCHORS = List.of(
            "dev/jangada/api/JobDefinition.class",
            "dev/jangada/benchmarks/package-info.class",
            "dev/jangada/cli/JangadaCommand.class",
            "dev/jangada/client/Jangada.class",
            "dev/jangada/common/Causes.class",
            "dev/jangada/console/ConsoleExtension.class",
            "dev/jangada/core/command/Command.class",
            "dev/jangada/data/Warehouse.class",
            "dev/jangada/embedded/EmbeddedCluster.class",
            "dev/jangada/engine/MapRunner.class",
            "dev/jangada/examples/WordCount.class",
            "dev/jangada/formats/package-info.class",
            "dev/jangada/master/Master.class",
            "dev/jangada/pipe/PipeOperator.class",
            "dev/jangada/planner/package-info.class",
            "dev/jangada/protocol/Errors.class",
            "dev/jangada/scripts/ScriptJob.class",
            "dev/jangada/security/Security.class",
            "dev/jangada/simulator/Simulation.class",
            "dev/jangada/sql/Sql.class",
            "dev/jangada/storage/Storage.class",
            "dev/jangada/tables/Csv.class",
            "dev/jangada/usercode/loader/UserClassLoader.class",
            "dev/jangada/worker/Worker.class");

    private ClassLocations() {}

    /** Returns the locations to upload for {@code type}, its own location first. */
    public static List<Path> toShip(Class<?> type) {
        Set<Path> locations = new LinkedHashSet<>();
        Path own = locationOf(type);
        // A user's fat jar must be uploaded even though it contains Jangada's classes.
        if (!(type.getName().startsWith(FRAMEWORK_PACKAGE) && isFramework(own))) {
            locations.add(own);
        }
        if (Files.isDirectory(own)) {
            for (String entry : classPathOf(type).split(File.pathSeparator)) {
                Path directory = Path.of(entry).toAbsolutePath().normalize();
                if (Files.isDirectory(directory) && !isFramework(directory)) {
                    locations.add(directory);
                }
            }
        }
        // The Kotlin compiler inserts calls of its library into nearly every class.
        for (Annotation annotation : type.getAnnotations()) {
            if (annotation.annotationType().getName().equals("kotlin.Metadata")) {
                locations.add(locationOf(annotation.annotationType()));
            }
        }
        return List.copyOf(locations);
    }

    /**
     * Returns the class path of the program that contains {@code type}. Under {@code mvn exec:java}, the class path of
     * the JVM is that of Maven, and only the loader of the class knows the program's entries.
     */
    static String classPathOf(Class<?> type) {
        StringJoiner entries = new StringJoiner(File.pathSeparator);
        if (type.getClassLoader() instanceof URLClassLoader loader) {
            for (URL url : loader.getURLs()) {
                try {
                    if (url.getProtocol().equals("file")) {
                        entries.add(Path.of(url.toURI()).toString());
                    }
                } catch (URISyntaxException | IllegalArgumentException e) {
                    entries.add(url.getPath()); // The URL was made without escaping, so it holds the plain path.
                }
            }
        }
        return entries.add(System.getProperty("java.class.path", "")).toString();
    }

    /** Returns the jar from which a class was loaded. A directory is packed into a temporary jar. */
    public static Path jarOf(Class<?> type) {
        Path location = locationOf(type);
        return Files.isDirectory(location) ? ClassPathLibraries.pack(location) : location;
    }

    /** Returns the jar or directory from which a class was loaded, or a copy if that is inside another jar. */
    public static Path locationOf(Class<?> type) {
        if (type.isHidden()) {
            throw new InvalidJobException(
                    Fault.DEFINITION,
                    "a lambda runs only in an embedded cluster: write a class that implements JobDefinition",
                    null);
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            throw unknown(type, null);
        }
        try {
            if (source.getLocation().getProtocol().equals("jar")) {
                return NestedJars.copyOf(source.getLocation());
            }
            URI location = source.getLocation().toURI();
            return Path.of(location).toAbsolutePath().normalize();
        } catch (IOException
                | URISyntaxException
                | IllegalArgumentException
                | java.nio.file.FileSystemNotFoundException e) {
            throw unknown(type, e);
        }
    }

    private static InvalidJobException unknown(Class<?> type, @org.jspecify.annotations.Nullable Exception cause) {
        return new InvalidJobException(
                Fault.DEFINITION,
                "cannot tell which jar or directory " + type.getName()
                        + " comes from: put the class in a jar and use Job.jar",
                cause);
    }

    static boolean isFramework(Path location) {
        if (Files.isDirectory(location)) {
            return ANCHORS.stream().anyMatch(anchor -> Files.exists(location.resolve(anchor)));
        }
        try (ZipFile jar = new ZipFile(location.toFile())) {
            return ANCHORS.stream().anyMatch(anchor -> jar.getEntry(anchor) != null);
        } catch (IOException e) {
            return false; // Not a Jangada jar. The error is reported when the file is read for upload.
        }
    }
}
