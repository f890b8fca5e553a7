package dev.jangada.client.internal.shipping;

import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.loader.UserClassLoader;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps the class loaders of the jars that planned jobs last, by their digests. Thread-safe: one job is planned at a time. */
final class ClassLoaderCache {
    private static final int MOST = 16;

    private final Map<List<String>, UserClassLoader> loaders = new LinkedHashMap<>(MOST, 0.75f, true);

    /** Opens jars. */
    interface Opening {
        UserClassLoader open() throws IOException;
    }

    /** Has the classes of jars define a job. */
    interface Planning {
        PhysicalStep plan(UserClassLoader loader) throws IOException, ClassNotFoundException;
    }

    /** Plans a job with the class loader of these jars, which stays open if that succeeds. */
    synchronized PhysicalStep use(List<String> digests, Opening opening, Planning planning)
            throws IOException, ClassNotFoundException {
        UserClassLoader known = loaders.remove(digests);
        UserClassLoader loader = known == null ? opening.open() : known;
        boolean isPlanned = false;
        try {
            PhysicalStep plan = planning.plan(loader);
            loaders.put(digests, loader);
            isPlanned = true;
            if (loaders.size() > MOST) {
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
