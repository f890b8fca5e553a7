package dev.jangada.scripts.table;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.common.type.SchemaType;
import dev.jangada.scripts.json.JsonStrings;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowParser;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts values between JSON and a {@link SchemaType}. Owned by one thread. */
public final class SchemaJson {
    /** The schema under which a data set stores arbitrary JSON. */
    public static final String ANY = "record(json:text)";

    private static final Set<Schema> STRINGS = Set.of(Schema.Primitive.TEXT, Schema.Primitive.BYTES);

    private final SchemaType type;
    private final boolean isAny;
    private final Shape shape;
    private final ByteSink buffer = new ByteSink(64);
    private @Nullable JsonRowParser parser;

    /** Creates a converter, given the text form of a schema or the word {@code json}. */
    public SchemaJson(String schema) {
        String text = switch (schema) {
            case "json" -> ANY;
            case "string" -> "text"; // Data sets store both under this name.
            default -> schema;
        };
        this.type = new SchemaType(Schema.parse(text));
        this.isAny = text.equals(ANY);
        this.shape = Shape.of(type.schema());
    }

    public SchemaType type() {
        return type;
    }

    /** Returns the value for some JSON, or throws {@link JobDefinitionException} if it does not fit the schema. */
    public Object fromJson(Utf8 json) throws IOException {
        if (isAny) {
            return new Object[] {json.copy()};
        }
        buffer.clear();
        if (STRINGS.contains(type.schema())) {
            if (json.byteAt(0) != '"') {
                throw mismatch(json, "it is not a string");
            }
            JsonStrings.readString(json, buffer);
            Utf8 text = JsonStrings.view(buffer);
            return type.schema() == Schema.Primitive.TEXT ? text.copy() : text.toByteArray();
        }
        if (parser == null) {
            parser = new JsonRowParser(
                    shape instanceof Shape.Struct row
                            ? row
                            : Shape.Struct.ofArrays(List.of(Shape.Field.of("value", shape))));
        }
        try {
            if (shape instanceof Shape.Struct) {
                return parser.parse(json);
            }
            buffer.writeAscii("{\"value\":");
            JsonStrings.append(json, buffer);
            buffer.write((byte) '}');
            return ((Object[]) parser.parse(JsonStrings.view(buffer)))[0];
        } catch (JsonRowParser.MismatchException e) {
            // The remedy of the problem is for Java records.
            throw mismatch(json, e.problem().description());
        }
    }

    private JobDefinitionException mismatch(Utf8 json, String reason) {
        String value = PrintableText.quoted(json.bytes(), json.offset(), json.offset() + json.length());
        return new JobDefinitionException(value + " does not fit the schema " + type.name() + ", because " + reason
                + ": convert the value, or declare another schema");
    }

    /**
     * Appends a value as JSON, with tags for the types that JSON lacks. A {@code byte[]} that is the whole value
     * becomes a string of the same bytes.
     */
    public void toJson(Object value, ByteSink out) throws IOException {
        if (isAny) {
            JsonStrings.append((Utf8) ((Object[]) value)[0], out);
        } else if (STRINGS.contains(type.schema())) {
            JsonStrings.writeString(value instanceof byte[] bytes ? Utf8.wrap(bytes) : (Utf8) value, out);
        } else {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            try (JsonGenerator generator = JsonFormat.FACTORY.createGenerator(text)) {
                JsonRowWriter.write(new JsonRowWriter.Typed(generator), shape, "value", value);
            }
            out.write(text.toByteArray(), 0, text.size());
        }
    }
}
