package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.model.BlockCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Writes one column of a row group. Values are copied when they arrive, and encoded a page at a time. Pages have
 * version 1, which every reader supports, and a checksum. Owned by one thread.
 */
final class ChunkWriter {

    /** A page ends at about this many entries or bytes, and a dictionary at these bytes. They are Spark's limits. */
    private static final int PAGE_ENTRIES = 20_000;

    private static final int PAGE_BYTES = 1 << 20;

    /** A minimum and a maximum that are together this long are left out of the footer. */
    private static final int MAX_BOUNDS_BYTES = 512;

    /** A leaf of the schema, with the {@linkplain PageBuffer#width width} of its values and its highest levels. */
    record Column(SchemaElement element, List<String> path, int width, int repetition, int definition) {}

    /** Encoded pages in arrays of their own, because one growing array would need up to three times the memory. */
    private static final class Pages {
        private final List<byte[]> parts = new ArrayList<>();
        private long size;

        void add(byte[] bytes) {
            parts.add(bytes);
            size += bytes.length;
        }

        long size() {
            return size;
        }

        void writeTo(OutputStream out) throws IOException {
            for (byte[] part : parts) {
                out.write(part);
            }
        }
    }

    private final Column column;
    private final Type type;
    private final PageBuffer values;
    private final Set<Encoding> encodings = EnumSet.of(Encoding.RLE);
    private final Pages dictionaryPage = new Pages();
    private final Pages pages = new Pages();

    /** Null after it was abandoned or written. All further pages then have plain values. */
    private @Nullable ChunkDictionary dictionary;

    private int[] repetitions = {};
    private int[] definitions = {};
    private List<byte[]> bounds = List.of();
    private int pageEntries;
    private long entries;
    private long nulls;
    private long uncompressedBytes;

    ChunkWriter(Column column) {
        this.column = column;
        this.type = column.element.getType();
        this.values = new PageBuffer(column.width);
        this.dictionary = type == Type.BOOLEAN ? null : new ChunkDictionary(column.width);
    }

    /** Adds an integer, the bits of a floating-point number, or a boolean as 0 or 1. */
    void add(long number, int repetition) {
        values.write(number, values.width);
        values.count++;
        addEntry(repetition, column.definition);
    }

    void add(Utf8 bytes, int repetition) {
        if (values.width != PageBuffer.VARIABLE && values.width != bytes.length()) {
            throw new IllegalArgumentException("does not have " + values.width + " bytes");
        }
        values.add(bytes.bytes(), bytes.offset(), bytes.length());
        addEntry(repetition, column.definition);
    }

    /** Adds the numbers of a column that is required and not nested. */
    void addWords(long[] numbers, int count) {
        values.addAll(numbers, count);
        pageEntries += count;
    }

    /**
     * Adds the strings of a column that is not nested, and returns their number. It stops at a string that UTF-8 cannot
     * encode, and at a null that the column cannot hold.
     */
    int addStrings(@Nullable Object[] strings, int count) {
        for (int row = 0; row < count; row++) {
            Object text = strings[row];
            if (text == null ? column.definition == 0 : !values.add((String) text)) {
                return row;
            }
            addEntry(0, text == null ? 0 : column.definition);
        }
        return count;
    }

    /** Adds the levels of an entry. It is a null unless the definition level is the highest. */
    void addEntry(int repetition, int definition) {
        if (column.definition > 0) {
            if (pageEntries == definitions.length) {
                repetitions = Arrays.copyOf(repetitions, 2 * pageEntries + 16);
                definitions = Arrays.copyOf(definitions, repetitions.length);
            }
            repetitions[pageEntries] = repetition;
            definitions[pageEntries] = definition;
        }
        pageEntries++;
    }

    /** Ends the page if it is full, and returns the bytes that the chunk holds. Its arrays may be twice as large. */
    long endRow(BlockCodec codec) throws IOException {
        if (pageEntries >= PAGE_ENTRIES || values.sink.length() >= PAGE_BYTES) {
            endPage(codec);
        }
        long open = Math.max(values.sink.length(), values.sink.bytes().length / 2) + 4L * definitions.length;
        return open + pages.size() + (dictionary == null ? dictionaryPage.size() : dictionary.bytes());
    }

    private void endPage(BlockCodec codec) throws IOException {
        PageBuffer page = new PageBuffer(PageBuffer.VARIABLE);
        writeLevels(repetitions, column.repetition, page);
        writeLevels(definitions, column.definition, page);
        entries += pageEntries;
        nulls += pageEntries - values.count;
        Encoding encoding = writeWithDictionary(page) ? Encoding.PLAIN_DICTIONARY : writePlain(page);
        encodings.add(encoding);
        DataPageHeader header = new DataPageHeader(pageEntries, encoding, Encoding.RLE, Encoding.RLE);
        append(new PageHeader(PageType.DATA_PAGE, 0, 0).setData_page_header(header), page, codec, pages);
        pageEntries = values.count = 0;
        values.sink.clear();
        if (dictionary != null && dictionary.entries.sink.length() >= PAGE_BYTES) {
            endDictionary(dictionary.entries, codec);
        }
    }

    private void writeLevels(int[] levels, int highest, PageBuffer page) {
        if (highest > 0) {
            PageBuffer runs = new PageBuffer(1);
            runs.writeRuns(levels, pageEntries, Integer.SIZE - Integer.numberOfLeadingZeros(highest));
            page.add(runs.sink.bytes(), 0, runs.sink.length());
        }
    }

    /**
     * Returns false if the chunk has no dictionary, or abandons it because it would not make the first page smaller.
     */
    private boolean writeWithDictionary(PageBuffer page) {
        int[] numbers = new int[dictionary == null ? 0 : values.count];
        if (dictionary != null && dictionary.encode(values, numbers)) {
            int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, dictionary.entries.count - 1));
            long saved = (long) values.sink.length() - dictionary.entries.sink.length();
            if (pages.size() > 0 || saved * Byte.SIZE > (long) values.count * bits) {
                page.write(bits, 1);
                page.writeRuns(numbers, values.count, bits);
                return true;
            }
        }
        dictionary = null;
        return false;
    }

    private Encoding writePlain(PageBuffer page) {
        if (type == Type.BOOLEAN) {
            int[] bits = new int[values.count];
            Arrays.setAll(bits, i -> values.sink.bytes()[i]);
            page.pack(bits, 0, bits.length, 1);
        } else {
            page.sink.write(values.sink.bytes(), 0, values.sink.length());
        }
        widenBounds(values);
        return Encoding.PLAIN;
    }

    private void endDictionary(PageBuffer all, BlockCodec codec) throws IOException {
        dictionary = null;
        DictionaryPageHeader header = new DictionaryPageHeader(all.count, Encoding.PLAIN_DICTIONARY);
        PageHeader page = new PageHeader(PageType.DICTIONARY_PAGE, 0, 0).setDictionary_page_header(header);
        append(page, all, codec, dictionaryPage);
        widenBounds(all);
    }

    /** Appends the old bounds to values that were written, and finds the new ones. */
    private void widenBounds(PageBuffer page) {
        boolean isInteger = type == Type.INT32 || type == Type.INT64 || type == Type.BOOLEAN;
        // Readers disagree about NaN, so floating-point columns have no bounds. Of other arrays, decimals have an
        // order.
        if (page.count > 0 && (isInteger || type == Type.BYTE_ARRAY || column.element.isSetPrecision())) {
            bounds.forEach(bound -> page.add(bound, 0, bound.length));
            long flip = String.valueOf(column.element.getConverted_type()).startsWith("UINT") ? Long.MIN_VALUE : 0;
            int min = 0;
            int max = 0;
            for (int at = 0; at < page.sink.length(); at = page.end(at)) {
                if (isInteger ? isLess(page, max, at, flip) : isLess(page, max, at)) {
                    max = at;
                } else if (isInteger ? isLess(page, at, min, flip) : isLess(page, at, min)) {
                    min = at;
                }
            }
            bounds = List.of(page.copy(min), page.copy(max));
        }
    }

    private static boolean isLess(PageBuffer page, int left, int right, long flip) {
        return (page.number(left, page.width) ^ flip) < (page.number(right, page.width) ^ flip);
    }

    private static boolean isLess(PageBuffer page, int left, int right) {
        byte[] all = page.sink.bytes();
        return (page.width != PageBuffer.VARIABLE && all[left] != all[right])
                ? all[left] < all[right] // The first byte of a decimal has its sign.
                : Arrays.compareUnsigned(all, page.start(left), page.end(left), all, page.start(right), page.end(right))
                        < 0;
    }

    private void append(PageHeader header, PageBuffer page, BlockCodec codec, Pages out) throws IOException {
        int size = page.sink.length();
        if (size > BlockCodec.MAX_BYTES) {
            throw new FormatException("cannot write the output: the values of column " + String.join(".", column.path)
                    + " are too large for a Parquet page of " + (BlockCodec.MAX_BYTES >> 20) + " MiB");
        }
        byte[] plain = Arrays.copyOf(page.sink.bytes(), size);
        byte[] stored = codec == BlockCodec.NONE ? plain : codec.compress(plain);
        CRC32 crc = new CRC32();
        crc.update(stored);
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        header.setUncompressed_page_size(size).setCompressed_page_size(stored.length);
        Util.writePageHeader(header.setCrc((int) crc.getValue()), encoded);
        uncompressedBytes += encoded.size() + size;
        out.add(encoded.toByteArray());
        out.add(stored);
    }

    /** Writes the chunk at an offset of the file, and returns its metadata. All its pages must have the same codec. */
    ColumnChunk writeTo(OutputStream out, long offset, BlockCodec codec) throws IOException {
        if (pageEntries > 0) {
            endPage(codec);
        }
        if (dictionary != null) {
            endDictionary(dictionary.entries, codec);
        }
        ColumnMetaData metadata = new ColumnMetaData(
                type,
                List.copyOf(encodings),
                column.path,
                codec == BlockCodec.NONE ? CompressionCodec.UNCOMPRESSED : CompressionCodec.valueOf(codec.name()),
                entries,
                uncompressedBytes,
                dictionaryPage.size() + pages.size(),
                offset + dictionaryPage.size());
        if (dictionaryPage.size() > 0) {
            metadata.setDictionary_page_offset(offset);
        }
        Statistics statistics = new Statistics().setNull_count(nulls);
        if (!bounds.isEmpty() && bounds.get(0).length + bounds.get(1).length < MAX_BOUNDS_BYTES) {
            statistics.setMin_value(bounds.get(0)).setMax_value(bounds.get(1));
        }
        dictionaryPage.writeTo(out);
        pages.writeTo(out);
        return new ColumnChunk(0).setMeta_data(metadata.setStatistics(statistics));
    }
}
