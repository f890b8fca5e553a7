package dev.jangada.client.internal.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathLibrariesTest {
    @TempDir
    private Path directory;

    private static final class Program {}

    private Path jar(String name, String entry, String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest)) {
            jar.putNextEntry(new ZipEntry(entry));
        }
        return directory.resolve(name);
    }

    private static List<Path> libraries(Path... classPath) {
        return ClassPathLibraries.of(
                Stream.of(classPath).map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }

    @Test
    void librariesComeInOrderWithThoseThatTheirManifestsName() throws IOException {
        Path first = jar("first.jar", "A.class", "named.jar missing.jar");
        Path named = jar("named.jar", "B.class", "first.jar");
        Path last = jar("last.jar", "C.class", "");

        assertThat(libraries(first, directory.resolve("gone.jar"), last)).containsExactly(first, named, last);
    }

    /** {@code mvn exec:java} loads a program in this way. */
    @Test
    void programWithItsOwnLoaderHasTheEntriesOfThatLoader() throws Exception {
        Path classes = ClassLocations.locationOf(Program.class);
        Path module = Files.createDirectory(directory.resolve("other module"));
        Path library = jar("a library.jar", "A.class", "");
        URL[] urls = {
            classes.toUri().toURL(), module.toUri().toURL(), library.toUri().toURL()
        };

        try (URLClassLoader loader = new URLClassLoader(urls, null)) {
            Class<?> program = loader.loadClass(Program.class.getName());

            assertThat(ClassLocations.toShip(program)).startsWith(classes, module);
            assertThat(ClassLocations.classPathOf(program).split(File.pathSeparator, -1))
                    .startsWith(classes.toString(), module.toString(), library.toString());
        }
    }

    @Test
    void dependenciesOfTheFrameworkAreShippedOnlyIfTheyWereChosen() throws IOException {
        Path framework = jar("cli.jar", "dev/jangada/cli/JangadaCommand.class", "jackson.jar grpc.jar");
        Path jackson = jar("jackson.jar", "A.class", "");
        Path grpc = jar("grpc.jar", "B.class", "");
        Path own = jar("own.jar", "C.class", "");

        assertThat(libraries(framework)).isEmpty();
        assertThat(libraries(framework, jackson)).containsExactly(jackson);
        assertThat(libraries(framework, jackson, grpc, own)).containsExactly(own);
    }

    @Test
    void aDirectoryIsPackedButOfTheWorkingDirectoryOnlyTheClasses() throws IOException {
        Files.writeString(directory.resolve("settings.properties"), "a=b");

        try (ZipFile resources = new ZipFile(libraries(directory).get(0).toFile());
                ZipFile working = new ZipFile(libraries(Path.of(".")).get(0).toFile())) {
            assertThat(resources.stream().map(ZipEntry::getName)).containsExactly("settings.properties");
            assertThat(working.stream().map(ZipEntry::getName)).isNotEmpty().allMatch(name -> name.endsWith(".class"));
        }
    }
}
