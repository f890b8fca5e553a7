package dev.jangada.tables.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import dev.jangada.tables.model.ValueOrder;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes each record as one JSON object on a line. A missing value is {@code null}. In a file, NaN and infinities have
 * no quotes, because DuckDB and pyarrow would not read the column as numbers. Any other generator writes strings.
 */
public final class JsonRowWriter implements RowWriter {

    private final Shape.Struct shape;
    private final JsonGenerator out;

    public JsonRowWriter(OutputStream part, Shape.Struct shape) throws IOException {
        this.shape = shape;
        this.out =
                JsonFormat.FACTORY.createGenerator(part).disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS.mappedFeature());
    }

    @Override
    public void write(Object record) throws IOException {
        write(shape, record);
    }

    /** Writes a record that has a shape of its own. */
    public void write(Shape.Struct own, Object record) throws IOException {
        write(out, own, "", record);
        out.writeRaw('\n');
    }

    /**
     * Makes {@link JsonRowWriter#write} keep the types that JSON lacks. Such a value becomes an object with one member,
     * whose name is a zero character and the name of the type.
     */
    public static final class Typed extends JsonGeneratorDelegate {
        public Typed(JsonGenerator out) {
            super(out);
        }

        private void open(String type) throws IOException {
            writeStartObject();
            writeFieldName("\0" + type.toLowerCase(Locale.ROOT));
        }

        /** Writes the nanoseconds of a duration, or an instant with a second member for its time zone. */
        private void writeWithUnit(Shape.Scalar shape, String text) throws IOException {
            if (Times.isDuration(shape)) {
                open("duration");
                writeNumber(text);
            } else {
                open(shape.kind().name());
                writeString(text);
                writeStringField("\0zone", shape.zone());
            }
            writeEndObject();
        }
    }

    /** Writes a value of any shape. A map whose keys are not single values becomes an array of pairs. */
    public static void write(JsonGenerator out, Shape shape, String column, Object stored) throws IOException {
        Object value = RowWriter.present(shape, stored);
        Shape content = shape.content();
        if (value == null) {
            out.writeNull();
        } else if (content instanceof Shape.Scalar scalar) {
            writeScalar(out, scalar, column, value);
        } else if (content instanceof Shape.ListOf list) {
            out.writeStartArray();
            for (Object element : (List<?>) value) {
                write(out, list.element(), column, element);
            }
            out.writeEndArray();
        } else if (content instanceof Shape.MapOf map && isObject(map)) {
            out.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                out.writeFieldName((String) entry.getKey());
                write(out, map.value(), column, entry.getValue());
            }
            out.writeEndObject();
        } else if (content instanceof Shape.MapOf map && out instanceof Typed typed) {
            typed.open("map");
            writeMap(out, map, column, value);
            out.writeEndObject();
        } else if (content instanceof Shape.MapOf map) {
            writeMap(out, map, column, value);
        } else {
            Shape.Struct struct = (Shape.Struct) content;
            out.writeStartObject();
            for (int i = 0; i < struct.fields().size(); i++) {
                Shape.Field field = struct.fields().get(i);
                if (field.column().equals(DetectedValues.REST)) {
                    writeRest(out, (JsonValue) RowWriter.present(field.shape(), struct.get(value, i)));
                } else {
                    out.writeFieldName(field.column());
                    write(out, field.shape(), field.column(), struct.get(value, i));
                }
            }
            out.writeEndObject();
        }
    }

    /** Returns whether a map was read from JSON objects, which it stays. */
    private static boolean isObject(Shape.MapOf map) {
        return map.key() instanceof Shape.Scalar key && DetectedValues.isGuess(key);
    }

    private static void writeRest(JsonGenerator out, @Nullable JsonValue rest) throws IOException {
        for (var member : (rest == null ? Map.<String, JsonValue>of() : rest.members()).entrySet()) {
            out.writeFieldName(member.getKey());
            out.writeRawValue(member.getValue().toString());
        }
    }

    private static void writeMap(JsonGenerator out, Shape.MapOf map, String column, Object value) throws IOException {
        List<Map.Entry<?, ?>> entries = ValueOrder.sortedEntries(value, map);
        if (map.key() instanceof Shape.Scalar key && !(out instanceof Typed)) {
            out.writeStartObject();
            for (Map.Entry<?, ?> entry : entries) {
                out.writeFieldName(text(key, column, entry.getKey()));
                write(out, map.value(), column, entry.getValue());
            }
            out.writeEndObject();
            return;
        }
        out.writeStartArray();
        for (Map.Entry<?, ?> entry : entries) {
            out.writeStartArray();
            write(out, map.key(), column, entry.getKey());
            write(out, map.value(), column, entry.getValue());
            out.writeEndArray();
        }
        out.writeEndArray();
    }

    private static void writeScalar(JsonGenerator out, Shape.Scalar shape, String column, Object value)
            throws IOException {
        if (value instanceof Boolean truth) {
            out.writeBoolean(truth);
            return;
        } else if (value instanceof JsonValue json) {
            out.writeRawValue(json.toString());
            return;
        }
        String text = text(shape, column, value);
        boolean isNumber = Conversions.isNumber(shape.kind()) && Character.isDigit(text.charAt(text.length() - 1));
        boolean isPlain = switch (shape.kind()) {
            case STRING, TEXT, UUID -> !shape.form().equals(DetectedValues.WITH_OFFSET);
            case DECIMAL -> DetectedValues.isGuess(shape) && shape.scale() == 0; // A large integer.
            case FLOAT -> false;
            default -> isNumber;
        };
        if (out instanceof Typed typed
                && (Times.isDuration(shape) || !shape.zone().isEmpty())) {
            typed.writeWithUnit(shape, text);
        } else if (!isPlain && out instanceof Typed typed) {
            typed.open((shape.kind() == Primitive.STRING ? Primitive.INSTANT : shape.kind()).name());
            out.writeString(text);
            out.writeEndObject();
        } else if (isNumber) {
            out.writeNumber(text);
        } else if (Conversions.isNumber(shape.kind())) {
            out.writeNumber(Double.parseDouble(text));
        } else {
            out.writeString(text);
        }
    }

    private static String text(Shape.Scalar shape, String column, Object value) throws FormatException {
        try {
            return TextValues.format(shape, value);
        } catch (IllegalArgumentException e) {
            throw RowWriter.unwritable(column, value, e);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
