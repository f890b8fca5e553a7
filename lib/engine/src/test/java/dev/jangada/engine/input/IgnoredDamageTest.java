package dev.jangada.engine.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.api.format.FormatException;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.formats.TextFormat;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which failures of a range a format can ignore. */
class IgnoredDamageTest {
    @TempDir
    private Path directory;

    private boolean isCancelled;

    private static byte[] truncated(String codec) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(codec, bytes)) {
            out.write(new Random(1)
                    .longs(5_000)
                    .mapToObj(n -> n + "\n")
                    .collect(Collectors.joining())
                    .getBytes(UTF_8));
        }
        return Arrays.copyOf(bytes.toByteArray(), bytes.size() - 100);
    }

    private StorageRange open(byte[] content, int missingBytes) throws Exception {
        String path = Files.write(directory.resolve("f"), content).toString();
        Storage storage = Storages.forPath(path);
        InputFile listed = storage.list(path, "f").get(0);
        CancellationCheck cancellation = () -> {
            if (isCancelled) {
                throw new TaskCancelledException("cancelled");
            }
        };
        StorageRange range = new StorageRange(
                FileRange.of(listed, 0, content.length + missingBytes), storage.open(path), cancellation);
        range.prepare(TextFormat.LINES, Long.MAX_VALUE);
        return range;
    }

    private static FormatException read(StorageRange range) {
        return catchThrowableOfType(
                FormatException.class, () -> range.openStream(0).readAllBytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "bzip2", "xz"})
    void damageFailsTheTaskUntilItIsIgnored(String codec) throws Exception {
        try (StorageRange range = open(truncated(codec), 0)) {
            FormatException damage = read(range);
            range.ignore(new FormatException("something else"));
            assertThatThrownBy(range::verify).isSameAs(damage);

            range.ignore(new FormatException("wrapped", damage));
            range.verify();
        }
    }

    @Test
    void damagedBzip2FileIsPlannedAsAWhole() throws Exception {
        try (StorageRange range = open(truncated("bzip2"), 0)) {
            assertThat(range.canSplitAtBlocks(TextFormat.LINES)).isFalse();
        }
    }

    @Test
    void cancellationAfterTheDamageIsNotIgnored() throws Exception {
        try (StorageRange range = open(truncated("gz"), 0)) {
            FormatException damage = read(range);
            isCancelled = true;
            assertThatThrownBy(() -> range.openStream(0).readAllBytes()).isInstanceOf(IOException.class);
            range.ignore(damage);

            assertThatThrownBy(range::verify).isInstanceOf(TaskCancelledException.class);
        }
    }

    @Test
    void changedFileIsNotIgnored() throws Exception {
        try (StorageRange range = open(truncated("gz"), 0)) {
            range.ignore(read(range));
            Files.writeString(directory.resolve("f"), "other");

            assertThatThrownBy(range::verify).isInstanceOf(InputException.class);
        }
    }

    @Test
    void fileThatBecameShorterIsNotIgnored() throws Exception {
        try (StorageRange range = open("a\n".repeat(50_000).getBytes(UTF_8), 1)) {
            range.ignore(read(range));

            assertThatThrownBy(range::verify).hasMessageContaining("when the job was planned");
        }
    }
}
