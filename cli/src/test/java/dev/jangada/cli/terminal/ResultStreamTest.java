package dev.jangada.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultStreamTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int codeAfter(OutputStream target) {
        ResultStream results = new ResultStream(target);
        Terminal console = new Terminal(
                new PrintStream(results, false, StandardCharsets.UTF_8),
                new PrintStream(said, true, StandardCharsets.UTF_8),
                Map.of(),
                false,
                80,
                true,
                null);
        console.out().println("job-1");
        return results.endWith(ExitCode.SUCCEEDED, console);
    }

    private static OutputStream failing(String why) {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                throw new IOException(why);
            }
        };
    }

    @Test
    void resultsThatCouldNotBeWrittenAreAnError() {
        assertThat(codeAfter(failing("No space left on device"))).isEqualTo(ExitCode.FAILED);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("could not be written (No space left on device)");
    }

    @Test
    void closedPipeGivesNoMessage() {
        assertThat(codeAfter(failing("Broken pipe"))).isEqualTo(141);
        assertThat(said.size()).isZero();
    }

    @Test
    void writtenResultsChangeNothing() {
        assertThat(codeAfter(new ByteArrayOutputStream())).isEqualTo(ExitCode.SUCCEEDED);
    }
}
