package dev.jangada.tables.inspect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects what the sampled values of one column have in common, to suggest a type. Owned by one thread. */
final class ValueSurvey {

    /** The kinds that text can suggest, the most specific first. */
    private static final List<Primitive> CANDIDATES = List.of(
            Primitive.LONG,
            Primitive.DECIMAL,
            Primitive.DOUBLE,
            Primitive.BOOLEAN,
            Primitive.DATE,
            Primitive.TIME,
            Primitive.DATE_TIME,
            Primitive.INSTANT,
            Primitive.UUID);

    /** Amounts of money have few digits after the point; measurements have more, or an exponent. */
    private static final Pattern AMOUNT = Pattern.compile("-?[0-9]+(\\.[0-9]{1,4})?");

    /** A code such as 007 or +55 would lose characters as a number. */
    private static final Pattern CODE = Pattern.compile("(?s)(\\+|-?0)[0-9].*");

    /** An object with more distinct members than this is taken for a map. */
    private static final int MAX_MEMBERS = 500;

    private final Set<Primitive> possible = new LinkedHashSet<>(CANDIDATES);
    private final Map<String, ValueSurvey> members = new LinkedHashMap<>();
    private @Nullable ValueSurvey elements;
    private long values;
    private long scalars;
    private long objects;

    /** The number of array elements, including nulls. */
    private long entries;

    /**
     * Adds the value at the parser's current token.
     *
     * @param isCsv whether strings are CSV fields, which may be numbers and are missing if they are empty
     */
    void add(JsonParser parser, boolean isCsv) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL || (isCsv && parser.getTextLength() == 0)) {
            return;
        }
        values++;
        if (token == JsonToken.START_OBJECT) {
            objects++;
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                String member = members.size() < MAX_MEMBERS || members.containsKey(name) ? name : "";
                members.computeIfAbsent(member, absent -> new ValueSurvey()).add(parser, isCsv);
            }
        } else if (token == JsonToken.START_ARRAY) {
            elements = elements == null ? new ValueSurvey() : elements;
            for (; parser.nextToken() != JsonToken.END_ARRAY; entries++) {
                elements.add(parser, isCsv);
            }
        } else {
            scalars++;
            String text = parser.getText();
            boolean mayBeNumber = isCsv || token != JsonToken.VALUE_STRING || text.matches("NaN|-?Infinity");
            possible.removeIf(kind -> (Conversions.isNumber(kind) && !mayBeNumber) || !fits(kind, text));
        }
    }

    /** Adds an object whose members are texts that may be numbers, or are missing. */
    void addTexts(Map<String, Optional<Utf8>> texts) {
        values++;
        objects++;
        texts.forEach((name, text) -> {
            ValueSurvey member = members.computeIfAbsent(name, absent -> new ValueSurvey());
            if (text.isPresent()) {
                member.values++;
                member.scalars++;
                member.possible.removeIf(kind -> !fits(kind, text.get().toString()));
            }
        });
    }

    private static boolean fits(Primitive kind, String text) {
        if ((Conversions.isNumber(kind) && CODE.matcher(text).matches())
                || (kind == Primitive.LONG && !text.matches("-?[0-9]+"))
                || (kind == Primitive.DECIMAL && !AMOUNT.matcher(text).matches())
                || (kind == Primitive.BOOLEAN && text.length() == 1)) {
            return false;
        }
        try {
            Object unused =
                    TextValues.parser(Shape.Scalar.of(kind), Optional.empty()).apply(Utf8.of(text));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the survey of a member of the sampled objects. */
    ValueSurvey member(String name) {
        return members.getOrDefault(name, new ValueSurvey());
    }

    /** Returns whether each of {@code expected} places had a value. */
    boolean isComplete(long expected) {
        return values >= expected && expected > 0;
    }

    /** Returns a shape for the values, or empty if they mix objects, arrays and single values. */
    Optional<Shape> shape(long expected) {
        Optional<Shape> content = Optional.empty();
        if (scalars == values) {
            content = Optional.of(Shape.Scalar.of(
                    values == 0
                            ? Primitive.STRING
                            : possible.stream().findFirst().orElse(Primitive.STRING)));
        } else if (objects == values) {
            content = members.isEmpty() || members.size() > MAX_MEMBERS
                    ? member("").shape(0).map(value -> new Shape.MapOf(Shape.Scalar.of(Primitive.STRING), value))
                    : Optional.of(Shape.Struct.ofArrays(fields()));
        } else if (elements != null && scalars + objects == 0) {
            content = elements.shape(entries).map(Shape.ListOf::new);
        }
        return isComplete(expected) ? content : content.map(Shape.Maybe::new);
    }

    /** Returns a field for each member that has a shape. */
    List<Shape.Field> fields() {
        List<Shape.Field> fields = new ArrayList<>();
        members.forEach(
                (name, member) -> member.shape(objects).ifPresent(shape -> fields.add(Shape.Field.of(name, shape))));
        return fields;
    }
}
