package dev.jangada.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every operator has an example in its Javadoc, and that the examples compile. */
class JavadocExamplesTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/jangada/api");
    private static final List<String> OPERATOR_INTERFACES =
            List.of("JobBuilder", "DataSet", "KeyedDataSet", "Iteration");
    private static final Pattern EXAMPLE = Pattern.compile("<pre>\\{@code\n(.*?)\\* }</pre>", Pattern.DOTALL);
    private static final Pattern METHOD = Pattern.compile("\n    /\\*\\*(.*?)\\*/\\s*([^;{]*)[;{]", Pattern.DOTALL);

    /** Declares the names that the examples may use without declaring them. */
    private static final String CONTEXT = """
            import dev.jangada.api.*;
            import dev.jangada.api.annotation.*;
            import dev.jangada.api.format.*;
            import dev.jangada.api.function.*;
            import dev.jangada.api.text.*;
            import dev.jangada.api.type.*;
            import java.util.*;

            abstract class Examples {
                record Visit(String user, String url, long millis) {}
                record User(String name, String country) {}
                JobBuilder job;
                DataSet<Visit> visits;
                DataSet<User> people;
                DataSet<String> urls;
                DataSet<Long> numbers;
                KeyedDataSet<String, Visit> byUser;
                KeyedDataSet<String, User> users;
                KeyedDataSet<String, Long> counts;
                static class LongsFormat implements ReadFormat<Long>, WriteFormat<Long> {
                    public String id() { return "longs"; }
                    public Type<Long> type() { return Type.LONG; }
                    public Splitting splitting() { return Splitting.NONE; }
                    public String extension() { return ""; }
                    public Reader<Long> open(InputRange range) { return null; }
                    public Writer<Long> open(java.io.OutputStream part, Type<Long> type) { return null; }
                }
                AggregateFunction<String, Set<String>, Long> distinctCount;
                dev.jangada.api.staged.StagedOperator search;
                abstract long total(Values<Long> values);
                abstract byte[] download(String url);
                abstract byte[] download(String url, String token);
            """;

    private static String source(String name) throws IOException {
        return Files.readString(SOURCES.resolve(name + ".java"));
    }

    @Test
    void everyOperatorHasAnExample() throws IOException {
        for (String name : OPERATOR_INTERFACES) {
            assertThat(METHOD.matcher(source(name)).results())
                    .isNotEmpty()
                    .allSatisfy(method -> assertThat(method.group(1))
                            .as("Javadoc of " + method.group(2))
                            .containsPattern(EXAMPLE));
        }
    }

    @Test
    void examplesCompile(@TempDir Path directory) throws Exception {
        StringBuilder code = new StringBuilder(CONTEXT);
        int number = 0;
        for (String name : OPERATOR_INTERFACES) {
            for (Matcher example = EXAMPLE.matcher(source(name)); example.find(); number++) {
                String body = example.group(1).replaceAll("(?m)^ *\\*", "");
                code.append("void example" + number + "() throws Exception {\n" + body + "}\n");
            }
        }
        Path file = Files.writeString(directory.resolve("Examples.java"), code + "}\n");
        Path api = Path.of(JobDefinition.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", api.toString(), file.toString());

        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
