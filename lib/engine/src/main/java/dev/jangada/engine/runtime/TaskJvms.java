package dev.jangada.engine.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What executors share with the JVMs in which a plugin runs its tasks. */
public final class TaskJvms {

    /** Tasks keep running during the cycles of a concurrent collector. Listing the beans is too slow for each task. */
    private static final List<GarbageCollectorMXBean> PAUSING_COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(bean -> !bean.getName().endsWith("Cycles"))
                    .toList();

    private TaskJvms() {}

    /** Returns the options in a file of {@code bin/jvm}, such as {@code tasks.args}. */
    public static List<String> options(String file) {
        try (InputStream in = TaskJvms.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("-"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the time for which garbage collection has paused this JVM. */
    public static long gcMillis() {
        long millis = 0;
        for (GarbageCollectorMXBean bean : PAUSING_COLLECTORS) {
            millis += bean.getCollectionTime();
        }
        return millis;
    }
}
