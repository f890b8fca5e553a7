package dev.jangada.tables.avro;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.OldCalendar;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/** Says what the types of an Avro schema mean. An instance describes one schema, and is owned by one thread. */
final class AvroTypes {

    static final int MAX_DEPTH = 100;

    /** Records that use each other several times can make a short schema describe millions of fields. */
    private static final int MAX_FIELDS = 100_000;

    private static final int MAX_SCALE = 500;

    private final OldCalendar calendar;
    private int fields;

    /**
     * The meaning of a single value.
     *
     * @param shape the kind of the value
     * @param decoder converts a physical value, which is a boxed number, a boolean or an array, to that kind
     */
    record Meaning(Shape.Scalar shape, UnaryOperator<Object> decoder) {

        private static Meaning of(Primitive kind) {
            return new Meaning(Shape.Scalar.of(kind), UnaryOperator.identity());
        }

        private Meaning in(String form) {
            return new Meaning(shape.withForm(form), decoder);
        }
    }

    AvroTypes(OldCalendar calendar) {
        this.calendar = calendar;
    }

    /** Returns the meaning of a type that holds a single value, or empty for any other type. */
    Optional<Meaning> meaning(Schema type) {
        String logical = String.valueOf(type.getProp("logicalType"));
        return switch (type.getType()) {
            case BOOLEAN -> Optional.of(Meaning.of(Primitive.BOOLEAN));
            case FLOAT -> Optional.of(Meaning.of(Primitive.FLOAT));
            case DOUBLE -> Optional.of(Meaning.of(Primitive.DOUBLE));
            case INT, LONG -> Optional.of(whole(type, logical));
            case ENUM ->
                Optional.of(Meaning.of(Primitive.STRING).in("symbols " + String.join(" ", type.getEnumSymbols())));
            case STRING ->
                Optional.of(
                        logical.equals("uuid")
                                ? new Meaning(
                                        Shape.Scalar.of(Primitive.UUID),
                                        value -> Primitive.UUID.parseValue(Utf8.wrap((byte[]) value)))
                                : Meaning.of(Primitive.STRING));
            case BYTES, FIXED -> Optional.of(bytes(type, logical));
            case NULL, RECORD, ARRAY, MAP, UNION -> Optional.empty();
        };
    }

    private Meaning whole(Schema type, String logical) {
        Primitive kind = switch (logical) {
            case "date" -> Primitive.DATE;
            case "time-millis", "time-micros" -> Primitive.TIME;
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> Primitive.INSTANT;
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" -> Primitive.DATE_TIME;
            default -> type.getType() == Schema.Type.INT ? Primitive.INT : Primitive.LONG;
        };
        if (Conversions.isNumber(kind)) {
            return Meaning.of(kind);
        }
        long perSecond =
                logical.endsWith("millis") ? Times.MILLIS : logical.endsWith("micros") ? Times.MICROS : Times.NANOS;
        LongFunction<Object> reader = Times.reader(kind, perSecond, calendar.limit(kind));
        String form = kind == Primitive.DATE || perSecond == Times.MICROS ? "" : logical.replaceFirst(".*-", "");
        return new Meaning(Shape.Scalar.of(kind).withForm(form), value -> reader.apply(((Number) value).longValue()));
    }

    /** As the specification demands, an invalid logical type is ignored. */
    private static Meaning bytes(Schema type, String logical) {
        int scale = type.getObjectProp("scale") instanceof Integer given ? given : 0;
        if (logical.equals("decimal")
                && type.getObjectProp("precision") instanceof Integer precision
                && scale >= 0
                && scale <= MAX_SCALE) {
            return new Meaning(
                    new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale),
                    value -> Conversions.storedDecimal((byte[]) value, scale));
        }
        return logical.equals("uuid") && type.getType() == Schema.Type.FIXED
                ? new Meaning(Shape.Scalar.of(Primitive.UUID), value -> Conversions.uuid((byte[]) value))
                : Meaning.of(Primitive.BYTES)
                        .in(type.getType() == Schema.Type.FIXED ? "fixed " + type.getFixedSize() : "");
    }

    /**
     * Returns the shape that reads a type without loss.
     *
     * @throws IllegalArgumentException if there is none; the message continues the sentence "file NAME ..."
     */
    Shape shape(Schema type, int depth) {
        if (depth > MAX_DEPTH || ++fields > MAX_FIELDS) {
            throw new IllegalArgumentException(
                    "has a recursive or very large Avro schema, which cannot be read as a whole:"
                            + " read it in a job, with a record that leaves out the recursive field");
        }
        return switch (type.getType()) {
            case NULL -> new Shape.Maybe(Shape.Scalar.of(Primitive.STRING));
            case ARRAY -> new Shape.ListOf(shape(type.getElementType(), depth + 1));
            case MAP -> new Shape.MapOf(Shape.Scalar.of(Primitive.STRING), shape(type.getValueType(), depth + 1));
            case RECORD ->
                Shape.Struct.ofArrays(type.getFields().stream()
                        .map(field -> Shape.Field.of(field.name(), shape(field.schema(), depth + 1)))
                        .toList());
            case UNION -> union(type, depth);
            default -> meaning(type).orElseThrow().shape();
        };
    }

    /** A union of several types becomes a record with an optional field for each, as in Spark. */
    private Shape union(Schema type, int depth) {
        List<Schema> branches = branches(type);
        List<Shape.Field> members = IntStream.range(0, branches.size())
                .mapToObj(i -> Shape.Field.of(member(i), new Shape.Maybe(shape(branches.get(i), depth + 1))))
                .toList();
        Shape content = switch (members.size()) {
            case 0 -> Shape.Scalar.of(Primitive.STRING);
            case 1 -> members.get(0).shape().content();
            default -> Shape.Struct.ofArrays(members);
        };
        return type.isNullable() ? new Shape.Maybe(content) : content;
    }

    /** Returns the types of a union other than null. */
    static List<Schema> branches(Schema union) {
        return union.getTypes().stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
    }

    /** Returns the name of the field for a branch of a union. */
    static String member(int branch) {
        return "member" + branch;
    }
}
