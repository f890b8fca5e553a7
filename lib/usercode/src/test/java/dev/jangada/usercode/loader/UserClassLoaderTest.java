package dev.jangada.usercode.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobDefinition;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

class UserClassLoaderTest {
    private static final String SERVICES = "META-INF/services/com.example.Rule";

    @TempDir
    private Path directory;

    private Path jar(String name, String entry, String text) throws IOException {
        Path jar = directory.resolve(name);
        try (OutputStream file = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    /** Returns a loader with the framework's classes and one of its libraries. */
    private URLClassLoader framework() throws IOException {
        URL library = jar("ours.jar", SERVICES, "com.example.Ours\n").toUri().toURL();
        return new URLClassLoader(new URL[] {library}, UserClassLoaderTest.class.getClassLoader());
    }

    @Test
    void serviceFilesOfTheFrameworkDoNotReachAJob() throws IOException {
        Path own = jar("own.jar", SERVICES, "com.example.Own\n");
        try (URLClassLoader framework = framework();
                UserClassLoader loader = new UserClassLoader(List.of(own), framework)) {
            assertThat(Collections.list(framework.getResources(SERVICES))).hasSize(1);
            assertThat(Collections.list(loader.getResources(SERVICES)))
                    .singleElement()
                    .satisfies(url -> assertThat(url.toString()).contains("own.jar"));
        }
        try (URLClassLoader framework = framework();
                UserClassLoader loader = new UserClassLoader(List.of(), framework)) {
            assertThat(loader.getResource(SERVICES)).isNull();
        }
    }

    /** Old libraries such as xml-apis bring copies of these classes, which a plain class path ignores. */
    @Test
    void packagesOfTheJdkComeFromTheJdk() throws IOException, ClassNotFoundException {
        for (Class<?> type : List.of(DocumentBuilderFactory.class, Document.class)) {
            Path fat = jar(type.getSimpleName() + ".jar", type.getName().replace('.', '/') + ".class", "a copy");
            try (UserClassLoader loader =
                    new UserClassLoader(List.of(fat), UserClassLoaderTest.class.getClassLoader())) {
                assertThat(loader.loadClass(type.getName())).isEqualTo(type);
            }
        }
    }

    @Test
    void servicesOfAllModulesOfTheJdkAreFound() throws IOException {
        try (UserClassLoader loader = new UserClassLoader(List.of(), UserClassLoaderTest.class.getClassLoader())) {
            // The application class loader defines jdk.compiler.
            assertThat(ServiceLoader.load(ToolProvider.class, loader))
                    .extracting(ToolProvider::name)
                    .contains("javac");
        }
    }

    @Test
    void onlyClassesOfTheFrameworkAreShared() throws IOException, ClassNotFoundException {
        try (URLClassLoader framework = framework();
                UserClassLoader loader = new UserClassLoader(List.of(), framework)) {
            assertThat(loader.loadClass(JobDefinition.class.getName())).isEqualTo(JobDefinition.class);
            assertThat(loader.loadClass("java.sql.Driver").getName()).isEqualTo("java.sql.Driver");
            assertThatThrownBy(() -> loader.loadClass(Assertions.class.getName()))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }
}
