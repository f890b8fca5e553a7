package dev.jangada.api.internal.model;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How a class is converted to supported ones; see {@link Description.Converted}. Immutable.
 *
 * @param type the class. The conversion also applies to its subclasses
 */
public record Conversion(
        Class<?> type,
        Target stored,
        Target column,
        @Nullable UnaryOperator<Object> canonical) {

    /** A supported class, with the conversions to it and from it. */
    public record Target(Class<?> type, UnaryOperator<Object> to, UnaryOperator<Object> from) {}

    /** Returns a conversion that serves in shuffles and in tables. */
    public static <T, S> Conversion of(Class<T> type, Class<S> stored, Function<T, S> to, Function<S, T> from) {
        Target target = target(stored, to, from);
        return new Conversion(type, target, target, null);
    }

    /** Returns this conversion with another form for text and tables. */
    <T, C> Conversion withColumn(Class<C> form, Function<T, C> to, Function<C, T> from) {
        return new Conversion(type, stored, target(form, to, from), canonical);
    }

    /** Returns this conversion for a class whose {@code equals} ignores a part of the stored form. */
    @SuppressWarnings("unchecked") // A description passes only values of the class.
    <T> Conversion withCanonicalKeys(UnaryOperator<T> toKey) {
        return new Conversion(type, stored, column, value -> toKey.apply((T) value));
    }

    @SuppressWarnings("unchecked") // A description passes only values of these classes.
    private static <T, S> Target target(Class<S> type, Function<T, S> to, Function<S, T> from) {
        return new Target(type, value -> to.apply((T) value), value -> from.apply((S) value));
    }
}
