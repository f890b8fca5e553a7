package dev.jangada.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.Argument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            %s                 ; true
            python3 '%s' -v    ; true
            cat |%s            ; true
            grep --file=%s     ; true
            cat >> %s          ; false
            cat .%s            ; false
            """)
    void editChangesTheHashIfTheCommandReadsTheFile(String command, boolean changes, @TempDir Path directory)
            throws IOException {
        Path script = Files.writeString(directory.resolve("script"), "old");
        List<Argument> arguments = List.of(Argument.newBuilder()
                .setKey("streaming.reducer")
                .setValue(command.formatted(script))
                .build());
        var before = CommandFiles.hash(arguments);

        Files.writeString(script, "new");

        assertThat(!CommandFiles.hash(arguments).equals(before)).isEqualTo(changes);
    }
}
