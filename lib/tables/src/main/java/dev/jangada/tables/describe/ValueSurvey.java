package dev.jangada.tables.describe;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Collects what the JSON values in one place have in common, to suggest a type. Owned by one thread. */
final class ValueSurvey {

    /** A nested object with more distinct members is taken for a map. */
    private static final int MAX_MEMBERS = 120;

    private static final int MAX_DEPTH = 20;

    /** Further members of the rows are no columns. */
    private static final int MAX_COLUMNS = 5_000;

    /** The limit on the surveys of one table. */
    private static final int MAX_PLACES = 20_000;

    private static final Shape JSON = Shape.Scalar.of(Primitive.JSON);

    private final int depth;
    private final AtomicInteger places;
    private final Set<JsonToken> kinds = EnumSet.noneOf(JsonToken.class);
    private final boolean proposes;
    private final TextSurvey scalars;
    private final Map<String, ValueSurvey> members = new LinkedHashMap<>();
    private @Nullable ValueSurvey elements;

    /** The values of the members for which there was no room. */
    private @Nullable ValueSurvey others;

    private boolean hasSkippedMembers;
    private long values;

    /** The number of array elements or of members, including nulls. */
    private long entries;

    /** Creates the survey of the rows. */
    ValueSurvey(boolean proposes) {
        this(0, new AtomicInteger(), proposes);
    }

    private ValueSurvey(int depth, AtomicInteger places, boolean proposes) {
        this.proposes = proposes;
        this.scalars = new TextSurvey(TextSurvey.Source.JSON, proposes, List.of());
        this.depth = depth;
        this.places = places;
        places.incrementAndGet();
    }

    /** Adds the value at the parser's current token. */
    void add(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return;
        }
        values++;
        if (token == JsonToken.START_OBJECT) {
            kinds.add(token);
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                entries++;
                boolean hasRoom = depth == 0
                        ? members.size() < MAX_COLUMNS
                        : depth < MAX_DEPTH && members.size() < MAX_MEMBERS && places.get() < MAX_PLACES;
                if (hasRoom || members.containsKey(name)) {
                    members.computeIfAbsent(name, absent -> new ValueSurvey(depth + 1, places, proposes))
                            .add(parser);
                } else if (depth < MAX_DEPTH && (others != null || places.get() < MAX_PLACES)) {
                    others().add(parser);
                } else {
                    hasSkippedMembers = true;
                    parser.skipChildren();
                }
            }
        } else if (token == JsonToken.START_ARRAY && depth < MAX_DEPTH) {
            kinds.add(token);
            elements = elements == null ? new ValueSurvey(depth + 1, places, proposes) : elements;
            for (; parser.nextToken() != JsonToken.END_ARRAY; entries++) {
                elements.add(parser);
            }
        } else if (token == JsonToken.START_ARRAY) {
            kinds.add(token);
            parser.skipChildren();
        } else {
            String text = parser.getText();
            scalars.add(text);
            // Some programs put these numbers in quotes.
            if (!text.equals("NaN") && !text.equals("Infinity") && !text.equals("-Infinity")) {
                kinds.add(
                        token.isNumeric()
                                ? JsonToken.VALUE_NUMBER_INT
                                : token.isBoolean() ? JsonToken.VALUE_TRUE : token);
            } else {
                kinds.add(JsonToken.VALUE_NUMBER_FLOAT);
            }
        }
    }

    private ValueSurvey others() {
        others = others == null ? new ValueSurvey(depth + 1, places, proposes) : others;
        return others;
    }

    /** Adds the values of another survey, which must not be used afterwards. */
    private ValueSurvey addAll(ValueSurvey other) {
        kinds.addAll(other.kinds);
        scalars.addAll(other.scalars);
        values += other.values;
        entries += other.entries;
        hasSkippedMembers |= other.hasSkippedMembers;
        if (other.elements != null) {
            elements = elements == null ? other.elements : elements.addAll(other.elements);
        }
        if (other.others != null) {
            others().addAll(other.others);
        }
        other.members.forEach((name, member) -> {
            if (members.size() < MAX_MEMBERS || members.containsKey(name)) {
                members.merge(name, member, ValueSurvey::addAll);
            } else {
                others().addAll(member);
            }
        });
        return this;
    }

    /** Returns a shape for the values of all members. Call it once. */
    private Shape mapValues(String path, List<String> notes) {
        if (hasSkippedMembers || others == null) {
            return JSON;
        }
        members.values().forEach(others::addAll);
        Shape shape = others.shape(entries, path + "[]", notes);
        return shape.content().equals(JSON) ? JSON : shape;
    }

    /** Returns a shape for the values that {@code expected} places had. */
    private Shape shape(long expected, String path, List<String> notes) {
        Set<JsonToken> seen = EnumSet.copyOf(kinds);
        if (seen.contains(JsonToken.VALUE_NUMBER_INT) || seen.contains(JsonToken.VALUE_STRING)) {
            seen.remove(JsonToken.VALUE_NUMBER_FLOAT);
        }
        Shape content = JSON;
        if (seen.size() > 1) {
            notes.add(TextValues.quote(path) + " is a JsonValue, because its values have different types.");
        } else if (seen.contains(JsonToken.START_OBJECT)) {
            content = members.isEmpty() && !proposes
                    ? JSON
                    : hasSkippedMembers || others != null || members.isEmpty()
                            ? new Shape.MapOf(Shape.Scalar.of(Primitive.STRING), mapValues(path, notes))
                            : Shape.Struct.ofArrays(fields(path, notes));
        } else if (elements != null) {
            content = new Shape.ListOf(entries == 0 ? JSON : elements.shape(entries, path + "[]", notes));
        } else if (!seen.isEmpty() && !seen.contains(JsonToken.START_ARRAY)) {
            boolean isQuoted = seen.contains(JsonToken.VALUE_STRING);
            Shape.Scalar scalar = scalars.shape(isQuoted, path, notes);
            content = !isQuoted && scalar.kind() == Primitive.STRING ? JSON : scalar;
        }
        // Only a person can know that the rows beyond the sample have a value too.
        return proposes && values >= expected ? content : new Shape.Maybe(content);
    }

    /** Returns a field for each member of the objects, and describes guesses in {@code notes}. */
    List<Shape.Field> fields(String path, List<String> notes) {
        List<Shape.Field> fields = new ArrayList<>();
        members.forEach((name, member) ->
                fields.add(Shape.Field.of(name, member.shape(values, ColumnNames.child(path, name), notes))));
        return fields;
    }

    /** Returns whether some values of a member are numbers, and the others are strings. */
    boolean hasNumbersAndStrings(String name) {
        ValueSurvey member = members.get(name);
        return member != null && member.kinds.equals(EnumSet.of(JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_STRING));
    }

    /** Returns the names of the members of the objects. */
    Set<String> names() {
        return members.keySet();
    }
}
