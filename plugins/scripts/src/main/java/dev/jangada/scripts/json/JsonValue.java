package dev.jangada.scripts.json;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A view of the text of one JSON value, without surrounding white space. Methods throw {@link IllegalArgumentException} if
 * the value is malformed or of another kind.
 *
 * @param json the text
 */
public record JsonValue(Utf8 json) {
    /** Returns the value that makes up a text, apart from white space. */
    public static JsonValue parse(Utf8 text) {
        int end = text.offset() + text.length();
        int from = JsonText.skipSpace(text.bytes(), text.offset(), end);
        int to = JsonText.valueEnd(text.bytes(), from, end);
        if (text.slice(to - text.offset()).words().iterator().hasNext()) {
            throw JsonText.malformed(text.bytes(), to, end);
        }
        return new JsonValue(Utf8.wrap(text.bytes(), from, to - from));
    }

    public boolean isString() {
        return json.byteAt(0) == '"';
    }

    public boolean isNumber() {
        return json.byteAt(0) == '-' || (json.byteAt(0) >= '0' && json.byteAt(0) <= '9');
    }

    public boolean isTrue() {
        return json.byteAt(0) == 't';
    }

    /** Passes each element of an array to an action, and returns their number. */
    public int forEachElement(Consumer<Utf8> action) {
        return forEachPart('[', "an array", action);
    }

    public List<JsonValue> elements() {
        List<JsonValue> elements = new ArrayList<>(2);
        forEachElement(element -> elements.add(new JsonValue(element)));
        return elements;
    }

    /** Returns the members of an object in their order. */
    public Map<String, JsonValue> members() {
        List<JsonValue> parts = new ArrayList<>();
        forEachPart('{', "an object", part -> parts.add(new JsonValue(part)));
        if (parts.size() % 2 != 0) {
            throw unexpected("an object");
        }
        Map<String, JsonValue> members = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
            members.put(parts.get(i).string(), parts.get(i + 1));
        }
        return members;
    }

    /** Visits the values between commas and colons. */
    private int forEachPart(char opening, String kind, Consumer<Utf8> action) {
        byte[] bytes = json.bytes();
        int end = json.offset() + json.length();
        if (json.byteAt(0) != opening) {
            throw unexpected(kind);
        }
        int count = 0;
        int at = JsonText.skipSpace(bytes, json.offset() + 1, end);
        while (at < end - 1) {
            int to = JsonText.valueEnd(bytes, at, end - 1);
            action.accept(Utf8.wrap(bytes, at, to - at));
            count++;
            at = JsonText.skipSpace(bytes, to, end);
            if (at < end - 1) {
                if (bytes[at] != (opening == '{' && count % 2 == 1 ? ':' : ',')) {
                    throw JsonText.malformed(bytes, at, end);
                }
                at = JsonText.skipSpace(bytes, at + 1, end);
            }
        }
        if (bytes[at] != (opening == '{' ? '}' : ']')) {
            throw JsonText.malformed(bytes, at, end);
        }
        return count;
    }

    /** Appends the content of a string. */
    public void readString(ByteSink out) {
        if (!isString()) {
            throw unexpected("a string");
        }
        JsonText.readString(json.bytes(), json.offset(), json.offset() + json.length(), out);
    }

    public String string() {
        ByteSink text = new ByteSink(json.length());
        readString(text);
        return JsonText.view(text).toString(StandardCharsets.UTF_8);
    }

    public List<String> strings() {
        return elements().stream().map(JsonValue::string).toList();
    }

    /** Returns the value of an integer that fits into a {@code long}. */
    public long integer() {
        return json.parseLong();
    }

    /** Returns the exception for a value that is not of the given kind, such as "a number". */
    public IllegalArgumentException unexpected(String kind) {
        return new IllegalArgumentException("expected " + kind + ", but found " + this);
    }

    /** Returns the start of the text, for messages. */
    @Override
    public String toString() {
        return PrintableText.quoted(json.bytes(), json.offset(), json.offset() + json.length());
    }
}
