package dev.jangada.client.internal.classpath;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Finds the libraries that a program was started with, so that its job gets the classes that its main method has. */
public final class ClassPathLibraries {
    /** Masters accept 100 jars for a job; the rest is left for the job's own classes and for {@code --library}. */
    private static final int MAX_LIBRARIES = 90;

    private ClassPathLibraries() {}

    /** Returns the libraries on the class path of this JVM; see {@link #of}. */
    public static List<Path> ofThisProgram() {
        return of(System.getProperty("java.class.path", ""));
    }

    /** Returns the libraries of the program that contains a class, even if a tool such as Maven has loaded it. */
    public static List<Path> ofProgramWith(Class<?> type) {
        return of(ClassLocations.classPathOf(type));
    }

    /**
     * Returns the entries of a class path as jars, in order, with those that their manifests name. Directories are
     * packed into temporary jars. The framework is left out, and so are its dependencies if all of them are there, as
     * with {@code lib/*}.
     *
     * @return no jars if there are more than a job can have; a missing class then fails the job with advice on
     *     {@code --library}
     * @throws InvalidJobException if a directory cannot be packed
     */
    static List<Path> of(String classPath) {
        Set<Path> entries = new LinkedHashSet<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (!entry.isEmpty()) {
                add(Path.of(entry).toAbsolutePath().normalize(), entries);
            }
        }
        for (Path entry : List.copyOf(entries)) {
            if (ClassLocations.isFramework(entry)) {
                List<Path> dependencies = namedByManifest(entry).stream()
                        .filter(path -> Files.exists(path) && !ClassLocations.isFramework(path))
                        .toList();
                if (entries.containsAll(dependencies)) {
                    dependencies.forEach(entries::remove);
                }
                entries.remove(entry);
            }
        }
        return entries.size() > MAX_LIBRARIES
                ? List.of()
                : entries.stream()
                        .map(entry -> Files.isDirectory(entry) ? pack(entry) : entry)
                        .toList();
    }

    private static void add(Path entry, Set<Path> entries) {
        if (Files.exists(entry) && entries.add(entry) && !ClassLocations.isFramework(entry)) {
            namedByManifest(entry).forEach(named -> add(named, entries));
        }
    }

    private static List<Path> namedByManifest(Path jar) {
        List<Path> named = new ArrayList<>();
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            String value =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            for (String url : value == null || value.isBlank()
                    ? new String[0]
                    : value.strip().split("\\s+", -1)) {
                URI location = jar.toUri().resolve(url);
                if ("file".equals(location.getScheme())) {
                    named.add(Path.of(location).normalize());
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // A directory has no manifest, and the JVM also ignores entries that it cannot read.
        }
        return named;
    }

    /** The working directory often holds inputs and private files too, so only its classes are packed. */
    static Path pack(Path directory) {
        boolean isWorkingDirectory = directory.equals(Path.of("").toAbsolutePath());
        Predicate<Path> wanted = file -> !isWorkingDirectory || file.toString().endsWith(".class");
        try {
            Path jar = Files.createTempFile("jangada-library", ".jar");
            jar.toFile().deleteOnExit();
            return Files.write(jar, ClassDirectoryJar.of(directory, wanted));
        } catch (IOException | java.io.UncheckedIOException e) {
            throw new InvalidJobException(
                    Fault.REQUEST, "cannot pack " + directory + ", which is on the class path: " + e.getMessage(), e);
        }
    }
}
