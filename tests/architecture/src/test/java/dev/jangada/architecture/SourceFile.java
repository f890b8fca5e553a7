package dev.jangada.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.SimpleJavaFileObject;

/** A Java source file, read from disk or built by a test. Its path is relative to the project root. */
final class SourceFile extends SimpleJavaFileObject {
    private final String path;
    private final String text;

    SourceFile(String path, String text) {
        super(URI.create("string:///" + path), Kind.SOURCE);
        this.path = path;
        this.text = text;
    }

    static SourceFile read(Path project, Path file) {
        try {
            return new SourceFile(project.relativize(file).toString().replace('\\', '/'), Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Returns the project root. */
    static Path project() throws IOException {
        return Path.of(System.getProperty("basedir", ""), "../..").toRealPath();
    }

    /** Returns the main and test sources of all modules. */
    static List<SourceFile> ofAllModules() throws IOException {
        Path project = project();
        try (Stream<Path> modules = Files.find(project, 2, (path, attributes) -> isModule(path))) {
            List<Path> roots = modules.flatMap(
                            each -> Stream.of(each.resolve("src/main/java"), each.resolve("src/test/java")))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
            return roots.stream().flatMap(root -> below(project, root)).toList();
        }
    }

    /** Projects nested in a module are not modules of the build. */
    private static boolean isModule(Path directory) {
        return Files.exists(directory.resolve("pom.xml")) && !Files.exists(directory.resolveSibling("src"));
    }

    private static Stream<SourceFile> below(Path project, Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files
                    .filter(each -> each.toString().endsWith(".java"))
                    .sorted()
                    .map(each -> read(project, each))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String path() {
        return path;
    }

    String text() {
        return text;
    }

    boolean isMain() {
        return path.contains("src/main/java/");
    }

    boolean isTest() {
        return path.contains("src/test/java/");
    }

    boolean isPackageInfo() {
        return path.endsWith("/package-info.java");
    }

    String folder() {
        return path.substring(0, path.lastIndexOf('/'));
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
