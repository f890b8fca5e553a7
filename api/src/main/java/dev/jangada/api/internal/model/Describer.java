package dev.jangada.api.internal.model;

import dev.jangada.api.error.JobDefinitionException;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link Description} of a Java type. Immutable.
 *
 * @param isScalar says which classes other than enums have a built-in encoding
 * @param conversions those that the job has registered. They take precedence over the structure of a class
 */
public record Describer(Predicate<Class<?>> isScalar, List<Conversion> conversions) {

    /**
     * Describes the values of a declared type.
     *
     * @throws JobDefinitionException if the type or a part of it is not supported
     */
    public Description describe(Type declared) {
        return new Place(this, Map.of(), List.of(), "").describe(declared);
    }

    /**
     * Describes the objects of exactly one class, and not those of its subclasses.
     *
     * @throws JobDefinitionException if the class or a part of it is not supported
     */
    public Description exact(Class<?> type) {
        return new Place(this, Map.of(), List.of(), "").ofClass(type, Map.of(), true);
    }

    /** Describes one object by its own class. */
    public Description ofValue(Object value) {
        return exact(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
    }

    /** Returns the class of a type without its arguments. */
    public static Class<?> raw(Type type) {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        } else if (type instanceof GenericArrayType array) {
            return raw(array.getGenericComponentType()).arrayType();
        } else if (type instanceof TypeVariable<?> variable) {
            return raw(variable.getBounds()[0]);
        }
        return type instanceof WildcardType wildcard ? raw(wildcard.getUpperBounds()[0]) : (Class<?>) type;
    }

    private @Nullable Conversion conversion(Class<?> type) {
        for (Conversion registered : conversions) {
            if (registered.type().isAssignableFrom(type)) {
                return registered;
            }
        }
        Conversion own = Structures.isOfJdk(type) ? JdkConversions.find(type) : null;
        // The JDK hides some implementations, such as that of ZoneId.
        return own == null && Structures.isOfJdk(type) && !Modifier.isPublic(type.getModifiers()) && !type.isInterface()
                ? conversion(type.getSuperclass())
                : own;
    }

    /**
     * Where a type is declared.
     *
     * @param variables the type variables that are known there
     * @param enclosing the classes that are being described, which are needed to detect recursion
     * @param name names the place in a message; it is empty at the top
     */
    record Place(Describer describer, Map<Type, Description> variables, List<Class<?>> enclosing, String name) {

        Description describe(Type type) {
            if (type instanceof TypeVariable<?>) {
                return variables.getOrDefault(type, new Description.Any(raw(type)));
            } else if (type instanceof WildcardType wildcard) {
                return describe(wildcard.getUpperBounds()[0]);
            } else if (type instanceof GenericArrayType array) {
                return new Description.Sequence(raw(array), describe(array.getGenericComponentType()));
            }
            boolean isConverted = describer.conversion(raw(type)) != null;
            return ofClass(raw(type), isConverted ? Map.of() : arguments(type), false);
        }

        /** Returns the descriptions of the type arguments, by the variables of their class. */
        Map<Type, Description> arguments(Type type) {
            Map<Type, Description> bound = new HashMap<>();
            if (type instanceof ParameterizedType generic) {
                Type[] parameters = raw(type).getTypeParameters();
                for (int i = 0; i < parameters.length; i++) {
                    bound.put(parameters[i], describe(generic.getActualTypeArguments()[i]));
                }
            }
            return bound;
        }

        Place with(Map<Type, Description> known) {
            return new Place(describer, known, enclosing, name);
        }

        Place named(String other) {
            return new Place(describer, variables, enclosing, other);
        }

        private Place inside(Class<?> type, Map<Type, Description> known) {
            List<Class<?>> longer = new ArrayList<>(enclosing);
            longer.add(type);
            return new Place(describer, known, longer, name);
        }

        Description ofClass(Class<?> type, Map<Type, Description> arguments, boolean isExact) {
            Class<?> boxed = MethodType.methodType(type).wrap().returnType();
            if (type.isEnum() || describer.isScalar().test(boxed)) {
                return new Description.Scalar(type);
            } else if (enclosing.contains(type)) {
                return new Description.Any(type);
            }
            Conversion conversion = describer.conversion(boxed);
            Place inner = inside(type, arguments);
            if (conversion != null) {
                return new Description.Converted(
                        type.isPrimitive() ? type : conversion.type(),
                        inner.form(conversion.stored()),
                        inner.form(conversion.column()),
                        conversion.canonical());
            } else if (type.isArray()) {
                return new Description.Sequence(type, describe(type.getComponentType()));
            } else if (type == Optional.class) {
                return new Description.Maybe(
                        with(arguments).describe(Optional.class.getTypeParameters()[0]));
            } else if (Collection.class.isAssignableFrom(type) && !type.isRecord()) {
                return new Description.Sequence(
                        type, inner.inherited(type, Collection.class).get(0));
            } else if (Map.class.isAssignableFrom(type) && !type.isRecord()) {
                List<Description> both = inner.inherited(type, Map.class);
                return new Description.Mapping(type, both.get(0), both.get(1));
            } else if (Map.Entry.class.isAssignableFrom(type) && Structures.isOfJdk(type)) {
                return Structures.entry(type, inner.inherited(type, Map.Entry.class));
            }
            return !isExact && Structures.isOpen(type) ? new Description.Any(type) : Structures.of(type, inner);
        }

        private Description.Form form(Conversion.Target target) {
            return new Description.Form(describe(target.type()), target.to(), target.from());
        }

        /** Returns the type arguments that a class passes to one of its interfaces. */
        private List<Description> inherited(Class<?> type, Class<?> wanted) {
            if (type == wanted) {
                return Stream.of(wanted.getTypeParameters()).map(this::describe).toList();
            }
            Type parent = Stream.concat(
                            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                    .filter(each -> wanted.isAssignableFrom(raw(each)))
                    .findFirst()
                    .orElseThrow();
            return with(arguments(parent)).inherited(raw(parent), wanted);
        }

        JobDefinitionException unsupported(Class<?> type, String reason) {
            return new JobDefinitionException((name.isEmpty() ? "" : name + ": ") + refusal(type, reason));
        }
    }

    /** Says that a class cannot be stored, and shows the line that adds it. */
    static String refusal(Class<?> type, String reason) {
        String name = type.getSimpleName().isEmpty() ? "YourClass" : type.getSimpleName();
        return "Jangada cannot store a " + type.getTypeName() + ", " + reason
                + ". To convert it to a class that Jangada knows, add a line like this to the start of define: job.type("
                + name + ".class, String.class, " + name + "::toString, text -> ...);";
    }
}
