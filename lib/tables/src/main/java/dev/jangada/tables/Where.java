package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.ColumnFilter.Relation;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/**
 * A condition on one column, for {@link TableFormat#where}. Values are compared in the order of their type, and a
 * missing value satisfies no condition. A constant has the class of the component, or is a number that converts to it
 * exactly. The conditions on text apply to a {@code String} or a {@link Utf8}. They distinguish upper and lower case,
 * and have no wildcards. NaN is neither greater nor less than any number, as in Java, and equals only NaN. Instances
 * are immutable.
 */
public final class Where {

    private final Relation relation;
    private final List<Object> constants;

    private Where(Relation relation, Object... constants) {
        this.relation = relation;
        this.constants = List.of(constants);
    }

    /**
     * {@return the condition that selects the values that equal one of the constants}
     *
     * @param values the constants
     */
    public static Where oneOf(Object... values) {
        return new Where(Relation.EQUAL, values);
    }

    /**
     * {@return the condition that selects the values that equal a constant}
     *
     * @param value the constant
     */
    public static Where equalTo(Object value) {
        return oneOf(value);
    }

    /**
     * {@return the condition that selects the values that are greater than or equal to a constant}
     *
     * @param low the constant
     */
    public static Where atLeast(Object low) {
        return new Where(Relation.AT_LEAST, low);
    }

    /**
     * {@return the condition that selects the values that are greater than a constant}
     *
     * @param low the constant
     */
    public static Where greaterThan(Object low) {
        return new Where(Relation.GREATER, low);
    }

    /**
     * {@return the condition that selects the values that are less than or equal to a constant}
     *
     * @param high the constant
     */
    public static Where atMost(Object high) {
        return new Where(Relation.AT_MOST, high);
    }

    /**
     * {@return the condition that selects the values that are less than a constant}
     *
     * @param high the constant
     */
    public static Where lessThan(Object high) {
        return new Where(Relation.LESS, high);
    }

    /**
     * {@return the condition that selects the values that are present and differ from a constant}
     *
     * @param value the constant
     */
    public static Where notEqualTo(Object value) {
        return new Where(Relation.NOT_EQUAL, value);
    }

    /**
     * {@return the condition that selects the texts that start with a prefix}
     *
     * @param prefix the prefix
     */
    public static Where startsWith(String prefix) {
        return new Where(Relation.STARTS_WITH, prefix);
    }

    /**
     * {@return the condition that selects the texts that end with a suffix}
     *
     * @param suffix the suffix
     */
    public static Where endsWith(String suffix) {
        return new Where(Relation.ENDS_WITH, suffix);
    }

    /**
     * {@return the condition that selects the texts that contain another text}
     *
     * @param part the other text
     */
    public static Where contains(String part) {
        return new Where(Relation.CONTAINS, part);
    }

    /** Returns this condition for a component, with the constants converted to its class. */
    ColumnFilter on(Shape.Struct record, String component) {
        return on(record, RecordShapes.scalarField(record, component, "where"), component);
    }

    ColumnFilter on(Shape.Struct record, int index, String component) {
        Shape.Scalar shape = (Shape.Scalar) record.fields().get(index).shape().content();
        return new ColumnFilter(
                index,
                relation,
                constants.stream().map(each -> convert(each, shape, component)).toList());
    }

    /** Returns the shape in which a column of a {@link Row} is compared with the constants. */
    Shape.Scalar shape() {
        Object constant = constants.isEmpty() ? JsonValue.NULL : constants.get(0);
        if (constant instanceof Number) {
            return RecordShapes.ofValues(
                    constant instanceof Double || constant instanceof Float ? constant.getClass() : BigDecimal.class);
        }
        return RecordShapes.ofValues(
                constant instanceof Enum<?> named ? named.getDeclaringClass() : constant.getClass());
    }

    private static Object convert(Object constant, Shape.Scalar shape, String component) {
        String problem = "is a " + constant.getClass().getSimpleName() + ", and the component is a " + shape.typeName();
        if (shape.constants().isEmpty()
                ? shape.kind().valueClass().isInstance(constant)
                : shape.constants().containsValue(constant)) {
            return constant;
        } else if (constant instanceof String text && shape.kind() == Schema.Primitive.TEXT) {
            return Utf8.of(text);
        } else if (constant instanceof Number && Conversions.isNumber(shape.kind())) {
            try {
                return Conversions.number(
                        constant instanceof BigInteger large ? new BigDecimal(large) : constant, shape.kind());
            } catch (IllegalArgumentException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        throw new JobDefinitionException("where(\"" + component + "\", ...): the constant " + TextValues.quote(constant)
                + " " + problem + ": pass a value of the component's class");
    }
}
