package dev.jangada.api.internal.model;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the values of a Java type consist of. One description serves every position: key, value, component and column.
 * {@link Describer} creates it. Immutable.
 */
public sealed interface Description {
    /** Returns the declared class of the values. It may be a primitive class. */
    Class<?> type();

    /** Returns the descriptions that this one directly contains. */
    List<Description> parts();

    /** Returns the class of the values as objects. */
    default Class<?> boxed() {
        return MethodType.methodType(type()).wrap().returnType();
    }

    /** Returns whether this description or one at any depth below it satisfies a condition. */
    default boolean contains(Predicate<Description> wanted) {
        return wanted.test(this) || parts().stream().anyMatch(part -> part.contains(wanted));
    }

    /** An enum, or a class that has a built-in encoding. */
    record Scalar(Class<?> type) implements Description {
        @Override
        public List<Description> parts() {
            return List.of();
        }
    }

    /**
     * A record, a bean or a plain class.
     *
     * @param constructor takes one argument for each component, and returns an object that has exactly these values
     */
    record Structure(Class<?> type, List<Component> components, MethodHandle constructor) implements Description {
        @Override
        public List<Description> parts() {
            return components.stream().map(Component::description).toList();
        }
    }

    /**
     * A component of a record, or a field of another class.
     *
     * @param getter has the type {@code (Object)Object}
     * @param annotations those of the declaration and of its type
     */
    record Component(String name, Description description, MethodHandle getter, List<Annotation> annotations) {
        /** Returns this component of an object. */
        public @Nullable Object get(Object owner) {
            try {
                return (Object) getter.invokeExact(owner);
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalArgumentException("component " + name + " cannot be read: " + e, e);
            }
        }

        public <A extends Annotation> Optional<A> annotation(Class<A> wanted) {
            return annotations.stream()
                    .filter(wanted::isInstance)
                    .map(wanted::cast)
                    .findFirst();
        }

        /** Returns whether there is an annotation with one of some simple names, from any library. */
        public boolean isMarked(String... names) {
            return annotations.stream()
                    .anyMatch(each ->
                            List.of(names).contains(each.annotationType().getSimpleName()));
        }
    }

    /** A collection or an array. */
    record Sequence(Class<?> type, Description element) implements Description {
        @Override
        public List<Description> parts() {
            return List.of(element);
        }
    }

    /** A {@code Map}. */
    record Mapping(Class<?> type, Description key, Description value) implements Description {
        @Override
        public List<Description> parts() {
            return List.of(key, value);
        }
    }

    /** An {@code Optional}. */
    record Maybe(Description content) implements Description {
        @Override
        public Class<?> type() {
            return Optional.class;
        }

        @Override
        public List<Description> parts() {
            return List.of(content);
        }
    }

    /**
     * A class that is converted to another one.
     *
     * @param stored the form in a shuffle, which also defines the order and the equality of keys
     * @param column the form in text and in tables
     * @param canonical maps equal values with different stored forms to one value; null if there are none
     */
    record Converted(
            Class<?> type,
            Form stored,
            Form column,
            @Nullable UnaryOperator<Object> canonical) implements Description {
        @Override
        public List<Description> parts() {
            return List.of(stored.description());
        }
    }

    /** Another representation of a value, with the conversions to it and from it. Neither receives null. */
    record Form(Description description, UnaryOperator<Object> to, UnaryOperator<Object> from) {}

    /**
     * Values whose class is known only when they exist: those of an interface, an abstract class, a type variable, or a
     * class that contains itself.
     */
    record Any(Class<?> type) implements Description {
        @Override
        public List<Description> parts() {
            return List.of();
        }
    }
}
