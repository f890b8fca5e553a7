package dev.jangada.core;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Chooses a handler by the class of a value of a sealed type, like the switch over types that Java 17 lacks. A switch
 * is built once, in a static field, and is then thread-safe. Its class fails to load unless each record of the sealed
 * type has exactly one handler, so the first test finds every place that must handle a new one.
 *
 * @param <S> the sealed type
 * @param <H> the type of the handlers
 */
public abstract sealed class TypeSwitch<S, H> {
    private final Class<S> sealed;
    private final Map<Class<?>, H> handlers = new LinkedHashMap<>();

    private TypeSwitch(Class<S> sealed) {
        this.sealed = sealed;
    }

    /** Sets the handler of a record class, or of all records of a sealed subtype. */
    final void add(Class<?> type, H handler) {
        if (type.isSealed()) {
            for (Class<?> subtype : type.getPermittedSubclasses()) {
                add(subtype, handler);
            }
        } else if (handlers.put(type, handler) != null) {
            throw new InvariantViolation(type.getName() + " has two handlers");
        }
    }

    final void requireHandlers() {
        requireHandlers(sealed);
    }

    private void requireHandlers(Class<?> type) {
        if (type.isSealed()) {
            for (Class<?> subtype : type.getPermittedSubclasses()) {
                requireHandlers(subtype);
            }
        } else if (!handlers.containsKey(type)) {
            throw new InvariantViolation(type.getName() + " has no handler");
        }
    }

    final H handler(S value) {
        return Objects.requireNonNull(handlers.get(value.getClass()));
    }

    /** A switch whose handlers get a context {@code C} and the value, and return an {@code R}. */
    public static final class Expression<C, S, R> extends TypeSwitch<S, BiFunction<C, S, R>> {
        public Expression(Class<S> sealed) {
            super(sealed);
        }

        public <T extends S> Expression<C, S, R> on(Class<T> type, BiFunction<C, T, R> handler) {
            add(type, (context, value) -> handler.apply(context, type.cast(value)));
            return this;
        }

        /** Ends the list of handlers, and throws {@link InvariantViolation} if one is missing. */
        public Expression<C, S, R> exhaustive() {
            requireHandlers();
            return this;
        }

        public R apply(C context, S value) {
            return handler(value).apply(context, value);
        }
    }

    /** A switch whose handlers get a context {@code C} and the value, and return nothing. */
    public static final class Statement<C, S> extends TypeSwitch<S, BiConsumer<C, S>> {
        public Statement(Class<S> sealed) {
            super(sealed);
        }

        public <T extends S> Statement<C, S> on(Class<T> type, BiConsumer<C, T> handler) {
            add(type, (context, value) -> handler.accept(context, type.cast(value)));
            return this;
        }

        /** States that nothing is to be done for a type. */
        public Statement<C, S> ignore(Class<? extends S> type) {
            return on(type, (context, value) -> {});
        }

        /** Ends the list of handlers, and throws {@link InvariantViolation} if one is missing. */
        public Statement<C, S> exhaustive() {
            requireHandlers();
            return this;
        }

        public void run(C context, S value) {
            handler(value).accept(context, value);
        }
    }
}
