package dev.jangada.usercode.loader;

import dev.jangada.common.type.DelegatingFunction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the compiler has recorded about the classes of a function's arguments and result. What is unknown is
 * {@code Object}. A lambda that is {@code Serializable} describes itself in a {@link SerializedLambda}, which is read
 * here and never written anywhere.
 */
public final class Signatures {
    private Signatures() {}

    /**
     * Returns the result of a {@code MapFunction} or {@code BiMapFunction}. Only a declared method has type arguments.
     */
    public static Type result(Object function) {
        if (function instanceof DelegatingFunction<?, ?, ?> wrapper) {
            return result(wrapper.original());
        }
        SerializedLambda lambda = describe(function);
        if (lambda == null) {
            return declaredResult(function, "map");
        }
        Class<?> inferred =
                methodType(function, lambda.getInstantiatedMethodType()).returnType();
        Type declared = referencedResult(function, lambda);
        return inferred.isAssignableFrom(raw(declared)) ? declared : inferred;
    }

    /** Returns whether a function refers to a method with a primitive result, which cannot be null. */
    public static boolean returnsPrimitive(Object function) {
        SerializedLambda lambda = describe(function);
        return lambda != null
                && lambda.getImplMethodKind() != MethodHandleInfo.REF_newInvokeSpecial
                && methodType(function, lambda.getImplMethodSignature())
                        .returnType()
                        .isPrimitive();
    }

    /** Returns whether a function refers to a method whose result is boxed, such as an {@code Integer}, or nullable. */
    public static boolean mayReturnNull(Object function) {
        SerializedLambda lambda = describe(function);
        return methodName(function).isPresent()
                && lambda != null
                && referencedMethod(function, lambda)
                        .filter(method -> method.getDeclaringClass().getClassLoader() != null)
                        .filter(method -> MethodType.methodType(method.getReturnType())
                                        .hasWrappers()
                                || Stream.of(
                                                method.getAnnotations(),
                                                method.getAnnotatedReturnType().getAnnotations())
                                        .flatMap(Stream::of)
                                        .anyMatch(mark -> mark.annotationType()
                                                .getSimpleName()
                                                .equals("Nullable")))
                        .isPresent();
    }

    /** Returns the class of the only argument of a lambda or method reference. */
    public static Class<?> argument(Object function) {
        SerializedLambda lambda = describe(function);
        return lambda == null
                ? Object.class
                : methodType(function, lambda.getInstantiatedMethodType()).parameterType(0);
    }

    /**
     * Returns the name of the method that a function refers to, as in {@code Sale::amount}, or empty for other
     * functions.
     */
    public static Optional<String> methodName(Object function) {
        return Optional.ofNullable(describe(function))
                .map(SerializedLambda::getImplMethodName)
                .filter(name -> !name.contains("$"));
    }

    /** Returns the result of the method with a name, unless the class of the object has several. */
    public static Type declaredResult(Object function, String name) {
        List<Method> found = Stream.of(function.getClass().getMethods())
                .filter(method -> method.getName().equals(name) && !method.isBridge())
                .toList();
        return found.size() == 1 ? known(found.get(0).getGenericReturnType()) : Object.class;
    }

    /** Returns the description of a lambda, or null unless its interface is serializable. */
    public static @Nullable SerializedLambda describe(Object function) {
        if (!function.getClass().isSynthetic()) {
            return null;
        }
        try {
            Method describe = function.getClass().getDeclaredMethod("writeReplace");
            return describe.trySetAccessible() && describe.invoke(function) instanceof SerializedLambda lambda
                    ? lambda
                    : null;
        } catch (ReflectiveOperationException notALambda) {
            return null;
        }
    }

    private static MethodType methodType(Object function, String descriptor) {
        return MethodType.fromMethodDescriptorString(
                descriptor, function.getClass().getClassLoader());
    }

    private static Type referencedResult(Object function, SerializedLambda lambda) {
        try {
            return lambda.getImplMethodKind() == MethodHandleInfo.REF_newInvokeSpecial
                    ? owner(function, lambda)
                    : known(referencedMethod(function, lambda)
                            .map(Method::getGenericReturnType)
                            .orElse(Object.class));
        } catch (ClassNotFoundException | LinkageError unknown) {
            return Object.class;
        }
    }

    private static Class<?> owner(Object function, SerializedLambda lambda) throws ClassNotFoundException {
        return Class.forName(
                lambda.getImplClass().replace('/', '.'),
                false,
                function.getClass().getClassLoader());
    }

    private static Optional<Method> referencedMethod(Object function, SerializedLambda lambda) {
        try {
            MethodType type = methodType(function, lambda.getImplMethodSignature());
            return Optional.of(
                    owner(function, lambda).getDeclaredMethod(lambda.getImplMethodName(), type.parameterArray()));
        } catch (ReflectiveOperationException | LinkageError unknown) {
            return Optional.empty(); // Another method of that class may name a class that the job does not have.
        }
    }

    private static Type known(Type type) {
        if (type instanceof Class<?> plain) {
            return MethodType.methodType(plain).wrap().returnType();
        } else if (type instanceof WildcardType wildcard) {
            return known(wildcard.getUpperBounds()[0]);
        }
        return type instanceof ParameterizedType ? type : Object.class;
    }

    /** Returns the class of a type that a method of this class has returned. */
    public static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    /** Returns the elements of an {@code Iterable}. The first type argument is known to be that only in the JDK. */
    public static Type element(Type iterable) {
        return iterable instanceof ParameterizedType generic
                        && Iterable.class.isAssignableFrom(raw(generic))
                        && raw(generic).getName().startsWith("java.")
                ? known(generic.getActualTypeArguments()[0])
                : Object.class;
    }

    /** Returns the content of an {@code Optional}, and any other type itself. */
    public static Type content(Type type) {
        if (raw(type) != Optional.class) {
            return type;
        }
        return type instanceof ParameterizedType generic ? known(generic.getActualTypeArguments()[0]) : Object.class;
    }

    /** Returns whether the values of a class must be encoded together with their own classes. */
    public static boolean isErased(Class<?> type) {
        return type == Object.class
                || type.getTypeParameters().length > 0
                || (Modifier.isAbstract(type.getModifiers()) && !type.isArray() && !type.isEnum());
    }
}
