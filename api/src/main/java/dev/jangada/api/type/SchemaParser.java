package dev.jangada.api.type;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Parses the text form of a {@link Schema} by recursive descent. Each instance parses one text. */
final class SchemaParser {
    private static final String DELIMITERS = "(),:";

    private final String text;
    private int position;

    private SchemaParser(String text) {
        this.text = text;
    }

    static Schema parse(String text) {
        SchemaParser parser = new SchemaParser(text);
        Schema schema = parser.schema();
        if (parser.position < text.length()) {
            throw parser.expected("the end");
        }
        return schema;
    }

    private Schema schema() {
        int start = position;
        String name = name();
        if (!skip('(')) {
            for (Schema.Primitive primitive : Schema.Primitive.values()) {
                if (primitive.toString().equals(name)) {
                    return primitive;
                }
            }
            position = start;
            throw expected("one of " + Arrays.toString(Schema.Primitive.values()));
        }
        Schema schema = switch (name) {
            case "enum" -> new Schema.Enumeration(commaSeparated(this::name));
            case "record" -> new Schema.Struct(commaSeparated(() -> new Schema.Field(name(), schemaAfter(':'))));
            case "list" -> new Schema.ListOf(schema());
            case "map" -> new Schema.MapOf(schema(), schemaAfter(','));
            case "optional" -> new Schema.OptionalOf(schema());
            default -> {
                position = start;
                throw expected("enum, record, list, map or optional");
            }
        };
        require(')');
        return schema;
    }

    private Schema schemaAfter(char delimiter) {
        require(delimiter);
        return schema();
    }

    private <T> List<T> commaSeparated(Supplier<T> element) {
        List<T> elements = new ArrayList<>();
        do {
            elements.add(element.get());
        } while (skip(','));
        return elements;
    }

    private String name() {
        int start = position;
        while (position < text.length() && DELIMITERS.indexOf(text.charAt(position)) < 0) {
            position++;
        }
        if (position == start) {
            throw expected("a name");
        }
        return text.substring(start, position);
    }

    private boolean skip(char delimiter) {
        boolean isNext = position < text.length() && text.charAt(position) == delimiter;
        if (isNext) {
            position++;
        }
        return isNext;
    }

    private void require(char delimiter) {
        if (!skip(delimiter)) {
            throw expected("'" + delimiter + "'");
        }
    }

    private IllegalArgumentException expected(String token) {
        return new IllegalArgumentException(
                "'" + text + "' is not a valid schema: expected " + token + " at index " + position);
    }
}
