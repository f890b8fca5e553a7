package dev.jangada.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes protobuf messages as JSON for users and scripts. Thread-safe.
 *
 * <p>The output differs from protobuf's standard JSON mapping. 64-bit integers are written as numbers, which readers
 * that use doubles handle exactly up to 2^53. Fields without presence are written even at their default value, so the
 * keys are always the same. 32-bit integers are unsigned, and a bytes field is written as its length. Names are in
 * lower camel case.
 */
public final class ProtoJson {
    private static final JsonFactory JSON = new JsonFactory();

    private ProtoJson() {}

    /** Returns indented JSON with a final newline for a map, list, string or boolean. Keys are sorted. */
    public static String pretty(Object value) {
        return print(value, true) + "\n";
    }

    /** Returns a message, or any value that {@link #pretty} takes, as JSON. It is indented if {@code pretty}. */
    public static String print(Object value, boolean pretty) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            if (pretty) {
                json.setPrettyPrinter(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));
            }
            writeValue(value, json);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("writing JSON to memory failed", e);
        }
        return text.toString();
    }

    /** Writes the message as one JSON object at the generator's position. */
    public static void write(Message message, JsonGenerator json) throws IOException {
        json.writeStartObject();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.hasPresence() && !message.hasField(field)) {
                continue;
            }
            json.writeFieldName(field.getJsonName());
            Object value = message.getField(field);
            writeValue(field.isMapField() ? toMap((List<?>) value) : value, json);
        }
        json.writeEndObject();
    }

    private static Map<String, Object> toMap(List<?> entries) {
        Map<String, Object> map = new HashMap<>();
        for (Object entry : entries) {
            Message pair = (Message) entry;
            List<FieldDescriptor> keyAndValue = pair.getDescriptorForType().getFields();
            map.put(String.valueOf(pair.getField(keyAndValue.get(0))), pair.getField(keyAndValue.get(1)));
        }
        return map;
    }

    private static void writeValue(Object value, JsonGenerator json) throws IOException {
        if (value instanceof Message message) {
            write(message, json);
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : new TreeMap<Object, Object>(map).entrySet()) {
                json.writeFieldName(entry.getKey().toString());
                writeValue(entry.getValue(), json);
            }
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                writeValue(element, json);
            }
            json.writeEndArray();
        } else if (value instanceof EnumValueDescriptor name) {
            json.writeString(name.getName());
        } else if (value instanceof ByteString bytes) {
            json.writeNumber(bytes.size());
        } else if (value instanceof Long number) {
            json.writeNumber(number);
        } else if (value instanceof Integer number) {
            json.writeNumber(Integer.toUnsignedLong(number));
        } else if (value instanceof Double number) {
            json.writeNumber(number);
        } else if (value instanceof Float number) {
            json.writeNumber(number);
        } else if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else {
            json.writeString(String.valueOf(value));
        }
    }
}
