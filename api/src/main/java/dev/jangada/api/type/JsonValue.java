package dev.jangada.api.type;

import dev.jangada.api.internal.text.JsonText;
import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Any JSON value. Use it as a record component for a member whose type differs from row to row.
 *
 * <pre>{@code
 * record Post(long id, JsonValue tags) {}
 *
 * List<JsonValue> tags = post.tags().kind() == JsonValue.Kind.ARRAY ? post.tags().elements() : List.of(post.tags());
 * }</pre>
 *
 * <p>A value is its compact text, which {@link #toString()} returns. That text has no white space and no needless
 * escapes. It keeps the order of members and the digits of numbers. Values are compared by this text, so {@code 1} and
 * {@code 1.0} differ. JSON files hold the value itself. CSV, Parquet and Avro files hold its text.
 *
 * <p>A value is immutable and thread-safe.
 */
public final class JsonValue {

    /** The value {@code null}. */
    public static final JsonValue NULL = new JsonValue("null");

    private final String json;

    /** The kinds of JSON values. */
    public enum Kind {
        /** An object, which has {@link JsonValue#members()}. */
        OBJECT,
        /** An array, which has {@link JsonValue#elements()}. */
        ARRAY,
        /** A string. */
        STRING,
        /** A number. */
        NUMBER,
        /** {@code true} or {@code false}. */
        BOOLEAN,
        /** {@code null}. */
        NULL
    }

    /** Wraps a text that is already compact. */
    JsonValue(String json) {
        this.json = json;
    }

    /**
     * Parses one value in the syntax of RFC 8259.
     *
     * @param json the text, in which objects and arrays may be nested 1,000 deep
     * @return the value
     * @throws IllegalArgumentException if the text is not exactly one JSON value
     */
    public static JsonValue parse(String json) {
        JsonText text = new JsonText(json);
        JsonValue value = new JsonValue(text.value());
        text.end();
        return value;
    }

    /**
     * Returns the JSON string with a content.
     *
     * @param content the characters of the string, without quotes or escapes
     * @return the value
     */
    public static JsonValue ofString(String content) {
        return new JsonValue(JsonText.quote(content, new StringBuilder()).toString());
    }

    /**
     * Returns the kind of this value.
     *
     * @return the kind
     */
    public Kind kind() {
        return switch (json.charAt(0)) {
            case '{' -> Kind.OBJECT;
            case '[' -> Kind.ARRAY;
            case '"' -> Kind.STRING;
            case 't', 'f' -> Kind.BOOLEAN;
            case 'n' -> Kind.NULL;
            default -> Kind.NUMBER;
        };
    }

    /**
     * Returns the members of an object. Each call parses the object.
     *
     * @return an unmodifiable map, in the order of the members
     * @throws IllegalStateException if this is not an object, or if it has a name twice
     */
    public Map<String, JsonValue> members() {
        require(kind() == Kind.OBJECT, "is not an object");
        Map<String, JsonValue> members = new LinkedHashMap<>();
        JsonText text = new JsonText(json);
        for (boolean hasMore = text.open('}'); hasMore; hasMore = text.more('}')) {
            require(members.put(text.name(), new JsonValue(text.value())) == null, "has a member twice");
        }
        return Collections.unmodifiableMap(members);
    }

    /**
     * Returns the elements of an array. Each call parses the array.
     *
     * @return an unmodifiable list
     * @throws IllegalStateException if this is not an array
     */
    public List<JsonValue> elements() {
        require(kind() == Kind.ARRAY, "is not an array");
        List<JsonValue> elements = new ArrayList<>();
        JsonText text = new JsonText(json);
        for (boolean hasMore = text.open(']'); hasMore; hasMore = text.more(']')) {
            elements.add(new JsonValue(text.value()));
        }
        return Collections.unmodifiableList(elements);
    }

    /**
     * Returns the content of a string, or a number or a boolean as it is written.
     *
     * @return the text without quotes or escapes
     * @throws IllegalStateException if this is an object, an array or null
     */
    public String text() {
        if (kind() == Kind.STRING) {
            return new JsonText(json).string();
        }
        require(kind() == Kind.NUMBER || kind() == Kind.BOOLEAN, "is not a string, a number or a boolean");
        return json;
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException("the JSON value " + PrintableText.quoted(json) + " " + problem);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonValue value && json.equals(value.json);
    }

    @Override
    public int hashCode() {
        return json.hashCode();
    }

    /** Returns the compact JSON text. */
    @Override
    public String toString() {
        return json;
    }
}
