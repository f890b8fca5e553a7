package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --require-convergence} and its former name on an embedded cluster. */
class RequireConvergenceIT {

    @ParameterizedTest
    @ValueSource(strings = {"--require-convergence", "--settled"})
    void loopThatReachesItsLimitExitsWithSix(String flag, @TempDir Path directory) {
        TestTerminal terminal = new TestTerminal();
        String output = "--output=" + directory.resolve("ranks");

        int code = terminal.run("run", "pagerank", "../examples/data/links.tsv", "--arg=iterations=1", output, flag);

        assertThat(code).as(terminal.err()).isEqualTo(ExitCode.NOT_CONVERGED);
        assertThat(terminal.out()).contains("without converging");
    }
}
