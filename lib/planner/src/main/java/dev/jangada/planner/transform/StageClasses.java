package dev.jangada.planner.transform;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives each stage of an operator chain a class of its own, so that the JIT compiler can inline the whole chain.
 * Thread-safe.
 *
 * <p>The compiler inlines a call only if that call site has seen one or two receiver classes. If all filters shared one
 * class, its calls of the condition and of the next stage would see dozens. So a stage is written as an ordinary class,
 * the <i>template</i>, and is instantiated from a hidden copy of that class. There is one copy for each combination of
 * the classes of the constructor's arguments. Once a chain is inlined, the pairs between its stages need no allocation.
 *
 * <p>A template is a final, top-level class with one constructor. It has no lambdas and no nested classes, and callers
 * use it through an interface, because a copy is not a subclass of its template. Stack traces omit the copies.
 */
public final class StageClasses {
    /** The JVM unloads a copy that is neither cached nor in use. */
    private static final int MAX_COPIES = 1_024;

    /** The keys are names, so that the cache keeps no class loader of a job alive. In the order of last use. */
    private static final Map<List<String>, Constructor<?>> COPIES = new LinkedHashMap<>(16, 0.75f, true);

    private StageClasses() {}

    /** Creates an instance of a copy of a template. {@code T} must be an interface that the template implements. */
    @SuppressWarnings("unchecked")
    public static <T> T create(Class<? extends T> template, Object... arguments) {
        List<String> key = new ArrayList<>(List.of(template.getName()));
        for (Object argument : arguments) {
            key.add(argument.getClass().getName());
        }
        try {
            return (T) constructor(template, key).newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a stage from " + template, e);
        }
    }

    private static synchronized Constructor<?> constructor(Class<?> template, List<String> key)
            throws ReflectiveOperationException {
        Constructor<?> constructor = COPIES.get(key);
        if (constructor == null) {
            constructor = copy(template).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            COPIES.put(key, constructor);
            if (COPIES.size() > MAX_COPIES) {
                COPIES.remove(COPIES.keySet().iterator().next());
            }
        }
        return constructor;
    }

    private static Class<?> copy(Class<?> template) throws IllegalAccessException {
        try (InputStream code = template.getResourceAsStream(template.getSimpleName() + ".class")) {
            return MethodHandles.privateLookupIn(template, MethodHandles.lookup())
                    .defineHiddenClass(Objects.requireNonNull(code).readAllBytes(), true)
                    .lookupClass();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
