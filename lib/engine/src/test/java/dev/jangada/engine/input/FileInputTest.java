package dev.jangada.engine.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.decode.Content;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FileInputTest {

    @TempDir
    private Path directory;

    @Test
    void recordThatNoHeapOfThatSizeHoldsIsNamed() throws Exception {
        String path = Files.writeString(directory.resolve("f"), "short\n" + "long".repeat(2_000))
                .toString();
        FileRange range = new FileRange(path, "f", 0, 8_006, 0, 0);
        try (FileInput input =
                new FileInput(List.of(range), Content.LINES, Storages.forPath(path), CancellationCheck.NEVER)) {
            input.nextRange();
            input.more();
            input.drop(6);
            int window = input.bytes().length;

            input.checkLength(4L * window);

            assertThatExceptionOfType(InputException.class)
                    .isThrownBy(() -> input.checkLength(3L * window))
                    .withMessageContainingAll(
                            "file f", "more than " + window + " bytes", "byte offset 6", "heap of 0 MiB");
        }
    }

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

        try (RecordReader reader = RecordReaders.lines(split, storage, CancellationCheck.NEVER)) {
            assertThat(reader.next()).isTrue();
            change.make(file);
            assertThatExceptionOfType(InputException.class)
                    .as("while it was read")
                    .isThrownBy(() -> readAll(reader))
                    .withMessageContaining("file in/f changed after the job was planned");
        }
        try (RecordReader reader = RecordReaders.lines(split, storage, CancellationCheck.NEVER)) {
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
