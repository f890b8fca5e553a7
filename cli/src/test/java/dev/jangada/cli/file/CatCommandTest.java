package dev.jangada.cli.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatCommandTest {
    private final TestTerminal terminal = new TestTerminal();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    t.json | {"line":"%s"}
                    t.txt  | %s
                    """)
    void charactersThatControlATerminalAreEscaped(String name, String form, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve(name), form.formatted("\u00e4\u009b2J\u202e\u007f") + "\n");

        assertThat(terminal.run("cat", file.toString())).as(terminal.err()).isZero();
        assertThat(terminal.out()).isEqualTo("{\"line\":\"\u00e4\\u009b2J\\u202e\\u007f\"}\n");
    }
}
