package dev.jangada.client.internal.classpath;

import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import dev.jangada.storage.fs.FileTrees;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles a program that was started as {@code java WordCount.java}. The source launcher keeps its classes in memory
 * and does not expose their bytes, so they must be compiled again for upload.
 */
public final class SourceFileCompiler {
    private SourceFileCompiler() {}

    /** Returns the source file that {@code type} was launched from, or empty if it was loaded from a class file. */
    public static Optional<Path> of(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null
                || source.getLocation() == null
                || !source.getLocation().getPath().endsWith(".java")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(source.getLocation().toURI()));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Compiles a source file into a jar.
     *
     * @return a temporary jar that is deleted when this JVM exits
     * @throws InvalidJobException if the file does not compile, for example because it changed after launch
     */
    public static Path compile(Path source) {
        return compile(source, System.getProperty("java.class.path", "") + File.pathSeparator);
    }

    /** Compiles a source file into a jar, against the classes on a class path; see {@link #compile(Path)}. */
    public static Path compile(Path source, String classPath) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    source + " cannot be compiled because this Java runtime has no compiler: use a JDK",
                    null);
        }
        try {
            Path classes = Files.createTempDirectory("jangada-source");
            try {
                compile(compiler, source, classPath, classes);
                Path jar = Files.createTempFile("jangada-source", ".jar");
                jar.toFile().deleteOnExit();
                return Files.write(jar, ClassDirectoryJar.of(classes));
            } finally {
                FileTrees.delete(classes);
            }
        } catch (IOException e) {
            throw new InvalidJobException(
                    Fault.REQUEST,
                    "cannot write the compiled classes of " + source + " to a temporary file: " + e.getMessage(),
                    e);
        }
    }

    private static void compile(JavaCompiler compiler, Path source, String classPath, Path classes) throws IOException {
        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of(
                    "-proc:none",
                    "-g",
                    "-nowarn",
                    "-Xdiags:verbose",
                    "-d",
                    classes.toString(),
                    "-encoding",
                    "UTF-8",
                    "-classpath",
                    classPath);
            if (!compiler.getTask(messages, files, null, options, null, files.getJavaFileObjects(source))
                    .call()) {
                throw new InvalidJobException(
                        Fault.DEFINITION,
                        source + " does not compile:\n" + messages + CompileHints.forErrors(messages.toString()),
                        null);
            }
        }
    }
}
