package dev.jangada.usercode.loader;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes a job's class loader from the client to a worker in the same JVM, so that static initializers run only once.
 * Some initializers, such as one that registers a URL handler, fail when they run twice in a JVM. Thread-safe.
 */
public final class ClassLoaderHandoff {
    /** Maximum number of loaders for jobs that are submitted but not started. The oldest is closed beyond this. */
    private static final int MAX_WAITING = 16;

    private static final Map<List<String>, UserClassLoader> WAITING = new LinkedHashMap<>();

    private ClassLoaderHandoff() {}

    /**
     * Stores a class loader for the worker. The worker closes it.
     *
     * @param digests the digests of the job's jars, in class path order
     */
    public static void offer(List<String> digests, UserClassLoader loader) {
        synchronized (WAITING) {
            close(WAITING.put(List.copyOf(digests), loader));
            if (WAITING.size() > MAX_WAITING) {
                close(WAITING.remove(WAITING.keySet().iterator().next()));
            }
        }
    }

    /** Removes and returns the class loader for these jars, or returns empty if there is none. */
    public static Optional<UserClassLoader> take(List<String> digests) {
        synchronized (WAITING) {
            return Optional.ofNullable(WAITING.remove(digests));
        }
    }

    /** Closes the class loader of a job that will not be submitted. */
    public static void discard(Collection<String> digests) {
        close(take(List.copyOf(digests)).orElse(null));
    }

    /** Closes all stored class loaders. A job that starts later creates a new one. */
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
            // A jar stays open until the JVM exits, which is harmless.
        }
    }
}
