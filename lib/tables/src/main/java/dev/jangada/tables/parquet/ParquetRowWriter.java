package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TypeDefinedOrder;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Writes one Parquet file. A row group ends according to its data and never according to free memory, so every attempt
 * writes the same bytes. Owned by one thread.
 */
public final class ParquetRowWriter implements RowWriter {

    private static final long MAX_GROUP_BYTES = 32 << 20;
    private static final int MAX_GROUP_ROWS = 500_000;

    /** The first rows are written one at a time, because a small file is not worth generating code. */
    private static final int SINGLE_ROWS = 256;

    /** A smaller file is not worth the 0.08 s that loading zstd takes. A chunk that has ended a page holds more. */
    private static final int TINY_BYTES = 8 << 10;

    /** Readers parse this to work around bugs of old writers. It is fixed, so that workers of two releases agree. */
    private static final String CREATED_BY = "jangada version 1.0.0 (build tables)";

    private final OutputStream out;
    private final BlockCodec codec;
    private final Map<String, String> entries;
    private final Shape.Struct shape;
    private final ColumnShredder root;
    private final List<SchemaElement> elements = new ArrayList<>();
    private final List<ChunkWriter.Column> columns = new ArrayList<>();
    private final List<RowGroup> groups = new ArrayList<>();

    /** Null until {@link #SINGLE_ROWS} rows are written, and for records that have no vectors. */
    private @Nullable VectorShredder vectors;

    /** Null between row groups. */
    private ChunkWriter @Nullable [] chunks;

    private long offset;
    private long rows;
    private int groupRows;
    private long groupBytes;

    public ParquetRowWriter(OutputStream out, Shape.Struct shape, BlockCodec codec, Map<String, String> entries)
            throws IOException {
        this.entries = new TreeMap<>(entries);
        this.out = out;
        this.codec = codec;
        this.shape = shape;
        this.root = new ColumnShredder(List.of(), shape, 0, 0, elements, columns);
        elements.get(0).unsetRepetition_type();
        out.write(ParquetFormat.MAGIC.getBytes(ISO_8859_1));
        this.offset = ParquetFormat.MAGIC.length();
    }

    /** Sets the ids of all fields, depth first. The element of a list, and the key and value of a map, are fields. */
    public void setFieldIds(List<Integer> ids) {
        Iterator<Integer> next = ids.iterator();
        elements.stream()
                .skip(1)
                .filter(element -> element.getRepetition_type() != FieldRepetitionType.REPEATED)
                .forEach(element -> element.setField_id(next.next()));
    }

    /** Adds an entry to the metadata of the file. */
    public void putEntry(String key, String value) {
        entries.put(key, value);
    }

    /** Returns about how many bytes the file has so far. */
    public long bytes() {
        return offset + groupBytes;
    }

    @Override
    public void write(Object record) throws IOException {
        if (vectors == null) {
            ChunkWriter[] open = takeChunks();
            root.write(record, 0, open);
            endRows(open, 1);
            if (rows + groupRows == SINGLE_ROWS) {
                vectors = VectorShredder.of(shape, root);
            }
        } else if (vectors.add(record) || groupRows + vectors.rows() == MAX_GROUP_ROWS) {
            drain(vectors);
        }
    }

    private void drain(VectorShredder batch) throws IOException {
        int count = batch.rows();
        ChunkWriter[] open = takeChunks();
        batch.drainTo(open);
        endRows(open, count);
    }

    /**
     * The writer forgets the chunks meanwhile. If a value is refused, they are incomplete, and close must drop them.
     */
    private ChunkWriter[] takeChunks() {
        ChunkWriter[] open =
                chunks == null ? columns.stream().map(ChunkWriter::new).toArray(ChunkWriter[]::new) : chunks;
        chunks = null;
        return open;
    }

    private void endRows(ChunkWriter[] open, int count) throws IOException {
        groupRows += count;
        if (groupRows == MAX_GROUP_ROWS || endRow(open) >= MAX_GROUP_BYTES) {
            endGroup(open, codec);
        } else {
            chunks = open;
        }
    }

    private long endRow(ChunkWriter[] open) throws IOException {
        long bytes = 0;
        for (ChunkWriter chunk : open) {
            bytes += chunk.endRow(codec);
        }
        groupBytes = bytes;
        return bytes;
    }

    private void endGroup(ChunkWriter[] open, BlockCodec compression) throws IOException {
        chunks = null;
        long start = offset;
        long uncompressed = 0;
        List<ColumnChunk> written = new ArrayList<>();
        for (ChunkWriter each : open) {
            ColumnChunk chunk = each.writeTo(out, offset, compression);
            written.add(chunk);
            offset += chunk.getMeta_data().getTotal_compressed_size();
            uncompressed += chunk.getMeta_data().getTotal_uncompressed_size();
        }
        groups.add(new RowGroup(written, uncompressed, groupRows)
                .setFile_offset(start)
                .setTotal_compressed_size(offset - start));
        rows += groupRows;
        groupRows = 0;
        groupBytes = 0;
    }

    @Override
    public void close() throws IOException {
        if (vectors != null && vectors.rows() > 0) {
            drain(vectors);
        }
        if (chunks != null) {
            boolean isTiny = codec == BlockCodec.ZSTD && groups.isEmpty() && endRow(chunks) < TINY_BYTES;
            endGroup(chunks, isTiny ? BlockCodec.NONE : codec);
        }
        FileMetaData metadata = new FileMetaData(1, elements, rows, groups)
                .setCreated_by(CREATED_BY)
                .setColumn_orders(Collections.nCopies(columns.size(), ColumnOrder.TYPE_ORDER(new TypeDefinedOrder())));
        entries.forEach((key, value) -> metadata.addToKey_value_metadata(new KeyValue(key).setValue(value)));
        ByteArrayOutputStream footer = new ByteArrayOutputStream();
        Util.writeFileMetaData(metadata, footer);
        footer.writeTo(out);
        out.write(ByteBuffer.allocate(Integer.BYTES)
                .putInt(Integer.reverseBytes(footer.size()))
                .array());
        out.write(ParquetFormat.MAGIC.getBytes(ISO_8859_1));
    }
}
