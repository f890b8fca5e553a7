package dev.jangada.usercode.loader;

import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Lets a worker in the client's JVM find a job class that is not on the class path, such as a lambda or a class from
 * jshell or an application server. Classes are held weakly, so the client must keep them reachable while their jobs
 * run. Thread-safe.
 */
public final class LocalClassRegistry {
    private static final Map<Class<?>, String> NAMES = new WeakHashMap<>();
    private static long count;

    private LocalClassRegistry() {}

    /** Returns a name by which a worker in this JVM finds exactly this class. Repeated calls return the same name. */
    public static String nameOf(Class<?> type) {
        if (isOnClassPath(type)) {
            return type.getName();
        }
        synchronized (NAMES) {
            return NAMES.computeIfAbsent(type, absent -> type.getName() + "#" + ++count);
        }
    }

    private static boolean isOnClassPath(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, LocalClassRegistry.class.getClassLoader()) == type;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Returns the class for a result of {@link #nameOf}, or empty if the name must be looked up on the class path. */
    public static Optional<Class<?>> find(String name) {
        synchronized (NAMES) {
            return NAMES.entrySet().stream()
                    .filter(known -> known.getValue().equals(name))
                    .<Class<?>>map(Map.Entry::getKey)
                    .findFirst();
        }
    }
}
