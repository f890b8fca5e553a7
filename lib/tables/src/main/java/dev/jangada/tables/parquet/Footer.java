package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.model.TableMapping;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Util;

/**
 * The validated metadata at the end of a Parquet file.
 *
 * @param metadata the metadata as it is stored
 * @param root the schema
 * @param length the number of bytes from the start of the footer to the end of the file
 * @param isPlain false if the stored rows are not those of the file's {@linkplain TableMapping external table}, so that
 *     only our own reader may decode them
 */
record Footer(FileMetaData metadata, StoredField root, int length, boolean isPlain) {

    /** The footer's length and the magic number. */
    private static final int TAIL_BYTES = 8;

    private static final int MAGIC_BYTES = 4;
    private static final int MAX_BYTES = 128 << 20;

    static Footer read(InputRange file) throws IOException {
        long length = file.fileLength();
        byte[] tail = new byte[TAIL_BYTES];
        if (length >= MAGIC_BYTES + TAIL_BYTES) {
            file.read(length - TAIL_BYTES, tail, 0, TAIL_BYTES);
        }
        String magic = new String(tail, Integer.BYTES, MAGIC_BYTES, ISO_8859_1);
        if (magic.equals(ParquetFormat.ENCRYPTED_MAGIC)) {
            throw encrypted(file);
        } else if (!magic.equals(ParquetFormat.MAGIC)) {
            throw new FormatException(
                    "file " + file.fileName() + " does not end with a Parquet footer: it is truncated,"
                            + " is still being written, or has another format");
        }
        int size = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (size <= 0 || size > Math.min(MAX_BYTES, length - TAIL_BYTES - MAGIC_BYTES)) {
            throw ParquetFormat.corrupt(file, "its footer claims to have " + size + " bytes");
        }
        byte[] bytes = new byte[size];
        long start = length - TAIL_BYTES - size;
        file.read(start, bytes, 0, size);
        Footer footer;
        try {
            FileMetaData metadata = Util.readFileMetaData(new ByteArrayInputStream(bytes), size);
            footer = new Footer(
                    metadata, StoredField.parse(metadata.getSchema(), entries(metadata)), size + TAIL_BYTES, true);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw ParquetFormat.corrupt(file, "its footer cannot be read (" + ParquetFormat.describe(e) + ")");
        }
        footer.checkRowGroups(file, start);
        Optional<TableMapping> mapping = TableMapping.of(file);
        return mapping.isEmpty() ? footer : MappedSchema.apply(file, footer, mapping.get());
    }

    /** Returns the end of a file with the present metadata. */
    byte[] encode(InputRange file) throws IOException {
        ByteArrayOutputStream tail = new ByteArrayOutputStream();
        try {
            Util.writeFileMetaData(metadata, tail);
        } catch (IOException e) {
            throw new FormatException(
                    "file " + file.fileName()
                            + " uses a newer type of Parquet than this release knows: write it again"
                            + " without that",
                    e);
        }
        tail.write(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(tail.size())
                .array());
        tail.write(ParquetFormat.MAGIC.getBytes(ISO_8859_1));
        return tail.toByteArray();
    }

    private static FormatException encrypted(InputRange file) {
        return new FormatException(
                "file " + file.fileName() + " uses Parquet encryption, which is not supported: decrypt it first");
    }

    static Map<String, String> entries(FileMetaData metadata) {
        Map<String, String> values = new HashMap<>();
        for (KeyValue each :
                metadata.isSetKey_value_metadata() ? metadata.getKey_value_metadata() : List.<KeyValue>of()) {
            values.put(each.getKey(), String.valueOf(each.getValue()));
        }
        return values;
    }

    /** Checks that each row group starts inside the file, because otherwise no task would read it. */
    private void checkRowGroups(InputRange file, long end) throws FormatException {
        long rows = 0;
        for (RowGroup group : metadata.getRow_groups()) {
            rows += group.getNum_rows();
            if (group.getNum_rows() < 0
                    || group.getColumnsSize() != root.leaves().size()) {
                throw ParquetFormat.corrupt(file, "a row group does not match the schema");
            }
            for (ColumnChunk chunk : group.getColumns()) {
                if (chunk.isSetCrypto_metadata()) {
                    throw encrypted(file);
                } else if (!chunk.isSetMeta_data() || chunk.isSetFile_path()) {
                    throw ParquetFormat.corrupt(file, "a column has no metadata, or is stored in another file");
                }
                long start = start(chunk.getMeta_data());
                long size = chunk.getMeta_data().getTotal_compressed_size();
                if (group.getNum_rows() > 0 && (start < MAGIC_BYTES || size <= 0 || size > end - start)) {
                    throw ParquetFormat.corrupt(file, "a column lies outside the file");
                }
            }
        }
        if (metadata.getNum_rows() != rows && metadata.getNum_rows() != 0) { // Some old writers leave the total at 0.
            throw ParquetFormat.corrupt(
                    file, "its row groups have " + rows + " rows instead of " + metadata.getNum_rows());
        }
    }

    /**
     * Returns the offset of a column's first page. The field {@code file_offset} is wrong in old files (PARQUET-2078).
     */
    static long start(ColumnMetaData column) {
        long dictionary = column.getDictionary_page_offset();
        return dictionary > 0 && (dictionary < column.getData_page_offset() || column.getData_page_offset() == 0)
                ? dictionary
                : column.getData_page_offset();
    }
}
