package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --require-convergence} on an embedded cluster. */
class RequireConvergenceIT {

    @Test
    void loopThatReachesItsLimitExitsWithSix(@TempDir Path directory) {
        TestTerminal terminal = new TestTerminal();
        String output = "--output=" + directory.resolve("ranks");

        int code = terminal.run(
                "run", "pagerank", "../examples/data/links.tsv", "--arg=iterations=1", output, "--require-convergence");

        assertThat(code).as(terminal.err()).isEqualTo(ExitCode.NOT_CONVERGED);
        assertThat(terminal.out()).contains("without converging");
    }
}
