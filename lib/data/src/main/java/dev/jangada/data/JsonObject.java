package dev.jangada.data;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.storage.StorageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A JSON object whose fields are strings, integers, or lists of such objects. When stored as a file, it also has a
 * format number and a checksum. Owned by one thread.
 */
final class JsonObject {
    private static final JsonFactory JSON = new JsonFactory();
    private static final long FORMAT = 1;
    private static final String CHECKSUM = "crc32c";

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Creates the top-level object of a file. */
    static JsonObject file() {
        return new JsonObject().with("format", FORMAT);
    }

    /** Adds a field. A {@code Long} or a list of objects is stored as it is, and any other value as its string form. */
    JsonObject with(String name, Object value) {
        fields.put(name, value instanceof Long || value instanceof List ? value : value.toString());
        return this;
    }

    String text(String name) {
        return field(name, String.class);
    }

    /** Adds a string field unless the string is empty. */
    JsonObject withOptional(String name, String text) {
        return text.isEmpty() ? this : with(name, text);
    }

    String optionalText(String name) {
        return fields.containsKey(name) ? text(name) : "";
    }

    long number(String name) {
        return field(name, Long.class);
    }

    <T> List<T> list(String name, Function<JsonObject, T> reader) {
        List<?> elements = field(name, List.class);
        return elements.stream().map(JsonObject.class::cast).map(reader).toList();
    }

    private <T> T field(String name, Class<T> type) {
        Object value = fields.get(name);
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException("it lacks " + name);
        }
        return type.cast(value);
    }

    /** Returns the bytes of the file, including the checksum. */
    byte[] encode() {
        fields.remove(CHECKSUM);
        byte[] plain = bytes();
        return with(CHECKSUM, HexFormat.of().toHexDigits(TableIndex.checksum(plain, 0, plain.length)))
                .bytes();
    }

    private byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            write(json);
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    private void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        for (var field : fields.entrySet()) {
            if (field.getValue() instanceof List<?> elements) {
                json.writeArrayFieldStart(field.getKey());
                for (Object element : elements) {
                    ((JsonObject) element).write(json);
                }
                json.writeEndArray();
            } else {
                json.writeObjectField(field.getKey(), field.getValue());
            }
        }
        json.writeEndObject();
    }

    /** Parses a file. Fails unless its bytes are exactly the bytes that {@link #encode} produces. */
    static <T> T decode(byte[] bytes, String file, Function<JsonObject, T> reader) throws StorageException {
        try (JsonParser json = JSON.createParser(bytes)) {
            json.nextToken();
            JsonObject object = read(json);
            if (object.number("format") != FORMAT || !Arrays.equals(object.encode(), bytes)) {
                throw new IllegalArgumentException("wrong format or checksum");
            }
            return reader.apply(object);
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw StorageException.permanent(
                    file
                            + " is damaged, or written by a newer Jangada: restore it, or delete the whole directory of this data set and save it again.",
                    e);
        }
    }

    private static JsonObject read(JsonParser json) throws IOException {
        JsonObject object = new JsonObject();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (json.nextToken() == JsonToken.START_ARRAY) {
                List<JsonObject> elements = new ArrayList<>();
                while (json.nextToken() == JsonToken.START_OBJECT) {
                    elements.add(read(json));
                }
                object.with(name, elements);
            } else {
                object.with(name, json.isExpectedNumberIntToken() ? (Object) json.getLongValue() : json.getText());
            }
        }
        return object;
    }
}
