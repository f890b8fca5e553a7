package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Encodes the shapes of rows that have no class. An encoding does not outlive its job. */
@SuppressWarnings("EnumOrdinal")
public final class ShapeCodec {
    private ShapeCodec() {}

    /** Returns whether two shapes describe the same values in the same stored form. */
    public static boolean areEqual(Shape one, Shape other) {
        return encode(one).equals(encode(other));
    }

    /** Returns the encoding of a shape. */
    public static Utf8 encode(Shape shape) {
        ByteSink out = new ByteSink(64);
        writeShape(shape, out);
        return Utf8.wrap(out.bytes(), 0, out.length());
    }

    public static void writeShape(Shape shape, ByteSink out) {
        if (shape instanceof Shape.Scalar scalar) {
            out.write((byte) scalar.kind().ordinal());
            writeCount(scalar.precision(), out);
            writeCount(scalar.scale(), out);
            writeText(scalar.form(), out);
        } else if (shape instanceof Shape.Maybe maybe) {
            out.write((byte) '?');
            writeShape(maybe.content(), out);
        } else if (shape instanceof Shape.ListOf list) {
            out.write((byte) 'L');
            writeShape(list.element(), out);
        } else if (shape instanceof Shape.MapOf map) {
            out.write((byte) 'M');
            writeShape(map.key(), out);
            writeShape(map.value(), out);
        } else {
            out.write((byte) 'S');
            writeCount(((Shape.Struct) shape).fields().size(), out);
            for (Shape.Field field : ((Shape.Struct) shape).fields()) {
                writeText(field.column(), out);
                writeShape(field.shape(), out);
            }
        }
    }

    public static Shape readShape(ByteBuffer in) {
        byte tag = in.get();
        return switch (tag) {
            case '?' -> new Shape.Maybe(readShape(in));
            case 'L' -> new Shape.ListOf(readShape(in));
            case 'M' -> new Shape.MapOf(readShape(in), readShape(in), true);
            case 'S' -> {
                List<Shape.Field> fields = new ArrayList<>();
                for (int left = readCount(in); left > 0; left--) {
                    fields.add(Shape.Field.of(readText(in), readShape(in)));
                }
                yield Shape.Struct.ofArrays(List.copyOf(fields));
            }
            default -> new Shape.Scalar(Primitive.values()[tag], Map.of(), readCount(in), readCount(in), readText(in));
        };
    }

    public static void writeNotes(List<InputNote> notes, ByteSink out) {
        writeCount(notes.size(), out);
        for (InputNote note : notes) {
            writeCount(note.kind().ordinal(), out);
            writeText(note.subject(), out);
            writeText(note.detail(), out);
        }
    }

    public static List<InputNote> readNotes(ByteBuffer in) {
        List<InputNote> notes = new ArrayList<>();
        for (int left = readCount(in); left > 0; left--) {
            notes.add(new InputNote(InputNote.Kind.values()[readCount(in)], readText(in), readText(in)));
        }
        return List.copyOf(notes);
    }

    /** Writes seven bits in each byte, the lowest first. */
    public static void writeCount(int count, ByteSink out) {
        int rest = count;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write((byte) (rest | 0x80));
        }
        out.write((byte) rest);
    }

    public static int readCount(ByteBuffer in) {
        byte low = in.get();
        return low >= 0 ? low : (low & 0x7f) | readCount(in) << 7;
    }

    public static void writeText(String text, ByteSink out) {
        ByteSink bytes = new ByteSink(Math.max(1, text.length()));
        bytes.writeUtf8(text);
        writeCount(bytes.length(), out);
        out.write(bytes.bytes(), 0, bytes.length());
    }

    public static String readText(ByteBuffer in) {
        byte[] bytes = new byte[readCount(in)];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
