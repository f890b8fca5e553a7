package dev.jangada.planner.loader;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hands the classes of a job from the client that has planned it to the worker that runs it, if both are in this JVM. Static
 * initialisers then run once: some, such as one that registers a handler for addresses, can't run twice in a JVM. Thread-safe.
 */
public final class ClassLoaderHandoff {
    /** Of jobs that were submitted and not begun. */
    private static final int MAX_WAITING = 16;

    private static final Map<List<String>, UserClassLoader> WAITING = new LinkedHashMap<>();

    private ClassLoaderHandoff() {}

    /**
     * Keeps a class loader for the worker, which will close it.
     *
     * @param digests what the job's jars are known by, in class path order
     */
    public static void offer(List<String> digests, UserClassLoader loader) {
        synchronized (WAITING) {
            close(WAITING.put(List.copyOf(digests), loader));
            if (WAITING.size() > MAX_WAITING) {
                close(WAITING.remove(WAITING.keySet().iterator().next()));
            }
        }
    }

    /** The class loader of a job with these jars, once; empty if none was planned in this JVM. */
    public static Optional<UserClassLoader> take(List<String> digests) {
        synchronized (WAITING) {
            return Optional.ofNullable(WAITING.remove(digests));
        }
    }

    /** Closes the class loader of a job that is not submitted after all. */
    public static void discard(Collection<String> digests) {
        close(take(List.copyOf(digests)).orElse(null));
    }

    /** Closes what nobody has taken. A job that would still come for it loads its classes anew. */
    public static void clear() {
        synchronized (WAITING) {
            WAITING.values().forEach(ClassLoaderHandoff::close);
            WAITING.clear();
        }
    }

    private static void close(@Nullable UserClassLoader loader) {
        try {
            if (loader != null) {
                loader.close();
            }
        } catch (IOException e) {
            // a file stays open until the JVM ends, which harms nobody
        }
    }
}
