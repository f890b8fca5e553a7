package dev.jangada.engine.runtime;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** What executors share with the JVMs in which a plugin runs its tasks. */
public final class TaskJvms {

    /**
     * With the default thresholds, C2 spends a second on startup code that never becomes hot. These are about ten times
     * as high. In single runs, they took Hadoop's TeraSort from 16.0 s to 13.2 s. The launcher sets the same options.
     */
    public static final List<String> COMPILER_THRESHOLDS = List.of(
            "-XX:Tier4InvocationThreshold=60000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000");

    /** Tasks keep running during the cycles of a concurrent collector. Listing the beans is too slow for each task. */
    private static final List<GarbageCollectorMXBean> PAUSING_COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(bean -> !bean.getName().endsWith("Cycles"))
                    .toList();

    private TaskJvms() {}

    /** Returns the time for which garbage collection has paused this JVM. */
    public static long gcMillis() {
        long millis = 0;
        for (GarbageCollectorMXBean bean : PAUSING_COLLECTORS) {
            millis += bean.getCollectionTime();
        }
        return millis;
    }
}
