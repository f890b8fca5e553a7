package dev.jangada.client.internal.shipping;

import dev.jangada.planner.PhysicalStep;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An LRU cache of class loaders, keyed by the digests of their jars. Thread-safe; only one job is planned at a time.
 */
final class ClassLoaderCache {
    private static final int MAX_LOADERS = 16;

    private final Map<List<String>, UserClassLoader> loaders = new LinkedHashMap<>(MAX_LOADERS, 0.75f, true);

    /** Creates a class loader on a cache miss. */
    interface LoaderFactory {
        UserClassLoader open() throws IOException;
    }

    /** Plans a job with a class loader. */
    interface PlanAction {
        PhysicalStep plan(UserClassLoader loader) throws IOException, ClassNotFoundException;
    }

    /** Plans a job with the class loader for {@code digests}. The loader is cached on success and closed on failure. */
    synchronized PhysicalStep use(List<String> digests, LoaderFactory factory, PlanAction action)
            throws IOException, ClassNotFoundException {
        UserClassLoader known = loaders.remove(digests);
        UserClassLoader loader = known == null ? factory.open() : known;
        boolean isPlanned = false;
        try {
            PhysicalStep plan = action.plan(loader);
            loaders.put(digests, loader);
            isPlanned = true;
            if (loaders.size() > MAX_LOADERS) {
                Iterator<UserClassLoader> oldest = loaders.values().iterator();
                oldest.next().close();
                oldest.remove();
            }
            return plan;
        } finally {
            if (!isPlanned) {
                loader.close();
            }
        }
    }
}
