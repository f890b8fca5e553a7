package dev.jangada.scripts;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.tables.model.ReplacedPartitions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Stores files that a language package has encoded. A record is a {@link Frames#pair} of a heading and the next
 * bytes of a file. The heading has the position of these bytes, the number of rows that they add, and the directory,
 * separated by spaces. Its further lines are entries of {@link RecordedTypes}, or {@code empty} and a Parquet file
 * without rows in Base64. The first piece of a text file is its header.
 *
 * @param extension the extension of the files
 * @param empty the file for a part without records, in Base64
 * @param hasDirectories whether the files belong into subdirectories
 * @param replaced the partitions to replace, as in {@link WriteFormat#replacedDirectories}
 */
record PiecesOutput(String extension, String empty, boolean hasDirectories, Optional<List<String>> replaced)
        implements WriteFormat<Utf8> {
    private static final String EMPTY = "empty ";

    private static String[] heading(Utf8 piece) {
        return lines(piece).get(0).split(" ", 3);
    }

    static void checkPosition(Utf8 piece, long position) {
        if (Long.parseLong(heading(piece)[0]) != position) {
            throw new IllegalStateException("the pieces of two files have reached one part");
        }
    }

    private static List<String> lines(Utf8 piece) {
        return Frames.first(piece).toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Override
    public String id() {
        return extension.substring(1) + "-pieces"
                + replaced.map(named -> " replacing " + named).orElse("");
    }

    @Override
    public Optional<MapFunction<Utf8, String>> directories(Type<Utf8> type) {
        return hasDirectories
                ? Optional.of(ReplacedPartitions.restrict(piece -> heading(piece)[2], replaced.orElse(List.of())))
                : Optional.empty();
    }

    @Override
    public Optional<List<String>> replacedDirectories(Type<Utf8> type) {
        return replaced;
    }

    @Override
    public WriteFormat<Utf8> withoutDirectories() {
        return new PiecesOutput(extension, empty, false, Optional.empty());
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
        private Optional<byte[]> emptyFile = Optional.empty();
        private long position;

        PieceWriter(OutputStream part, byte[] empty) {
            this.part = part;
            this.empty = empty;
        }

        @Override
        public void write(Utf8 piece) throws IOException {
            checkPosition(piece, position);
            List<String> more = lines(piece).stream().skip(1).toList();
            Utf8 bytes = Frames.second(piece);
            Optional<String> parquet =
                    more.stream().filter(line -> line.startsWith(EMPTY)).findFirst();
            if (emptyFile.isEmpty()) {
                emptyFile = Optional.of(parquet.map(line -> Base64.getDecoder().decode(line.substring(EMPTY.length())))
                        .orElseGet(bytes::toByteArray));
            }
            types.addAll(parquet.isPresent() ? List.of() : more);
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

        @Override
        public Optional<byte[]> emptyFile() {
            return emptyFile;
        }
    }
}
