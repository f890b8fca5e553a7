package dev.jangada.tables.parquet;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.model.TableMapping;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.RowGroup;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored bytes of Parquet files, for a library in another process that decodes them. Each record starts with
 * a letter:
 *
 * <ul>
 *   <li>{@code F} precedes the footer.
 *   <li>{@code D} precedes a position in the file, in eight bytes, and the bytes at that position.
 *   <li>{@code G} precedes the index of a row group, and the start and the end of this task's rows in it, as text. The
 *       bytes of that group have been sent.
 * </ul>
 *
 * @param columns the names of the columns to read, or empty for all
 * @param footers whether only the footers are read
 */
public record ParquetPieces(Optional<List<String>> columns, boolean footers) implements ReadFormat<Utf8> {
    private static final int PIECE_BYTES = 1 << 20;

    /**
     * Tasks share the rows of a group up to this size, so that a small file can use all slots. Each reads the whole
     * group.
     */
    private static final long MAX_SHARED_BYTES = 16 << 20;

    /** Readers take this many bytes more from each column of a file by an old writer (PARQUET-816). */
    private static final int PADDING_BYTES = 100;

    /** A record, before its bytes are read. */
    private record Piece(long position, int length, String rows, int group) {}

    @Override
    public String id() {
        return footers
                ? "parquet-footers"
                : "parquet-pieces" + columns.map(List::toString).orElse("");
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return footers ? Splitting.NONE : Splitting.BYTES;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return false;
    }

    private boolean isRead(String column) {
        return columns.map(names -> names.contains(column)).orElse(true);
    }

    private Stream<Piece> pieces(InputRange file, long fileLength, RowGroup group, int index) {
        List<ColumnMetaData> chunks =
                group.getColumns().stream().map(ColumnChunk::getMeta_data).toList();
        long start = chunks.stream().mapToLong(Footer::start).min().orElse(0);
        long size = chunks.stream()
                .mapToLong(ColumnMetaData::getTotal_compressed_size)
                .sum();
        double span = size > MAX_SHARED_BYTES ? 1 : Math.max(1, Math.min(size, fileLength - start));
        LongUnaryOperator row = at -> (long) (Math.max(0, Math.min(1, (at - start) / span)) * group.getNum_rows());
        long first = row.applyAsLong(file.start());
        long last = row.applyAsLong(file.end());
        Stream<Piece> bytes = chunks.stream()
                .filter(chunk -> isRead(chunk.getPath_in_schema().get(0)))
                .flatMap(chunk -> {
                    long end = Math.min(
                            fileLength, Footer.start(chunk) + chunk.getTotal_compressed_size() + PADDING_BYTES);
                    return LongStream.iterate(Footer.start(chunk), at -> at < end, at -> at + PIECE_BYTES)
                            .mapToObj(at -> new Piece(at, (int) Math.min(PIECE_BYTES, end - at), "", index));
                });
        return first == last
                ? Stream.empty()
                : Stream.concat(bytes, Stream.of(new Piece(start, 0, "G" + index + " " + first + " " + last, index)));
    }

    @Override
    public Reader<Utf8> open(InputRange file) throws IOException {
        Footer footer = Footer.read(file);
        return footer.isPlain() ? stored(file, footer) : new Rewritten(file, footer);
    }

    private static byte[] tail(InputRange file, Footer footer) throws IOException {
        if (TableMapping.of(file).isPresent()) {
            return footer.encode(file); // It has the table's names.
        }
        byte[] tail = new byte[footer.length()];
        file.read(file.fileLength() - tail.length, tail, 0, tail.length);
        return tail;
    }

    /** Sends the rows of a file that the library cannot decode as several small files. */
    private final class Rewritten implements Reader<Utf8> {
        private static final int FILE_BYTES = 8 << 20;

        private final InputRange file;
        private final @Nullable MappedRows rows;
        private Reader<Utf8> current;

        Rewritten(InputRange file, Footer footer) throws IOException {
            this.file = file;
            this.rows = footers ? null : new MappedRows(file, footer, ParquetPieces.this::isRead);
            this.current = of(MappedRows.empty(file));
        }

        private Reader<Utf8> of(byte[] content) throws IOException {
            return open(new ByteArrayRange(file.fileName(), content, 0, content.length, false));
        }

        @Override
        public boolean next() throws IOException {
            while (!current.next()) {
                if (rows == null || !rows.hasRows()) {
                    return false;
                }
                ByteArrayOutputStream next = new ByteArrayOutputStream();
                rows.write(next, FILE_BYTES);
                current = of(next.toByteArray());
            }
            return true;
        }

        @Override
        public Utf8 record() {
            return current.record();
        }

        @Override
        public long offset() {
            return file.start();
        }

        @Override
        public long bytesRead() {
            return rows == null ? 0 : rows.bytesRead();
        }
    }

    private Reader<Utf8> stored(InputRange file, Footer footer) throws IOException {
        long length = file.fileLength();
        List<RowGroup> groups = footers ? List.of() : footer.metadata().getRow_groups();
        Iterator<Piece> pieces = IntStream.range(0, groups.size())
                .boxed()
                .flatMap(index -> pieces(file, length, groups.get(index), index))
                .iterator();
        return new Reader<>() {
            private byte[] record = {};
            private long offset;
            private long bytes;

            @Override
            public boolean next() throws IOException {
                if (record.length == 0) {
                    byte[] tail = tail(file, footer);
                    record = ByteBuffer.allocate(1 + tail.length)
                            .put((byte) 'F')
                            .put(tail)
                            .array();
                    return true;
                } else if (!pieces.hasNext()) {
                    return false;
                }
                Piece piece = pieces.next();
                offset = piece.position();
                bytes += piece.length();
                if (piece.rows().isEmpty()) {
                    record = new byte[1 + Long.BYTES + piece.length()];
                    ByteBuffer.wrap(record).put((byte) 'D').putLong(offset);
                    file.read(offset, record, 1 + Long.BYTES, piece.length());
                } else {
                    CalendarCheck.run(file, footer, groups.get(piece.group()), ParquetPieces.this::isRead);
                    record = piece.rows().getBytes(StandardCharsets.US_ASCII);
                }
                return true;
            }

            @Override
            public Utf8 record() {
                return Utf8.wrap(record);
            }

            @Override
            public long offset() {
                return offset;
            }

            @Override
            public long bytesRead() {
                return bytes;
            }
        };
    }
}
