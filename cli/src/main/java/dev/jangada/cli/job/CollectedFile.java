package dev.jangada.cli.job;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.formats.RecordRenderer;
import dev.jangada.formats.TextWriteFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Writes the file of {@code jangada run --collect}. */
final class CollectedFile {
    private CollectedFile() {}

    /** Writes encoded records, or alternating keys and values, as the lines that {@code writeText} would write. */
    static void write(ElementTypes types, List<Utf8> encodings, Path file) {
        Optional<Type<Object>> keyType = types.keyType();
        RecordRenderer renderer = keyType.map(keys -> TextWriteFormat.LINES.forPairs(keys, types.valueType()))
                .orElseGet(() -> TextWriteFormat.LINES.forRecords(types.valueType()));
        ByteSink lines = new ByteSink(1 << 16);
        try {
            for (Iterator<Utf8> rest = encodings.iterator(); rest.hasNext(); ) {
                Utf8 key = keyType.isPresent() ? rest.next() : new Utf8();
                Utf8 value = rest.next();
                renderer.renderPair(
                        key.bytes(), key.offset(), key.length(), value.bytes(), value.offset(), value.length(), lines);
            }
            Files.write(file, Arrays.copyOf(lines.bytes(), lines.length()));
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED, "the job has succeeded, but " + file + " cannot be written: " + e.getMessage(), e);
        }
    }
}
