package dev.jangada.tables;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.tables.inspect.RecordSuggester;
import dev.jangada.testing.LocalRun;
import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * Does what a newcomer does: pastes the output of {@code jangada schema} into a program that copies a file to Parquet.
 */
final class SuggestedCopy {

    private SuggestedCopy() {}

    /** Compiles a suggestion in a new folder of {@code directory}, and returns the Parquet file that it writes. */
    static byte[] of(RecordSuggester.Suggestion suggestion, String name, byte[] content, Path directory)
            throws Exception {
        Path classes = Files.createTempDirectory(directory, "classes");
        Path source = Files.writeString(
                classes.resolve("Copy.java"),
                suggestion.source() + "public class Copy { public static Object format() { return "
                        + suggestion.format() + "; } }");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler()
                        .run(null, errors, errors, "-proc:none", "-encoding", "UTF-8", source.toString())
                != 0) {
            throw new AssertionError("does not compile: " + errors.toString(StandardCharsets.UTF_8));
        }
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, SuggestedCopy.class.getClassLoader())) {
            ReadFormat<?> format =
                    (ReadFormat<?>) loader.loadClass("Copy").getMethod("format").invoke(null);
            if (suggestion.format().contains(".rows()")) {
                return LocalRun.of(job -> job.read(format).write(Parquet.output()))
                        .file(name, content)
                        .run()
                        .bytes();
            }
            List<?> records = TableFiles.read(format, name, content);
            return TableFiles.write(Parquet.output(), loader.loadClass("Item"), records);
        }
    }
}
