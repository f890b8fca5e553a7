package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.jangada.api.JobDefinition;
import dev.jangada.testing.LocalRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the job in each section of the page of recipes on the inputs of that section, and compares the output. */
class RecipesPageTest {
    private static final Path PAGE = Path.of("../../docs/guides/recipes.md");
    private static final Pattern INPUT = Pattern.compile("(?s)\nInput(?: `(\\w+)`)?:\n\n```text\n(.*?)```");
    private static final Pattern CODE = Pattern.compile("(?s)```java\n(.*?public class (\\w+).*?)```");
    private static final Pattern OUTPUT = Pattern.compile("(?s)\nOutput:\n\n```text\n(.*?)```");

    @TempDir
    Path classes;

    @TestFactory
    Stream<DynamicTest> recipesWriteTheirOutputs() throws IOException {
        List<String> recipes =
                Stream.of(Files.readString(PAGE).split("\n## ", -1)).skip(1).toList();
        assertThat(recipes).isNotEmpty();
        compile(recipes);
        return recipes.stream()
                .map(recipe -> dynamicTest(recipe.substring(0, recipe.indexOf('\n')), () -> check(recipe)));
    }

    private static MatchResult only(Pattern pattern, String recipe) {
        List<MatchResult> found = pattern.matcher(recipe).results().toList();
        assertThat(found).as("the matches of %s in %s", pattern, recipe).hasSize(1);
        return found.get(0);
    }

    private void compile(List<String> recipes) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        for (String recipe : recipes) {
            MatchResult code = only(CODE, recipe);
            arguments.add(Files.writeString(classes.resolve(code.group(2) + ".java"), code.group(1))
                    .toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(UTF_8)).isZero();
    }

    private void check(String recipe) throws Exception {
        URL[] classPath = {classes.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
            LocalRun run = LocalRun.of(loader.loadClass(only(CODE, recipe).group(2))
                    .asSubclass(JobDefinition.class)
                    .getConstructor()
                    .newInstance());
            for (MatchResult input : INPUT.matcher(recipe).results().toList()) {
                if (input.group(1) == null) {
                    run.input(input.group(2));
                } else {
                    run.input(input.group(1), input.group(2));
                }
            }

            assertThat(run.run().output())
                    .isEqualTo(only(OUTPUT, recipe).group(1).lines().toList());
        }
    }
}
