package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.model.TableMapping;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.TypeDefinedOrder;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Copies some row groups and columns of a Parquet file into a sparse local file, for a library that reads only those.
 * The rows of a file that is not {@linkplain Footer#isPlain plain} are encoded again. Not thread-safe.
 */
public final class ParquetExcerpt {
    private static final int BUFFER_BYTES = 256 << 10;

    /** Old writers understate the size of a column by up to this many bytes (PARQUET-816). */
    private static final int PADDING_BYTES = 100;

    private final InputRange file;
    private final Footer footer;
    private final long deletedRows;
    private List<RowGroup> groups;

    /** The encoded footer for {@link #groups}, or nothing if it has not been needed yet. */
    private byte[] encodedTail = new byte[0];

    /** Reads the footer, and selects the row groups that start in the range. */
    public ParquetExcerpt(InputRange file) throws IOException {
        this.file = file;
        this.footer = Footer.read(file);
        this.groups = footer.metadata().getRow_groups().stream()
                .filter(group -> group.getNum_rows() > 0 && start(group) >= file.start() && start(group) < file.end())
                .toList();
        this.deletedRows = footer.isPlain() ? 0 : countDeleted();
        groups.forEach(this::keepValidBounds);
        footer.metadata()
                .setColumn_orders(Collections.nCopies(
                        footer.root().leaves().size(), ColumnOrder.TYPE_ORDER(new TypeDefinedOrder())));
    }

    /** DuckDB skips a row group by any bounds that it finds, whatever their order. */
    private void keepValidBounds(RowGroup group) {
        for (StoredColumn column : footer.root().leaves()) {
            ColumnMetaData chunk = group.getColumns().get(column.index()).getMeta_data();
            if (chunk.isSetStatistics()) {
                Optional<ChunkBounds> bounds = ChunkBounds.of(footer, column, chunk);
                Statistics statistics = chunk.getStatistics();
                statistics.unsetMin();
                statistics.unsetMax();
                statistics.unsetMin_value();
                statistics.unsetMax_value();
                bounds.ifPresent(valid -> statistics.setMin_value(valid.min()).setMax_value(valid.max()));
            }
        }
    }

    private static long start(RowGroup group) {
        return group.getColumns().stream()
                .mapToLong(chunk -> Footer.start(chunk.getMeta_data()))
                .min()
                .orElse(0);
    }

    private long countDeleted() throws IOException {
        LongPredicate isDeleted = TableMapping.of(file).orElseThrow().deleted();
        long count = 0;
        long first = 0;
        for (RowGroup group : footer.metadata().getRow_groups()) {
            if (start(group) >= file.start() && start(group) < file.end()) {
                count += LongStream.range(first, first + group.getNum_rows())
                        .filter(isDeleted)
                        .count();
            }
            first += group.getNum_rows();
        }
        return count;
    }

    /** Returns the number of rows in the selected groups. */
    public long rows() {
        return groups.isEmpty()
                ? 0
                : groups.stream().mapToLong(RowGroup::getNum_rows).sum() - deletedRows;
    }

    /** Returns a value that is equal for files with the same schema. */
    public Object schemaKey() {
        return footer.isPlain()
                ? footer.metadata().getSchema()
                : TableMapping.of(file).orElseThrow().root();
    }

    /** Drops the selected groups with these indexes, and those that follow the first {@code maxRows} remaining rows. */
    public void drop(Set<Integer> indexes, long maxRows) {
        if (!footer.isPlain() && maxRows > 0) {
            return;
        }
        List<RowGroup> kept = new ArrayList<>();
        long rows = 0;
        for (int i = 0; i < groups.size() && rows < maxRows; i++) {
            if (!indexes.contains(i)) {
                kept.add(groups.get(i));
                rows += groups.get(i).getNum_rows();
            }
        }
        if (kept.size() < groups.size()) {
            groups = kept;
            encodedTail = new byte[0];
        }
    }

    /** Replaces a file by one from which only the schema and the statistics can be read. */
    public void writeFooter(Path target) throws IOException {
        if (footer.isPlain()) {
            write(target, column -> false);
        } else {
            Files.write(target, MappedRows.empty(file));
        }
    }

    /**
     * Replaces a file by one with the selected groups, and returns the copied bytes. Other columns than the named ones
     * cannot be read from it.
     */
    public long write(Path target, Predicate<String> columns) throws IOException {
        if (!footer.isPlain()) {
            MappedRows rows = new MappedRows(file, footer, columns);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target), BUFFER_BYTES)) {
                rows.write(out, Long.MAX_VALUE);
            }
            return rows.bytesRead();
        }
        for (RowGroup group : groups) {
            CalendarCheck.run(file, footer, group, columns);
        }
        Files.deleteIfExists(target);
        long copied = 0;
        byte[] buffer = new byte[0];
        long footerStart = file.fileLength() - footer.length();
        try (FileChannel channel = FileChannel.open(
                target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            OutputStream out = Channels.newOutputStream(channel);
            out.write(ParquetFormat.MAGIC.getBytes(UTF_8));
            for (ColumnChunk chunk : groups.stream()
                    .flatMap(group -> group.getColumns().stream())
                    .toList()) {
                ColumnMetaData column = chunk.getMeta_data();
                column.unsetBloom_filter_offset(); // These are not copied.
                chunk.unsetColumn_index_offset();
                chunk.unsetOffset_index_offset();
                if (columns.test(column.getPath_in_schema().get(0))) {
                    long start = Footer.start(column);
                    long end = Math.min(footerStart, start + column.getTotal_compressed_size() + PADDING_BYTES);
                    buffer = buffer.length > 0 ? buffer : new byte[BUFFER_BYTES];
                    file.willRead(start, end);
                    channel.position(start);
                    Copier pages = new Copier(start, end, buffer, out);
                    verify(pages, column);
                    pages.finish();
                    copied += column.getTotal_compressed_size();
                }
            }
            channel.position(footerStart);
            encodedTail = encodedTail.length > 0 ? encodedTail : tail();
            out.write(encodedTail);
        }
        return copied;
    }

    /** Reads a range of the file, and writes each piece to the copy as it arrives. */
    private final class Copier extends InputStream {
        private final long end;
        private final byte[] buffer;
        private final OutputStream out;
        private long next;
        private int position;
        private int limit;

        /** Thrift would report an error of the storage as a damaged header. */
        private @Nullable IOException failure;

        Copier(long start, long end, byte[] buffer, OutputStream out) {
            this.next = start;
            this.end = end;
            this.buffer = buffer;
            this.out = out;
        }

        /** Returns whether the buffer has bytes, after filling it if it had none. */
        private boolean fill() throws IOException {
            if (position == limit && next < end) {
                try {
                    int wanted = (int) Math.min(buffer.length, end - next);
                    limit = file.read(next, buffer, 0, wanted);
                    position = 0;
                    next += wanted;
                    out.write(buffer, 0, limit);
                } catch (IOException e) {
                    failure = e;
                    throw e;
                }
            }
            return position < limit;
        }

        @Override
        public int read() throws IOException {
            return fill() ? buffer[position++] & 0xff : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, limit - position);
            System.arraycopy(buffer, position, into, offset, count);
            position += count;
            return count;
        }

        /** Returns the CRC-32 of the next bytes. */
        int checksum(int length) throws IOException {
            CRC32 crc = new CRC32();
            for (int left = length; left > 0 && fill(); ) {
                int count = Math.min(left, limit - position);
                crc.update(buffer, position, count);
                position += count;
                left -= count;
            }
            return (int) crc.getValue();
        }

        /** Copies the rest of the range. */
        void finish() throws IOException {
            while (fill()) {
                position = limit;
            }
        }
    }

    /** Verifies the checksums of a chunk, which DuckDB ignores. It finds other damage itself. */
    private void verify(Copier in, ColumnMetaData column) throws IOException {
        for (long values = 0; values < column.getNum_values(); ) {
            PageHeader header;
            try {
                header = Util.readPageHeader(in);
            } catch (IOException e) {
                if (in.failure != null) {
                    throw in.failure;
                }
                throw new FormatException("file " + file.fileName() + " is not valid Parquet: a page has no header", e);
            }
            if (!header.isSetCrc()) {
                return;
            }
            if (in.checksum(header.getCompressed_page_size()) != header.getCrc()) {
                throw new FormatException(
                        "file " + file.fileName() + " is not valid Parquet: a page has a wrong checksum");
            }
            values += header.isSetData_page_header()
                    ? header.getData_page_header().getNum_values()
                    : 0;
            values += header.isSetData_page_header_v2()
                    ? header.getData_page_header_v2().getNum_values()
                    : 0;
        }
    }

    private byte[] tail() throws IOException {
        footer.metadata().setRow_groups(groups).setNum_rows(rows());
        return footer.encode(file);
    }
}
