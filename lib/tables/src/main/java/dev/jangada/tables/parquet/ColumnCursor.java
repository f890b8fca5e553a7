package dev.jangada.tables.parquet;

import static dev.jangada.tables.parquet.EncodingChecks.require;
import static dev.jangada.tables.parquet.PageSource.take;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.type.LateColumns;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the entries of one column in batches, and steps through them. An entry has a repetition level, a definition
 * level and, at the highest definition level, a value. A batch never extends beyond a page.
 *
 * <p>Each value is decoded to a <i>word</i>: the bits of a number, the offset and the length of some bytes, or an index
 * into the dictionary. It becomes an object only on request. A page is decompressed only if one of its batches is
 * {@linkplain #decode decoded}. Corrupt data causes an {@link IOException} or a {@link RuntimeException}. Owned by one
 * thread.
 */
final class ColumnCursor {

    /** Both levels have this value after the last entry of a row group. */
    static final int END = -1;

    private static final String FEW_VALUES = "a page has fewer values than its levels say";
    private static final Decoder EMPTY = (out, count) -> require(count == 0, FEW_VALUES);

    /** The limit on a batch of strings that share prefixes. Each of them can be as long as their page. */
    private static final int MAX_EXPANDED_BYTES = 64 << 20;

    private final StoredColumn column;
    private final Type type;
    private final int maxRepetition;
    private final int maxDefinition;
    private final String name;
    private final UnaryOperator<Object> conversion;
    private final boolean isString;
    private final Rejections rows;
    private final PageSource pages;

    private long entriesInChunk;
    private boolean mayHaveNulls;
    private int entriesInPage;

    /** The current page, until its decoders are created. */
    private PageSource.@Nullable Page unopened;

    private int pageSize;

    /** The entries of the page before the batch that the decoders have not passed. */
    private int undecoded;

    private boolean isDecoded = true;

    /** What has left the decoders in an unknown state. */
    private @Nullable Exception failure;

    private int maxBatch;
    private Decoder repetitionDecoder = EMPTY;
    private Decoder definitionDecoder = EMPTY;
    private Decoder valueDecoder = EMPTY;
    private boolean usesDictionary;

    private long[] dictionary = {};
    private LateColumns.Dictionary codes = new Codes();
    private byte[] dictionaryBytes = {};

    /** The converted values of the dictionary, which are created on first use. */
    private @Nullable Object[] converted = {};

    private long[] repetitions = {};
    private long[] definitions = {};
    private long[] words = {};

    /** The array that the words of the batch point into. */
    private byte[] bytes = {};

    /** Whether each entry of the batch has a value. If so, {@link #definitions} may be out of date. */
    private boolean isDense;

    private int size;
    private int at;

    /** Decodes the levels or the values of a page. */
    interface Decoder {

        /** Stores the next numbers at the start of an array. */
        void read(long[] out, int count);

        /** Consumes the next numbers and returns true, if it is cheap to see that all of them have a value. */
        default boolean skipRepeats(long value, int count) {
            return false;
        }
    }

    /** Receives the values that cannot be converted, as {@link RowReader#reject(String, Object, RuntimeException)}. */
    interface Rejections {
        Object reject(String column, Object value, RuntimeException cause);
    }

    /** Creates a cursor that converts values to {@code target}, and reports those that fail to {@code rows}. */
    ColumnCursor(
            StoredColumn column,
            String name,
            Shape target,
            UnaryOperator<Object> conversion,
            Rejections rows,
            PageSource pages) {
        this.column = column;
        this.type = column.element().getType();
        this.maxRepetition = column.descriptor().getMaxRepetitionLevel();
        this.maxDefinition = column.descriptor().getMaxDefinitionLevel();
        this.name = name;
        this.conversion = conversion;
        this.isString = column.isPlain() && type == Type.BYTE_ARRAY && target.equals(Shape.Scalar.of(Primitive.STRING));
        this.rows = rows;
        this.pages = pages;
    }

    StoredColumn column() {
        return column;
    }

    /** Returns whether a row can have several entries. Such a cursor loads its own batches. */
    boolean isRepeated() {
        return maxRepetition > 0;
    }

    /** Returns whether only bytes that the format forbids could make the conversion of a value fail. */
    boolean convertsAll() {
        return isString
                ? column.shape().kind() == Primitive.STRING
                : column.decodesAll() && conversion.equals(UnaryOperator.identity());
    }

    /** Returns whether the schema and the statistics of the chunk leave open that a value is missing. */
    boolean mayHaveNulls() {
        return mayHaveNulls;
    }

    /** Moves to the first entry of a column chunk. */
    void start(ColumnMetaData chunk, int bufferBytes, int batchSize) throws IOException {
        pages.start(chunk, bufferBytes);
        entriesInChunk = chunk.getNum_values();
        Statistics statistics = chunk.getStatistics();
        mayHaveNulls = maxDefinition > 0
                && !(statistics != null && statistics.isSetNull_count() && statistics.getNull_count() == 0);
        dictionaryBytes = new byte[0];
        if (words.length < batchSize) {
            repetitions = new long[batchSize];
            definitions = new long[batchSize];
            words = new long[batchSize];
        }
    }

    /** Returns the largest possible size of the next batch, which is 0 at the end. It invalidates the current batch. */
    int available() throws IOException {
        while (entriesInPage == 0 && entriesInChunk > 0) {
            readPage();
        }
        return Math.min(entriesInPage, maxBatch);
    }

    /** Moves to the first entry of the next batch. */
    void load(int count) {
        undecoded += isDecoded ? 0 : size;
        isDecoded = false;
        entriesInPage -= count;
        size = count;
        at = 0;
    }

    /** Decodes the batch, unless that is done. The methods that take the number of an entry need this. */
    void decode() throws IOException {
        if (!isDecoded && failure == null) {
            try {
                openPage();
                for (int count; undecoded > 0; undecoded -= count) {
                    count = Math.min(undecoded, maxBatch);
                    decodeNext(count);
                }
                decodeNext(size);
                isDecoded = true;
            } catch (IOException | RuntimeException e) {
                failure = e;
            }
        }
        if (failure instanceof IOException checked) {
            throw checked;
        } else if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
    }

    private void decodeNext(int count) {
        if (maxRepetition > 0) {
            repetitionDecoder.read(repetitions, count);
        }
        isDense = maxDefinition == 0 || definitionDecoder.skipRepeats(maxDefinition, count);
        if (isDense) {
            valueDecoder.read(words, count);
        } else {
            decodeSparse(count);
        }
    }

    private void decodeSparse(int count) {
        definitionDecoder.read(definitions, count);
        int values = 0;
        for (int i = 0; i < count; i++) {
            values += definitions[i] == maxDefinition ? 1 : 0;
        }
        valueDecoder.read(words, values);
        isDense = values == count;
        for (int i = count - 1; values > 0 && i >= values; i--) {
            words[i] = words[values - 1];
            values -= definitions[i] == maxDefinition ? 1 : 0;
        }
    }

    private boolean hasEntry() throws IOException {
        if (at == size && available() > 0) {
            load(available());
        }
        if (at < size && !isDecoded) {
            decode();
        }
        return at < size;
    }

    int repetition() throws IOException {
        return hasEntry() ? (int) repetitions[at] : END;
    }

    int definition() throws IOException {
        return !hasEntry() ? END : isDense ? maxDefinition : (int) definitions[at];
    }

    /** Moves past the current entry, whose levels the caller has checked. */
    void advance() {
        at++;
    }

    /** Moves past all entries of some rows. */
    void skipRows(int count) throws IOException {
        at += isRepeated() ? 0 : count;
        for (int i = 0; isRepeated() && i < count; i++) {
            require(repetition() == 0, FieldAssembler.BAD_LEVELS);
            do {
                at++;
            } while (repetition() > 0);
        }
    }

    /** Returns the converted value of the current entry, or reports its problem. Then it moves on. */
    Object takeValue() {
        Object value = value(at++);
        return value == RowReader.INVALID ? convert(word(at - 1), true) : value;
    }

    boolean hasValue(int entry) {
        return isDense || definitions[entry] == maxDefinition;
    }

    /** Returns the size of the dictionary that the batch uses, or 0 if it uses none. */
    int dictionarySize() {
        return usesDictionary ? dictionary.length : 0;
    }

    /** Returns the dictionary that the batch uses, or null. */
    LateColumns.@Nullable Dictionary codes() {
        return usesDictionary ? codes : null;
    }

    /** The indexes into one dictionary. A missing value has the code after them. */
    private final class Codes implements LateColumns.Dictionary {
        @Override
        public int size() {
            return dictionary.length + 1;
        }

        @Override
        public boolean appendCodes(int[] entries, int count, int[] out) {
            int missing = dictionary.length;
            long invalid = 0;
            for (int i = 0; i < count; i++) {
                boolean hasValue = hasValue(entries[i]);
                long code = hasValue ? words[entries[i]] : missing;
                invalid |= hasValue ? missing - 1 - code : 0;
                out[i] = out[i] * (missing + 1) + (int) code;
            }
            return invalid >= 0;
        }
    }

    /** Returns the array that the {@link #word}s of strings point into, or null unless they are the UTF-8 of values. */
    byte @Nullable [] text() {
        return !isString ? null : usesDictionary ? dictionaryBytes : bytes;
    }

    /** Returns the index into the dictionary of an entry of the batch. */
    int index(int entry) {
        return (int) words[entry];
    }

    /** Returns the word for the value of an entry of the batch. */
    long word(int entry) {
        return usesDictionary ? dictionary[index(entry)] : words[entry];
    }

    /** Stores the {@link #word} of each entry of the batch. Returns false, and stores nothing, if any has no value. */
    boolean copyWords(long[] out) {
        if (isDense && usesDictionary) {
            for (int entry = 0; entry < size; entry++) {
                out[entry] = dictionary[index(entry)];
            }
        } else if (isDense) {
            System.arraycopy(words, 0, out, 0, size);
        }
        return isDense;
    }

    /** Returns the converted value of an entry of the batch, or {@link RowReader#INVALID}. It reports nothing. */
    Object value(int entry) {
        Object value = usesDictionary ? converted[index(entry)] : null;
        if (value == null) {
            value = convert(word(entry), false);
            if (usesDictionary && !(value instanceof byte[])) { // A job may change an array.
                converted[index(entry)] = value;
            }
        }
        return value;
    }

    private Object convert(long word, boolean reports) {
        byte[] source = usesDictionary ? dictionaryBytes : bytes;
        int offset = (int) (word >>> Integer.SIZE);
        if (isString) {
            String text = new String(source, offset, (int) word, UTF_8);
            if (text.indexOf('\ufffd') < 0) { // Otherwise the bytes may not be UTF-8, which the conversion checks.
                return text;
            }
        }
        Object value = switch (type) {
            case BOOLEAN -> word != 0;
            case INT32 -> (int) word;
            case INT64 -> word;
            case FLOAT -> Float.intBitsToFloat((int) word);
            case DOUBLE -> Double.longBitsToDouble(word);
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> Arrays.copyOfRange(source, offset, offset + (int) word);
        };
        try {
            value = column.decoder().apply(value);
            return conversion.apply(value);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            return reports ? rows.reject(name, shown(value), e) : RowReader.INVALID;
        }
    }

    /** The bytes of a time or a number would mean nothing as text. */
    private Object shown(Object value) {
        Object stored = value instanceof Utf8 bytes ? bytes.toByteArray() : value;
        return stored instanceof byte[] bytes
                        && !column.shape().isText()
                        && column.shape().kind() != Primitive.JSON
                ? "0x" + HexFormat.of().formatHex(bytes)
                : value;
    }

    private void readPage() throws IOException {
        PageSource.Page page = pages.next();
        PageHeader header = page.header();
        if (header.isSetDictionary_page_header()) {
            readDictionary(
                    pages.content(page, true),
                    header.getDictionary_page_header().getNum_values());
        } else if (header.isSetData_page_header()) {
            DataPageHeader data = header.getData_page_header();
            beginPage(page, data.getNum_values(), data.getEncoding());
        } else if (header.isSetData_page_header_v2()) {
            DataPageHeaderV2 data = header.getData_page_header_v2();
            beginPage(page, data.getNum_values(), data.getEncoding());
        }
    }

    private void beginPage(PageSource.Page page, int entries, Encoding encoding) throws IOException {
        require(entries >= 0 && entries <= entriesInChunk, "a page has more values than its column");
        pageSize = entries;
        entriesInPage = entries;
        entriesInChunk -= entries;
        maxBatch = words.length;
        unopened = page;
        undecoded = 0;
        isDecoded = true;
        if (encoding == Encoding.DELTA_BYTE_ARRAY) {
            openPage(); // Its content limits the size of a batch.
        }
    }

    private void openPage() throws IOException {
        PageSource.Page page = unopened;
        unopened = null;
        if (page != null && page.header().isSetData_page_header()) {
            DataPageHeader data = page.header().getData_page_header();
            ByteBuffer in = pages.content(page, true);
            repetitionDecoder = levels(in, data.getRepetition_level_encoding(), maxRepetition);
            definitionDecoder = levels(in, data.getDefinition_level_encoding(), maxDefinition);
            valueDecoder = values(take(in, in.remaining()), data.getEncoding());
        } else if (page != null) {
            DataPageHeaderV2 data = page.header().getData_page_header_v2();
            repetitionDecoder = runs(take(page.stored(), data.getRepetition_levels_byte_length()), maxRepetition);
            definitionDecoder = runs(take(page.stored(), data.getDefinition_levels_byte_length()), maxDefinition);
            valueDecoder = values(pages.content(page, data.isIs_compressed()), data.getEncoding());
        }
    }

    private void readDictionary(ByteBuffer content, int count) {
        require(dictionaryBytes.length == 0, "a column has two dictionaries");
        long width = type == Type.FIXED_LEN_BYTE_ARRAY ? column.element().getType_length() : Integer.BYTES;
        require(count >= 0 && count * width <= content.remaining(), "a dictionary is too short");
        dictionaryBytes = new byte[content.remaining() + PageSource.PADDING];
        content.get(0, dictionaryBytes, 0, content.remaining());
        dictionary = new long[count];
        converted = new Object[count];
        codes = new Codes();
        plain(take(ByteBuffer.wrap(dictionaryBytes), content.remaining()), "a dictionary is too short")
                .read(dictionary, count);
    }

    /** Opens the levels of a version 1 page, and moves {@code in} past them. */
    private Decoder levels(ByteBuffer in, Encoding encoding, int max) {
        if (max == 0 || encoding == Encoding.RLE) {
            return max == 0 ? EMPTY : runs(take(in, in.getInt()), max);
        }
        require(encoding == Encoding.BIT_PACKED, "a page has an invalid encoding of levels");
        // This old encoding starts with the highest bit of each byte and of each level.
        int width = BytesUtils.getWidthFromMaxInt(max);
        ByteBuffer packed = take(in, (int) (((long) pageSize * width + Byte.SIZE - 1) / Byte.SIZE));
        for (int i = 0; i < packed.limit(); i++) {
            packed.put(i, (byte) (Integer.reverse(packed.get(i)) >>> (Integer.SIZE - Byte.SIZE)));
        }
        Decoder reversed = runs(packed, max).startPacked(Integer.MAX_VALUE);
        return (out, count) -> {
            reversed.read(out, count);
            Arrays.setAll(out, i -> Long.reverse(out[i]) >>> (Long.SIZE - width));
        };
    }

    private static RunDecoder runs(ByteBuffer data, int max) {
        return new RunDecoder(data, BytesUtils.getWidthFromMaxInt(max), "a page has too few levels");
    }

    @SuppressWarnings("ByteBufferBackingArray") // The words include the offset of the buffer.
    private Decoder values(ByteBuffer data, Encoding encoding) throws IOException {
        usesDictionary = encoding == Encoding.PLAIN_DICTIONARY || encoding == Encoding.RLE_DICTIONARY;
        bytes = data.array();
        if (!data.hasRemaining()) {
            return EMPTY;
        } else if (usesDictionary) {
            require(dictionaryBytes.length > 0, "a page refers to a missing dictionary");
            return new RunDecoder(data, data.get(), FEW_VALUES);
        } else if (encoding == Encoding.RLE && type == Type.BOOLEAN) {
            return new RunDecoder(take(data, data.getInt()), 1, FEW_VALUES);
        }
        return encoding == Encoding.PLAIN ? plain(data, FEW_VALUES) : rare(data, encoding);
    }

    private Decoder plain(ByteBuffer in, String tooShort) {
        return switch (type) {
            case BOOLEAN -> new RunDecoder(in, 1, tooShort).startPacked(Long.MAX_VALUE);
            case INT32, FLOAT -> {
                IntBuffer numbers = in.asIntBuffer();
                yield (out, count) -> {
                    require(count <= numbers.remaining(), tooShort);
                    for (int i = 0; i < count; i++) {
                        out[i] = numbers.get();
                    }
                };
            }
            case INT64, DOUBLE ->
                (out, count) -> {
                    require(count <= in.remaining() / Long.BYTES, tooShort);
                    take(in, count * Long.BYTES).asLongBuffer().get(out, 0, count);
                };
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> (out, count) -> findBytes(in, out, count, tooShort);
        };
    }

    private void findBytes(ByteBuffer in, long[] out, int count, String tooShort) {
        int fixed = type == Type.INT96
                ? Long.BYTES + Integer.BYTES
                : column.element().getType_length();
        int prefix = type == Type.BYTE_ARRAY ? Integer.BYTES : 0;
        int next = in.position();
        for (int i = 0; i < count; i++) {
            require(prefix <= in.limit() - next, tooShort);
            int length = prefix > 0 ? in.getInt(next) : fixed;
            next += prefix;
            require(length >= 0 && length <= in.limit() - next, tooShort);
            out[i] = (long) (in.arrayOffset() + next) << Integer.SIZE | length;
            next += length;
        }
        in.position(next);
    }

    /** Decodes the delta encodings and {@code BYTE_STREAM_SPLIT} with the library. */
    private Decoder rare(ByteBuffer data, Encoding encoding) throws IOException {
        int[] left = {EncodingChecks.values(data, encoding, pageSize)};
        if (encoding == Encoding.DELTA_BYTE_ARRAY) {
            maxBatch = Math.min(maxBatch, 1 + MAX_EXPANDED_BYTES / data.remaining());
        }
        ValuesReader reader = org.apache.parquet.column.Encoding.valueOf(encoding.name())
                .getValuesReader(column.descriptor(), ValuesType.VALUES);
        reader.initFromPage(pageSize, ByteBufferInputStream.wrap(data));
        ByteSink expanded = new ByteSink(Long.SIZE);
        return (out, count) -> {
            left[0] -= count;
            require(left[0] >= 0, FEW_VALUES);
            expanded.clear();
            for (int i = 0; i < count; i++) {
                out[i] = switch (type) {
                    case BOOLEAN, INT32 -> reader.readInteger();
                    case INT64 -> reader.readLong();
                    case FLOAT -> Float.floatToRawIntBits(reader.readFloat());
                    case DOUBLE -> Double.doubleToRawLongBits(reader.readDouble());
                    case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> {
                        byte[] value = reader.readBytes().getBytesUnsafe();
                        expanded.write(value, 0, value.length);
                        yield (long) (expanded.length() - value.length) << Integer.SIZE | value.length;
                    }
                };
            }
            bytes = expanded.bytes();
        };
    }
}
