package dev.jangada.data;

import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.common.type.SchemaCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts keys or values between the earlier layout and format 1. Immutable.
 *
 * <p>The earlier layout has no null. Format 1 therefore adds a marker before each component that can be null, and
 * before each key and value of a map, and has another marker before an element. Both sort keys in the same order.
 */
final class EarlierEncoding {
    private static final byte END = 0x00;
    private static final byte PRESENT = 0x01;
    private static final byte NULL_ELEMENT = 0x10;
    private static final byte ELEMENT = 0x11;

    /** In format 1, a component with one of these schemas has no marker. With a marker, its schema is optional. */
    private static final Set<Schema> UNBOXED = Set.of(
            Schema.Primitive.LONG,
            Schema.Primitive.INT,
            Schema.Primitive.SHORT,
            Schema.Primitive.BYTE,
            Schema.Primitive.DOUBLE,
            Schema.Primitive.FLOAT,
            Schema.Primitive.BOOLEAN);

    private final Part whole;
    private final boolean changesBytes;

    private EarlierEncoding(Part whole) {
        this.whole = whole;
        this.changesBytes = whole.changesBytes();
    }

    /**
     * Returns the conversion of what was stored with one schema to the encoding of another, or empty if they describe
     * different values. The earlier layout has one schema for {@code long} and {@code Long}, so it matches both.
     */
    static Optional<EarlierEncoding> between(SchemaCodec stored, SchemaCodec wanted) {
        Schema target = stored.matches(wanted) ? stored.schema() : wanted.schema();
        return part(stored.schema(), target, true).map(EarlierEncoding::new);
    }

    /** Returns whether the conversion changes the bytes of some values. */
    boolean changesBytes() {
        return changesBytes;
    }

    /** Returns the encoding in format 1. */
    Utf8 upgrade(Utf8 earlier) {
        return convert(earlier, true).orElseThrow();
    }

    /** Returns the earlier encoding, or empty if the value contains null and so has none. */
    Optional<Utf8> downgrade(Utf8 current) {
        return convert(current, false);
    }

    private Optional<Utf8> convert(Utf8 encoded, boolean upgrades) {
        if (!changesBytes) {
            return Optional.of(encoded);
        }
        FieldReader in = new FieldReader(encoded.bytes(), encoded.offset(), encoded.offset() + encoded.length());
        ByteSink out = new ByteSink(encoded.length() + Long.BYTES);
        return whole.copy(in, out, upgrades) ? Optional.of(Utf8.wrap(out.bytes(), 0, out.length())) : Optional.empty();
    }

    private static Optional<Part> part(Schema stored, Schema wanted, boolean isLast) {
        if (stored instanceof Schema.Struct from && wanted instanceof Schema.Struct to) {
            return struct(from.fields(), to.fields(), isLast);
        } else if (stored instanceof Schema.OptionalOf from && wanted instanceof Schema.OptionalOf to) {
            return part(from.element(), to.element(), isLast).map(Maybe::new);
        } else if (stored instanceof Schema.ListOf from && wanted instanceof Schema.ListOf to) {
            return part(from.element(), to.element(), false).map(Elements::new);
        } else if (stored instanceof Schema.MapOf from && wanted instanceof Schema.MapOf to) {
            return part(from.key(), to.key(), false)
                    .flatMap(key -> part(from.value(), to.value(), false)
                            .map(value -> new Elements(new Sequence(List.of(new Marked(key), new Marked(value))))));
        }
        return stored.equals(wanted)
                ? Optional.of(new Scalar(SchemaCodec.componentCodec(stored, isLast)))
                : Optional.empty();
    }

    private static Optional<Part> struct(List<Schema.Field> stored, List<Schema.Field> wanted, boolean isLast) {
        if (!names(stored).equals(names(wanted))) {
            return Optional.empty();
        }
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            component(stored.get(i).schema(), wanted.get(i).schema(), isLast && i == stored.size() - 1)
                    .ifPresent(parts::add);
        }
        return parts.size() == stored.size() ? Optional.of(new Sequence(parts)) : Optional.empty();
    }

    private static List<String> names(List<Schema.Field> fields) {
        return fields.stream().map(Schema.Field::name).toList();
    }

    private static Optional<Part> component(Schema stored, Schema wanted, boolean isLast) {
        if (UNBOXED.contains(stored) && wanted instanceof Schema.OptionalOf boxed) {
            return part(stored, boxed.element(), isLast).map(Marked::new);
        }
        boolean gainsMarker = !UNBOXED.contains(stored) && !(stored instanceof Schema.OptionalOf);
        return part(stored, wanted, isLast).map(part -> gainsMarker ? new Marked(part) : part);
    }

    private static byte marker(FieldReader in) {
        return in.bytes()[in.advanceTo(in.position() + 1)];
    }

    /** A part of an encoding. */
    private interface Part {
        /** Converts the next part. Returns false if it contains a null, which the earlier layout cannot hold. */
        boolean copy(FieldReader in, ByteSink out, boolean upgrades);

        default boolean changesBytes() {
            return true;
        }
    }

    private record Scalar(FieldCodec codec) implements Part {
        @Override
        public boolean copy(FieldReader in, ByteSink out, boolean upgrades) {
            int start = in.advanceTo(codec.end(in.bytes(), in.position(), in.end()));
            out.write(in.bytes(), start, in.position() - start);
            return true;
        }

        @Override
        public boolean changesBytes() {
            return false;
        }
    }

    private record Sequence(List<Part> parts) implements Part {
        @Override
        public boolean copy(FieldReader in, ByteSink out, boolean upgrades) {
            for (Part part : parts) {
                if (!part.copy(in, out, upgrades)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean changesBytes() {
            for (Part part : parts) {
                if (part.changesBytes()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** An optional value, which has the same marker in both layouts. */
    private record Maybe(Part content) implements Part {
        @Override
        public boolean copy(FieldReader in, ByteSink out, boolean upgrades) {
            byte marker = marker(in);
            out.write(marker);
            return marker != PRESENT || content.copy(in, out, upgrades);
        }

        @Override
        public boolean changesBytes() {
            return content.changesBytes();
        }
    }

    /** A value that has a marker only in format 1. */
    private record Marked(Part content) implements Part {
        @Override
        public boolean copy(FieldReader in, ByteSink out, boolean upgrades) {
            if (upgrades) {
                out.write(PRESENT);
            }
            return (upgrades || marker(in) == PRESENT) && content.copy(in, out, upgrades);
        }
    }

    private record Elements(Part element) implements Part {
        @Override
        public boolean copy(FieldReader in, ByteSink out, boolean upgrades) {
            byte marker = marker(in);
            for (; marker == (upgrades ? PRESENT : ELEMENT); marker = marker(in)) {
                out.write(upgrades ? ELEMENT : PRESENT);
                if (!element.copy(in, out, upgrades)) {
                    return false;
                }
            }
            out.write(END);
            return marker != NULL_ELEMENT;
        }
    }
}
