package dev.jangada.tables.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Objects;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Decodes the values in a block. It checks lengths and counts before the library acts on them. Corrupt data causes an
 * {@link IOException} or a {@link RuntimeException}. Owned by one thread.
 */
final class BlockDecoder {

    /** The number of values that a block may have beyond those that take bytes. A null takes none. */
    private static final long SPARE_VALUES = 1 << 20;

    private static final long VALUES_PER_BYTE = 8;

    private BinaryDecoder in = DecoderFactory.get().binaryDecoder(new byte[0], null);
    private long allowance;

    /** Reads one entry of an array or a map. */
    interface Entry {
        void read() throws IOException;
    }

    void start(byte[] content) {
        in = DecoderFactory.get().binaryDecoder(content, in);
        allowance = SPARE_VALUES + VALUES_PER_BYTE * content.length;
    }

    boolean isAtEnd() throws IOException {
        return in.isEnd();
    }

    /** Counts a record or an entry, so that a few bytes cannot claim billions of them. */
    void countValue() throws IOException {
        if (--allowance < 0) {
            throw new IOException("it claims more values than its bytes can hold");
        }
    }

    /** Reads the index of a union's branch or of an enum's symbol. */
    int index(int count) throws IOException {
        return Objects.checkIndex(in.readInt(), count);
    }

    /** Reads a value of a type that has a {@link AvroTypes.Meaning}. Text is returned as its bytes. */
    Object physical(Schema type) throws IOException {
        return switch (type.getType()) {
            case BOOLEAN -> in.readBoolean();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case ENUM -> type.getEnumSymbols().get(in.readInt()).getBytes(UTF_8);
            case FIXED -> read(type.getFixedSize());
            default -> bytes();
        };
    }

    byte[] bytes() throws IOException {
        return read(in.readLong());
    }

    private byte[] read(long length) throws IOException {
        byte[] bytes = new byte[checked(length)];
        in.readFixed(bytes);
        return bytes;
    }

    private int checked(long length) throws IOException {
        if (length < 0 || length > in.inputStream().available()) {
            throw new IOException("a value extends beyond the block");
        }
        return (int) length;
    }

    /** Calls {@code entry} for each entry of an array or a map. */
    void forEach(Entry entry) throws IOException {
        for (long count = in.readLong(); count != 0; count = in.readLong()) {
            if (count < 0) {
                in.readLong(); // A negative count is followed by a size.
            }
            for (long i = Math.absExact(count); i > 0; i--) {
                countValue();
                entry.read();
            }
        }
    }

    /** Skips a value that the record does not have. */
    void skip(Schema type, int depth) throws IOException {
        if (depth > AvroTypes.MAX_DEPTH) {
            throw new IOException("a value is nested more than " + AvroTypes.MAX_DEPTH + " levels deep");
        }
        switch (type.getType()) {
            case NULL -> {}
            case STRING, BYTES -> in.skipFixed(checked(in.readLong()));
            case UNION -> skip(type.getTypes().get(in.readInt()), depth);
            case ARRAY -> forEach(() -> skip(type.getElementType(), depth + 1));
            case MAP ->
                forEach(() -> {
                    in.skipFixed(checked(in.readLong()));
                    skip(type.getValueType(), depth + 1);
                });
            case RECORD -> {
                countValue();
                for (Schema.Field field : type.getFields()) {
                    skip(field.schema(), depth + 1);
                }
            }
            default -> physical(type);
        }
    }
}
