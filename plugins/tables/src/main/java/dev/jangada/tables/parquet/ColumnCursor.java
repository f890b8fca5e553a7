package dev.jangada.tables.parquet;

import static dev.jangada.tables.parquet.EncodingChecks.require;

import dev.jangada.tables.model.RowReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridDecoder;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Steps through the entries of one column. An entry has a repetition level, a definition level and, at the highest
 * definition level, a value. Corrupt data causes an {@link IOException} or a {@link RuntimeException}. Owned by one thread.
 */
final class ColumnCursor {

    /** Both levels have this value after the last entry of a row group. */
    static final int END = -1;

    private static final Levels ZEROS = () -> 0;

    private final StoredColumn column;
    private final ColumnDescriptor descriptor;
    private final Type type;
    private final String name;
    private final UnaryOperator<Object> conversion;
    private final RowReader rows;

    private @Nullable PageSource pages;
    private long entriesInChunk;
    private int entriesInPage;
    private Levels repetitions = ZEROS;
    private Levels definitions = ZEROS;
    private @Nullable ValuesReader values;

    /** The number of further values that the page is known to contain. */
    private long valuesInPage;

    private @Nullable Dictionary dictionary;
    private boolean usesDictionary;

    /** The converted values of the dictionary, which are created on first use. */
    private @Nullable Object[] converted = {};

    private int repetition = END;
    private int definition = END;

    private interface Levels {
        int next() throws IOException;
    }

    /** Creates a cursor that passes values through {@code conversion}, and reports those that fail to {@code rows}. */
    ColumnCursor(StoredColumn column, String name, UnaryOperator<Object> conversion, RowReader rows) {
        this.column = column;
        this.descriptor = column.descriptor();
        this.type = column.element().getType();
        this.name = name;
        this.conversion = conversion;
        this.rows = rows;
    }

    StoredColumn column() {
        return column;
    }

    int repetition() {
        return repetition;
    }

    int definition() {
        return definition;
    }

    /** Moves to the first entry of a column chunk. */
    void start(PageSource source, long entries) throws IOException {
        pages = source;
        entriesInChunk = entries;
        entriesInPage = 0;
        dictionary = null;
        advance();
    }

    /** Moves to the next entry. Use {@link #takeValue} instead if the current entry has a value. */
    void advance() throws IOException {
        while (entriesInPage == 0) {
            if (entriesInChunk == 0) {
                repetition = END;
                definition = END;
                pages = null;
                return;
            }
            readPage(Objects.requireNonNull(pages));
        }
        entriesInPage--;
        repetition = repetitions.next();
        definition = definitions.next();
    }

    /** Returns the converted value of the current entry, and moves on. */
    Object takeValue() throws IOException {
        require(valuesInPage-- > 0, "a page has fewer values than its levels say");
        ValuesReader reader = Objects.requireNonNull(values);
        Object value = usesDictionary ? fromDictionary(reader.readValueDictionaryId()) : convert(physical(reader));
        advance();
        return value;
    }

    /** Moves past all entries of some rows, and converts no value. */
    void skipRows(long count) throws IOException {
        for (long i = 0; i < count; i++) {
            require(repetition == 0, FieldAssembler.BAD_LEVELS);
            do {
                if (definition == descriptor.getMaxDefinitionLevel()) {
                    require(valuesInPage-- > 0, "a page has fewer values than its levels say");
                    Objects.requireNonNull(values).skip();
                }
                advance();
            } while (repetition > 0);
        }
    }

    private Object physical(ValuesReader reader) {
        return switch (type) {
            case BOOLEAN -> reader.readBoolean();
            case INT32 -> reader.readInteger();
            case INT64 -> reader.readLong();
            case FLOAT -> reader.readFloat();
            case DOUBLE -> reader.readDouble();
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> reader.readBytes().getBytes();
        };
    }

    private Object fromDictionary(int id) {
        Object known = converted[id];
        if (known != null) {
            return known;
        }
        Dictionary all = Objects.requireNonNull(dictionary);
        Object value = convert(
                switch (type) {
                    case BOOLEAN -> all.decodeToBoolean(id);
                    case INT32 -> all.decodeToInt(id);
                    case INT64 -> all.decodeToLong(id);
                    case FLOAT -> all.decodeToFloat(id);
                    case DOUBLE -> all.decodeToDouble(id);
                    case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 ->
                        all.decodeToBinary(id).getBytes();
                });
        converted[id] =
                value == RowReader.INVALID || value instanceof byte[] ? null : value; // A job may change an array.
        return value;
    }

    private Object convert(Object physical) {
        Object value = physical;
        try {
            value = column.decoder().apply(physical);
            return conversion.apply(value);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            return rows.reject(name, value, e);
        }
    }

    private void readPage(PageSource source) throws IOException {
        PageSource.Page page = source.next();
        PageHeader header = page.header();
        if (header.isSetDictionary_page_header()) {
            readDictionary(
                    source.content(page, 0, true),
                    header.getDictionary_page_header().getNum_values());
        } else if (header.isSetData_page_header()) {
            DataPageHeader data = header.getData_page_header();
            beginPage(data.getNum_values());
            ByteBuffer in = ByteBuffer.wrap(source.content(page, 0, true)).order(ByteOrder.LITTLE_ENDIAN);
            repetitions = levels(in, data.getRepetition_level_encoding().name(), ValuesType.REPETITION_LEVEL);
            definitions = levels(in, data.getDefinition_level_encoding().name(), ValuesType.DEFINITION_LEVEL);
            readValues(in.slice(), Encoding.valueOf(data.getEncoding().name()));
        } else if (header.isSetData_page_header_v2()) {
            DataPageHeaderV2 data = header.getData_page_header_v2();
            beginPage(data.getNum_values());
            ByteBuffer in = ByteBuffer.wrap(page.stored());
            repetitions = runs(take(in, data.getRepetition_levels_byte_length()), descriptor.getMaxRepetitionLevel());
            definitions = runs(take(in, data.getDefinition_levels_byte_length()), descriptor.getMaxDefinitionLevel());
            byte[] content = source.content(page, in.position(), data.isIs_compressed());
            readValues(
                    ByteBuffer.wrap(content),
                    Encoding.valueOf(data.getEncoding().name()));
        }
    }

    private void beginPage(int entries) {
        require(entries >= 0 && entries <= entriesInChunk, "a page has more values than its column");
        entriesInPage = entries;
        entriesInChunk -= entries;
    }

    private void readDictionary(byte[] content, int count) throws IOException {
        require(dictionary == null, "a column has two dictionaries");
        int width = switch (type) {
            case BOOLEAN -> 1;
            case INT32, FLOAT -> Integer.BYTES;
            case INT64, DOUBLE -> Long.BYTES;
            case INT96 -> Long.BYTES + Integer.BYTES;
            case FIXED_LEN_BYTE_ARRAY -> column.element().getType_length();
            case BYTE_ARRAY -> 0;
        };
        EncodingChecks.checkDictionary(content, count, width);
        dictionary = Encoding.PLAIN.initDictionary(
                descriptor, new DictionaryPage(BytesInput.from(content), count, Encoding.PLAIN));
        converted = new Object[count];
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining(), "a page is shorter than its levels");
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    /** Opens the levels of a version 1 page, and moves {@code in} past them. */
    @SuppressWarnings("deprecation") // Old files use the encoding BIT_PACKED.
    private Levels levels(ByteBuffer in, String encoding, ValuesType which) throws IOException {
        int max = which == ValuesType.REPETITION_LEVEL
                ? descriptor.getMaxRepetitionLevel()
                : descriptor.getMaxDefinitionLevel();
        if (max == 0) {
            return ZEROS;
        } else if (encoding.equals(Encoding.RLE.name())) {
            return runs(take(in, in.getInt()), max);
        }
        require(encoding.equals(Encoding.BIT_PACKED.name()), "a page has an invalid encoding of levels");
        long bits = (long) entriesInPage * BytesUtils.getWidthFromMaxInt(max);
        ValuesReader reader = Encoding.BIT_PACKED.getValuesReader(descriptor, which);
        reader.initFromPage(entriesInPage, ByteBufferInputStream.wrap(take(in, (int)
                ((bits + Byte.SIZE - 1) / Byte.SIZE))));
        return reader::readInteger;
    }

    private Levels runs(ByteBuffer data, int max) {
        if (max == 0) {
            return ZEROS;
        }
        int width = BytesUtils.getWidthFromMaxInt(max);
        require(EncodingChecks.runValues(data, width, entriesInPage) >= entriesInPage, "a page has too few levels");
        return new RunLengthBitPackingHybridDecoder(width, ByteBufferInputStream.wrap(data))::readInt;
    }

    @SuppressWarnings("deprecation") // Old files use the encodings PLAIN_DICTIONARY and BIT_PACKED.
    private void readValues(ByteBuffer data, Encoding encoding) throws IOException {
        usesDictionary = encoding.usesDictionary();
        if (!data.hasRemaining()) {
            valuesInPage = 0;
            return;
        }
        valuesInPage = switch (encoding) {
            case PLAIN_DICTIONARY, RLE_DICTIONARY ->
                EncodingChecks.runValues(data.slice(1, data.remaining() - 1), data.get(0), entriesInPage);
            case RLE -> {
                ByteBuffer runs = data.slice().order(ByteOrder.LITTLE_ENDIAN);
                yield EncodingChecks.runValues(take(runs, runs.getInt()), 1, entriesInPage);
            }
            case DELTA_BINARY_PACKED, DELTA_LENGTH_BYTE_ARRAY -> EncodingChecks.deltaValues(data, entriesInPage);
            case DELTA_BYTE_ARRAY -> {
                EncodingChecks.checkDeltaStrings(data, entriesInPage);
                yield entriesInPage;
            }
            case PLAIN, BYTE_STREAM_SPLIT -> (long) data.remaining() * (type == Type.BOOLEAN ? Byte.SIZE : 1);
            case BIT_PACKED -> 0;
        };
        require(!usesDictionary || dictionary != null, "a page refers to a missing dictionary");
        values = usesDictionary
                ? encoding.getDictionaryBasedValuesReader(descriptor, ValuesType.VALUES, dictionary)
                : encoding.getValuesReader(descriptor, ValuesType.VALUES);
        values.initFromPage(entriesInPage, ByteBufferInputStream.wrap(data));
    }
}
