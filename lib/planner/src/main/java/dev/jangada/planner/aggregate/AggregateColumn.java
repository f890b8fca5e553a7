package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.codec.ExactAccumulator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One aggregate, such as the sum of an expression.
 *
 * @param kind the function
 * @param value computes the input of the function from a record
 * @param type the type of these inputs
 * @param condition selects the records that the aggregate includes
 */
public record AggregateColumn(
        Kind kind, MapFunction<Object, Object> value, Type<Object> type, FilterFunction<Object> condition) {

    private static final Set<Class<?>> WHOLE = Set.of(Long.class, Integer.class, Short.class, Byte.class);
    private static final Set<Class<?>> FLOATING = Set.of(Double.class, Float.class);

    /** Common classes that are encoded in eight bytes, both as keys and as values. */
    private static final Set<Class<?>> ONE_WORD = Set.of(Long.class, Integer.class, Double.class, LocalDate.class);

    /** The aggregate functions. */
    public enum Kind {
        COUNT,
        SUM,
        AVERAGE,
        MIN,
        MAX;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates an aggregate of all records. Rejects a sum or an average of values that are not numbers. */
    public static AggregateColumn of(Kind kind, MapFunction<Object, Object> value, Type<Object> type) {
        if ((kind == Kind.SUM || kind == Kind.AVERAGE) && !isNumeric(type)) {
            throw new JobDefinitionException(
                    kind + "() needs numbers, not " + type.name() + ": use reduce(...) for other types");
        }
        return new AggregateColumn(kind, value, type, record -> true);
    }

    /** Returns whether the values of a type can be added. */
    public static boolean isNumeric(Type<?> type) {
        Class<?> values = classOf(type);
        return WHOLE.contains(values) || FLOATING.contains(values) || values == BigDecimal.class;
    }

    /** Returns the class of the values of a primitive type, and {@code Object} for any other type. */
    public static Class<?> classOf(Type<?> type) {
        for (Schema.Primitive primitive : Schema.Primitive.values()) {
            if (primitive.type().asKey() == type.asKey()) {
                return primitive.valueClass();
            }
        }
        return Object.class;
    }

    AggregateColumn where(FilterFunction<Object> further) {
        return new AggregateColumn(kind, value, type, record -> condition.test(record) && further.test(record));
    }

    private boolean isFloating() {
        return FLOATING.contains(classOf(type));
    }

    /** Returns a factory of accumulators, all of which must be used by the same thread. */
    Supplier<Accumulator> accumulators() {
        ByteSink scratch = new ByteSink(32);
        return switch (kind) {
            case COUNT -> Accumulator.Count::new;
            case SUM, AVERAGE -> isFloating() ? Accumulator.FloatingSum::new : Accumulator.DecimalSum::new;
            case MIN, MAX -> {
                int direction = kind == Kind.MAX ? 1 : -1;
                yield ONE_WORD.contains(classOf(type))
                        ? () -> new Accumulator.WordExtreme(type, direction, scratch)
                        : () -> new Accumulator.Extreme(type, direction, scratch);
            }
        };
    }

    /** Returns whether the result can be stored in a component of a class, which is not a primitive class. */
    boolean fits(Class<?> component) {
        boolean isDecimal = component == BigDecimal.class && !isFloating();
        return switch (kind) {
            case COUNT -> WHOLE.contains(component);
            case SUM ->
                isDecimal
                        || (isFloating() && FLOATING.contains(component))
                        || (WHOLE.contains(classOf(type)) && WHOLE.contains(component));
            case AVERAGE -> isDecimal || component == Double.class;
            case MIN, MAX -> Aggregation.isTypeOf(type, component);
        };
    }

    /** Names the usual class of the result, for messages. */
    String resultName() {
        return switch (kind) {
            case COUNT -> "long";
            case SUM -> isFloating() ? "double" : WHOLE.contains(classOf(type)) ? "long" : "BigDecimal";
            case AVERAGE -> "double";
            case MIN, MAX ->
                classOf(type) == Object.class ? type.name() : classOf(type).getSimpleName();
        };
    }

    /** Returns the result as an instance of a class that {@link #fits}, or empty if there were no values to compute it from. */
    Optional<Object> result(Accumulator all, Class<?> component) {
        if (kind == Kind.COUNT) {
            return Optional.of(narrow(BigDecimal.valueOf(all.count), component));
        } else if (all.count == 0 && kind != Kind.SUM) {
            return Optional.empty();
        } else if (all instanceof Accumulator.Extreme extreme) {
            return Optional.of(extreme.value());
        } else if (all instanceof Accumulator.WordExtreme extreme) {
            return Optional.of(extreme.value());
        } else if (all instanceof Accumulator.FloatingSum sum) {
            double number = kind == Kind.SUM
                    ? ExactAccumulator.round(sum.terms())
                    : ExactAccumulator.divide(sum.terms(), all.count);
            return component == Float.class ? Optional.of((float) number) : Optional.of(number);
        }
        BigDecimal sum = ((Accumulator.DecimalSum) all).sum();
        return Optional.of(narrow(
                kind == Kind.SUM ? sum : sum.divide(BigDecimal.valueOf(all.count), MathContext.DECIMAL128), component));
    }

    private Object narrow(BigDecimal number, Class<?> component) {
        try {
            if (component == Long.class) {
                return number.longValueExact();
            } else if (component == Integer.class) {
                return number.intValueExact();
            } else if (component == Short.class) {
                return number.shortValueExact();
            } else if (component == Byte.class) {
                return number.byteValueExact();
            }
            return component == Double.class ? (Object) number.doubleValue() : number;
        } catch (ArithmeticException e) {
            throw new JobDefinitionException(
                    "the " + kind + " " + number + " overflows the type " + component.getSimpleName()
                            + ": make the component a BigDecimal",
                    e);
        }
    }
}
