package dev.jangada.planner.graph;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The format in which a job returns its output to the client. The client knows the types, because it has planned the
 * job too. A part is a sequence of elements, so parts can be concatenated. An element is a key, if the job writes
 * pairs, and a value. Each is a length of four bytes and an encoding.
 *
 * @param types the types of the job's output
 * @param limit the number of elements that a part stores; the others are only counted
 */
public record ResultFormat(ElementTypes types, long limit) implements WriteFormat<Object> {

    /** The limit on the encoded size of a result. The client holds all of it in memory. */
    public static final int MAX_BYTES = 64 << 20;

    /** The message for a result that exceeds {@link #MAX_BYTES}. */
    public static final String TOO_LARGE = "the result has more than " + (MAX_BYTES >> 20)
            + " MiB, which is too much to collect: end the job with limit(...), or give it an output";

    @Override
    public String id() {
        return "result " + limit;
    }

    @Override
    public String extension() {
        return "";
    }

    @Override
    public Writer<Object> open(OutputStream part, Type<Object> type) {
        return new Writer<>() {
            private final ByteSink encoded = new ByteSink(256);
            private long elements;
            private long bytes;

            @Override
            public void write(Object element) throws IOException {
                if (elements++ < limit) {
                    encoded.clear();
                    type.encode(element, encoded);
                    bytes += encoded.length();
                    if (bytes > MAX_BYTES) {
                        throw new FormatException(TOO_LARGE);
                    }
                    part.write(encoded.bytes(), 0, encoded.length());
                }
            }
        };
    }

    /** Splits a part into its encodings: one for each record, or two for each pair. */
    public static List<Utf8> encodings(byte[] part, int offset, int length) {
        List<Utf8> all = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(part, offset, length); in.hasRemaining(); ) {
            int size = in.getInt();
            all.add(Utf8.wrap(part, in.position(), size));
            in.position(in.position() + size);
        }
        return all;
    }

    /** Returns the type that encodes an element. The planner treats a pair as a single record here. */
    Type<Object> elementType() {
        return new Type<>() {
            @Override
            public String name() {
                return types.keyType().map(key -> key.name() + " with ").orElse("")
                        + types.valueType().name();
            }

            @Override
            public void encode(Object element, ByteSink out) {
                types.keyType().ifPresent(key -> append(key, ((Pair) element).key(), out));
                append(types.valueType(), types.keyType().isPresent() ? ((Pair) element).value() : element, out);
            }

            @Override
            public Decoder<Object> decoder() {
                throw new IllegalStateException(
                        "a result is written by the last operator, and is never read by a step");
            }

            @Override
            public void render(byte[] bytes, int offset, int length, ByteSink out) {
                out.writeAscii(name());
            }
        };
    }

    private static void append(Type<Object> type, Object value, ByteSink out) {
        int start = out.length();
        out.write(new byte[Integer.BYTES], 0, Integer.BYTES);
        type.encode(value, out);
        ByteBuffer.wrap(out.bytes()).putInt(start, out.length() - start - Integer.BYTES);
    }
}
