package dev.jangada.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the Python reference implementations still produce the committed expected outputs. */
class ReferencesIT {

    static List<ExampleCase> cases() {
        return ExampleCase.withReference();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void referencesProduceTheExpectedOutputs(ExampleCase each) throws Exception {
        Path script = ExampleCase.REFERENCE.resolve(each.job() + ".py");
        List<String> command = new ArrayList<>(List.of(Tool.PYTHON3.require().toString(), "-B", script.toString()));
        command.addAll(each.inputs());
        each.arguments().forEach((name, value) -> command.addAll(List.of("--arg", name + "=" + value)));
        Process process = new ProcessBuilder(command)
                .directory(ExampleCase.DATA.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .map(ExampleCase::sameNumbers)
                .toList();
        assertThat(process.waitFor()).isZero();
        assertThat(lines).isEqualTo(each.expected());
    }
}
