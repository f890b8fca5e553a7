package dev.jangada.engine.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.TextFormat;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a task does not read a file that has changed since the job was planned. */
class FormatReaderTest {

    @TempDir
    private Path directory;

    private interface Change {
        void make(Path file) throws IOException;
    }

    private static Stream<Arguments> changes() {
        Change replaced = file -> Files.move(
                Files.writeString(file.resolveSibling("other"), "x\ny\n"), file, StandardCopyOption.REPLACE_EXISTING);
        Change appended = file -> Files.writeString(file, "d\n", StandardOpenOption.APPEND);
        Change cut = file -> Files.writeString(file, "a\n");
        Change rewritten = file -> {
            Files.writeString(file, "A\nB\nC\n");
            Files.setLastModifiedTime(file, FileTime.fromMillis(1));
        };
        return Stream.of(
                Arguments.of("replaced", replaced),
                Arguments.of("appended to", appended),
                Arguments.of("cut", cut),
                Arguments.of("rewritten", rewritten),
                Arguments.of("deleted", (Change) Files::delete));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aFileThatChangedAfterPlanningIsNamed(String name, Change change) throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "a\nb\nc\n");
        Storage storage = Storages.forPath(file.toString());
        InputFile listed = storage.list(file.toString(), "in/f").get(0);
        Split split = new Split(0, List.of(FileRange.of(listed, 0, 6)));

        try (RecordReader reader = new FormatReader(TextFormat.LINES, split, storage, CancellationCheck.NEVER)) {
            assertThat(reader.next()).isTrue();
            change.make(file);
            assertThatExceptionOfType(InputException.class)
                    .as("while it was read")
                    .isThrownBy(() -> readAll(reader))
                    .withMessageContaining("file in/f changed after the job was planned");
        }
        try (RecordReader reader = new FormatReader(TextFormat.LINES, split, storage, CancellationCheck.NEVER)) {
            assertThatThrownBy(reader::next)
                    .as("before the next attempt")
                    .hasMessageContaining(Files.exists(file) ? "file in/f changed after" : "Cannot open " + file);
        }
    }

    private static void readAll(RecordReader reader) throws IOException, TaskException {
        while (reader.next()) {
            assertThat(reader.record()).isNotNull();
        }
    }
}
