package dev.jangada.protocol;

import dev.jangada.protocol.v1.Resources;
import java.nio.file.Path;

/** Measures the disk and heap use of a process, and defines when a disk counts as full. Thread-safe. */
public final class ResourceUse {
    private static final long PLENTY_BYTES = 1L << 30;
    private static final int MIN_PART = 20;

    private ResourceUse() {}

    /** Measures the heap of this JVM. */
    public static Resources ofHeap() {
        Runtime jvm = Runtime.getRuntime();
        return Resources.newBuilder()
                .setHeapUsedBytes(jvm.totalMemory() - jvm.freeMemory())
                .setHeapBytes(jvm.maxMemory())
                .build();
    }

    /** Measures the heap of this JVM and the disk of {@code directory}. Blocks if that disk hangs. */
    public static Resources of(Path directory) {
        return ofHeap().toBuilder()
                .setDiskFreeBytes(directory.toFile().getUsableSpace())
                .setDiskBytes(directory.toFile().getTotalSpace())
                .build();
    }

    /** Returns whether the free space is below both 5% and 1 GiB. The alerting rules use the same thresholds. */
    public static boolean isDiskFull(Resources resources) {
        return resources.getDiskFreeBytes() < Math.min(PLENTY_BYTES, resources.getDiskBytes() / MIN_PART);
    }
}
