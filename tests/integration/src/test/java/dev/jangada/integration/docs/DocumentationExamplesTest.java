package dev.jangada.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Compiles the Java examples in the README and the user documentation, and runs the examples that are unit tests.
 *
 * <p>{@link JavaExample} describes how a block is completed to a source file. To exclude a block, write {@code <!-- not
 * compiled: REASON -->} on the line above it.
 */
class DocumentationExamplesTest {
    private static final List<String> PAGES =
            List.of("README.md", "docs/index.md", "docs/tutorials", "docs/guides", "docs/concepts", "docs/reference");
    /** The chaos module checks that the example on this page is a copy of one of its own tests. */
    private static final Path CHAOS_GUIDE = CodeBlock.PROJECT.resolve("docs/guides/chaos-testing.md");

    private static final Pattern TEST_CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+Test) ");

    @TempDir
    private Path classes;

    @TestFactory
    List<DynamicTest> examplesCompileAndTheirTestsPass() throws IOException {
        List<JavaExample> examples = readExamples();
        assertThat(compile(examples)).isEmpty();

        List<DynamicTest> tests = new ArrayList<>();
        for (JavaExample example : examples) {
            Matcher testClass = TEST_CLASS.matcher(example.code());
            // Tests that do not use LocalRun would start a cluster.
            while (example.code().contains("LocalRun") && testClass.find()) {
                String name = example.packageName() + "." + testClass.group(1);
                tests.add(dynamicTest(name, () -> runTests(name)));
            }
        }
        assertThat(tests).isNotEmpty();
        return tests;
    }

    @Test
    void compileErrorNamesThePageAndTheLine() {
        var block = new CodeBlock(7, "java", "var lines = job.readText();\nlines.collect();\n", "");

        assertThat(compile(List.of(new JavaExample("docs/page.md", block))))
                .singleElement()
                .asString()
                .startsWith("docs/page.md:9: ");
    }

    private static List<JavaExample> readExamples() throws IOException {
        List<JavaExample> examples = new ArrayList<>();
        for (String root : PAGES) {
            try (Stream<Path> files = Files.walk(CodeBlock.PROJECT.resolve(root))) {
                for (Path page : files.filter(file -> file.toString().endsWith(".md") && !file.equals(CHAOS_GUIDE))
                        .sorted()
                        .toList()) {
                    String name = CodeBlock.PROJECT.relativize(page).toString();
                    CodeBlock.readAll(page).stream()
                            .filter(block -> block.language().equals("java"))
                            .filter(block -> !block.comment().startsWith("not compiled:"))
                            .forEach(block -> examples.add(new JavaExample(name, block)));
                }
            }
        }
        return examples;
    }

    /** Returns the compiler's errors, each as {@code PAGE:LINE: MESSAGE}. */
    private List<String> compile(List<JavaExample> examples) {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var options = List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, diagnostics, options, null, examples)
                .call();
        return diagnostics.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(error -> (error.getSource() instanceof JavaExample example ? example.page() : "") + ":"
                        + error.getLineNumber() + ": " + error.getMessage(Locale.ROOT))
                .toList();
    }

    private void runTests(String className) throws Exception {
        URL[] classPath = {classes.toUri().toURL()};
        try (var loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
            Class<?> testClass = loader.loadClass(className);
            List<Method> methods = Stream.of(testClass.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .toList();
            assertThat(methods).isNotEmpty();
            for (Method method : methods) {
                ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(testClass));
            }
        }
    }
}
