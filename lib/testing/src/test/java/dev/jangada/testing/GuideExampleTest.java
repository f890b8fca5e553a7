package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the test that the job guide shows, of the program that the guide begins with. */
class GuideExampleTest {
    private static final String IMPORTS = """
            import static dev.jangada.api.type.Type.*;
            import static org.junit.jupiter.api.Assertions.*;
            import dev.jangada.api.*;
            import dev.jangada.testing.*;
            import java.util.*;
            import org.junit.jupiter.api.Test;
            """;

    @TempDir
    private Path directory;

    /** The first Java code below a heading. */
    private static String code(String guide, String heading) {
        int section = guide.indexOf(heading);
        int start = guide.indexOf("```java\n", section) + "```java\n".length();
        assertThat(section).as(heading).isNotNegative();
        return guide.substring(start, guide.indexOf("```", start));
    }

    @Test
    void theTestInTheGuidePasses() throws Exception {
        String guide = Files.readString(Path.of("../..", "docs", "job-guide.md"));
        Path program = directory.resolve("LongWords.java");
        Path test = directory.resolve("LongWordsTest.java");
        Files.writeString(program, IMPORTS + code(guide, "# Job guide"));
        Files.writeString(test, IMPORTS + code(guide, "## Test a program"));

        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        List<String> options = List.of("-d", directory.toString(), "-cp", System.getProperty("java.class.path"));
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var sources = files.getJavaFileObjects(program, test);
            boolean isCompiled = compiler.getTask(messages, files, null, options, null, sources)
                    .call();
            assertThat(isCompiled).as(messages.toString()).isTrue();
        }

        URL[] classes = {directory.toUri().toURL()};
        int tests = 0;
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("LongWordsTest");
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            for (Method method : type.getDeclaredMethods()) {
                if (Optional.ofNullable(method.getAnnotation(Test.class)).isPresent()) {
                    method.setAccessible(true);
                    method.invoke(constructor.newInstance());
                    tests++;
                }
            }
        }
        assertThat(tests).isPositive();
    }
}
