package dev.jangada.scripts;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Stores files that a language package has encoded. A record is a {@link Frames#pair} of a heading and the next
 * bytes of a file. The heading has the position of these bytes, the number of rows that they add, and the directory,
 * separated by spaces. Its further lines are entries of {@link RecordedTypes}.
 *
 * @param extension the extension of the files
 * @param empty the file for a part without records, in Base64
 * @param hasDirectories whether the files belong into subdirectories
 */
record PiecesOutput(String extension, String empty, boolean hasDirectories) implements WriteFormat<Utf8> {
    private static String[] heading(Utf8 piece) {
        return lines(piece).get(0).split(" ", 3);
    }

    private static List<String> lines(Utf8 piece) {
        return Frames.first(piece).toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Override
    public String id() {
        return extension.substring(1) + "-pieces";
    }

    @Override
    public Optional<MapFunction<Utf8, String>> directories(Type<Utf8> type) {
        return hasDirectories ? Optional.of(piece -> heading(piece)[2]) : Optional.empty();
    }

    @Override
    public WriteFormat<Utf8> withoutDirectories() {
        return new PiecesOutput(extension, empty, false);
    }

    @Override
    public Optional<WriteFormat<Utf8>> withCodec(Codec codec) {
        if (!extension.equals(".parquet")) {
            return Optional.empty();
        }
        throw new JobDefinitionException(
                "pyarrow compresses this output: remove --compress, and use write_parquet(compression=...)");
    }

    @Override
    public Writer<Utf8> open(OutputStream part, Type<Utf8> type) {
        return new PieceWriter(part, Base64.getDecoder().decode(empty));
    }

    private static final class PieceWriter implements Writer<Utf8>, RecordedTypes.Source {
        private final OutputStream part;
        private final byte[] empty;
        private final RecordedTypes types = new RecordedTypes();
        private long position;

        PieceWriter(OutputStream part, byte[] empty) {
            this.part = part;
            this.empty = empty;
        }

        @Override
        public void write(Utf8 piece) throws IOException {
            if (Long.parseLong(heading(piece)[0]) != position) {
                throw new IllegalStateException("the pieces of two files have reached one part");
            }
            types.addAll(lines(piece).stream().skip(1).toList());
            Utf8 bytes = Frames.second(piece);
            part.write(bytes.bytes(), bytes.offset(), bytes.length());
            position += bytes.length();
        }

        @Override
        public long rows(Utf8 piece) {
            return Long.parseLong(heading(piece)[1]);
        }

        @Override
        public void close() throws IOException {
            if (position == 0) {
                part.write(empty);
            }
        }

        @Override
        public RecordedTypes recordedTypes() {
            return types;
        }
    }
}
