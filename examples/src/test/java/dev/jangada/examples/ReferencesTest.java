package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testing.LocalRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the built-in jobs with the expected outputs in {@code examples/reference}. */
class ReferencesTest {

    @TempDir
    private Path directory;

    static List<ExampleCase> cases() {
        return ExampleCase.withReference();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void jobsMatchTheirReferences(ExampleCase each) throws Exception {
        LocalRun local = LocalRun.of(each.definition());
        each.arguments().forEach(local::arg);
        for (String input : each.inputs().stream().distinct().toList()) {
            Path file = ExampleCase.DATA.resolve(input.substring(input.indexOf('=') + 1));
            local.file(input, Files.readAllBytes(file));
        }
        assertThat(local.run().output()).isEqualTo(each.expected());

        EngineRun engine = new EngineRun(directory, 3, 50)
                .run(
                        each.definition(),
                        each.arguments(),
                        ExampleCase.DATA,
                        each.inputs().toArray(String[]::new));
        assertThat(engine.sortedLines())
                .isEqualTo(each.expected().stream().sorted().toList());
    }
}
